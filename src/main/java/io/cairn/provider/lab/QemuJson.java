package io.cairn.provider.lab;

import static io.cairn.shell.Jackson.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.cairn.provider.lab.local.LabFailure;

/** The JSON of QEMU's control socket and newer options, and of the lab's own output. */
final class QemuJson {

  private QemuJson() {}

  /** Serializes maps, lists, strings and numbers as one line of JSON. */
  static String write(Object value) {
    try {
      return JSON.writeValueAsString(value);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("no JSON of " + value + ". This is a bug in the lab.", e);
    }
  }

  /** Serializes the value as indented JSON, with a final newline. */
  static String indented(Object value) {
    try {
      return JSON.writerWithDefaultPrettyPrinter().writeValueAsString(value) + "\n";
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("no JSON of " + value + ". This is a bug in the lab.", e);
    }
  }

  /** Parses one line of JSON. */
  static JsonNode read(String line) {
    try {
      return JSON.readTree(line);
    } catch (JsonProcessingException e) {
      throw new LabFailure("QEMU sent invalid JSON: " + line, e);
    }
  }
}
