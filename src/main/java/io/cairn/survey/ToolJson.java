package io.cairn.survey;

import static io.cairn.shell.Jackson.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.cairn.shell.Reply;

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
    } catch (JsonProcessingException e) {
      throw new UnreadableReply("not JSON: " + e.getOriginalMessage(), e);
    }
  }
}
