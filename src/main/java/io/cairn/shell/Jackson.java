package io.cairn.shell;

import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** The JSON mapper of the whole program: a mapper is slow to build, and thread-safe. */
public final class Jackson {
  /** Ignores the text after the first value, where a tool may print a warning. */
  public static final JsonMapper JSON =
      JsonMapper.builder().disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).build();

  private Jackson() {}
}
