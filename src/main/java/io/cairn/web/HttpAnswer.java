package io.cairn.web;

import java.util.HashMap;
import java.util.Map;

/** A response, before the headers that all responses share are added. */
record HttpAnswer(int status, String type, String body, Map<String, String> headers) {
  static final String HTML = "text/html; charset=utf-8";
  static final String TEXT = "text/plain; charset=utf-8";

  HttpAnswer {
    headers = Map.copyOf(headers);
  }

  static HttpAnswer ok(String type, String body) {
    return new HttpAnswer(200, type, body, Map.of());
  }

  /** The answer to a request whose work continues in the background. */
  static HttpAnswer accepted() {
    return new HttpAnswer(202, TEXT, "", Map.of());
  }

  static HttpAnswer error(int status, String why) {
    return new HttpAnswer(status, TEXT, why + "\n", Map.of());
  }

  HttpAnswer with(String header, Object value) {
    Map<String, String> all = new HashMap<>(headers);
    all.put(header, value.toString());
    return new HttpAnswer(status, type, body, all);
  }
}
