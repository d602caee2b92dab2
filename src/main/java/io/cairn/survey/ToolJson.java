package io.cairn.survey;

import static io.cairn.shell.Jackson.JSON;

import io.cairn.shell.Reply;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** A parser for the JSON output of tools. */
final class ToolJson {

  private ToolJson() {}

  /** Empty output (as from findmnt when nothing matches) gives a missing node. */
  static JsonNode parse(Reply reply) {
    if (reply.out().isBlank()) {
      return MissingNode.getInstance();
    }
    try {
      return JSON.readTree(reply.out());
    } catch (JacksonException e) {
      throw new UnreadableReply("not JSON: " + e.getOriginalMessage(), e);
    }
  }
}
