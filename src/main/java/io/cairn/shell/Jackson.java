package io.cairn.shell;

import com.fasterxml.jackson.databind.ObjectMapper;

/** The JSON mapper of the whole program: a mapper is slow to build, and thread-safe. */
public final class Jackson {
  public static final ObjectMapper JSON = new ObjectMapper();

  private Jackson() {}
}
