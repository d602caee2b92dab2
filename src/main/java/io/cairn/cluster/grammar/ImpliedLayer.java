package io.cairn.cluster.grammar;

/** The layers that {@code storage} and {@code address} stand for, bottom up. */
enum ImpliedLayer {
  VOLUME("-disk"),
  RESOURCE("-drbd"),
  GROUP("-vg"),
  NVRAM("-nvram"),
  TPM("-tpm"),
  FILE_SYSTEM("-data"),
  ADDRESS("-ip");

  /** Nodes identify the data by these names, so they can never change. */
  private final String suffix;

  ImpliedLayer(String suffix) {
    this.suffix = suffix;
  }

  /** The name of this layer for that workload. */
  String of(String workload) {
    return workload + suffix;
  }
}
