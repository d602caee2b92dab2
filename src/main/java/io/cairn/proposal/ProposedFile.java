package io.cairn.proposal;

import io.cairn.shell.Printable;
import java.util.List;

/**
 * A cluster file that describes an existing cluster.
 *
 * @param left the settings and resources that the file does not express, in sentences
 */
public record ProposedFile(String text, List<String> left) {
  public ProposedFile {
    left = left.stream().map(Printable::text).toList();
  }
}
