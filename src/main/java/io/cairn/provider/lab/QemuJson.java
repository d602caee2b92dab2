package io.cairn.provider.lab;

import static io.cairn.shell.Jackson.JSON;

import io.cairn.provider.lab.local.LabFailure;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** The JSON of QEMU's control socket and newer options, and of the lab's own output. */
final class QemuJson {

  private QemuJson() {}

  /** Serializes maps, lists, strings and numbers as one line of JSON. */
  static String write(Object value) {
    return JSON.writeValueAsString(value);
  }

  /** Serializes the value as indented JSON, with a final newline. */
  static String indented(Object value) {
    return JSON.writerWithDefaultPrettyPrinter().writeValueAsString(value) + "\n";
  }

  /** Parses one line of JSON. */
  static JsonNode read(String line) {
    try {
      return JSON.readTree(line);
    } catch (JacksonException e) {
      throw new LabFailure("QEMU sent invalid JSON: " + line, e);
    }
  }
}
