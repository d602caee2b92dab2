package io.cairn.graph;

/** The privilege mode of a container. */
public enum Privilege {
  /** User ids are mapped: root inside is nobody outside. */
  UNPRIVILEGED,
  /** Root inside is root outside. */
  PRIVILEGED
}
