package io.cairn.diagnostic;

/** A message code that is in no catalogue. */
public record TestCode(String id, String title) implements MessageCode {}
