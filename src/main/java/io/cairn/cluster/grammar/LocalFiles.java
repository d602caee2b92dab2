package io.cairn.cluster.grammar;

import java.nio.ByteBuffer;

/** The access to the files that a cluster file names with {@code from}. */
@FunctionalInterface
public interface LocalFiles {
  /** For a text that has no directory. */
  LocalFiles NONE = _ -> new Unreadable("there is no such file");

  /** Reads the file; of a file that is too large, one byte more than the limit. */
  Result read(String path);

  /** The result of reading a file. */
  sealed interface Result {}

  /** The bytes of the file. */
  record Bytes(ByteBuffer bytes) implements Result {}

  /** The reason why there are none. */
  record Unreadable(String why) implements Result {}
}
