package io.cairn.cluster.grammar;

import java.nio.ByteBuffer;
import java.util.List;

/** The access to the files that a cluster file names with {@code from} or {@code file}. */
@FunctionalInterface
public interface LocalFiles {
  /** For a text that has no directory. */
  LocalFiles NONE = _ -> new Unreadable("there is no such file");

  /** Reads the file; of a file that is too large, one byte more than the limit. */
  Result read(String path);

  /** Likewise, with another limit than that of a service's file. */
  default Result read(String path, int limit) {
    return read(path);
  }

  /**
   * What is at a path below a directory, after symbolic links. No reason contains the path.
   *
   * @param directory empty, or with a slash at its end
   */
  default Entry entry(String directory, String path) {
    return read(directory + path) instanceof Bytes ? new RegularFile(false) : new Missing();
  }

  /** Whether a missing secret is worth a warning; not in CI, which has none. */
  default boolean expectsSecrets() {
    return true;
  }

  /** The kind of a directory entry. */
  sealed interface Entry {}

  /** A file. */
  record RegularFile(boolean isExecutable) implements Entry {}

  /** A directory with its sorted names; of a huge one, only some thousands. */
  record Directory(List<String> names) implements Entry {}

  /** A socket, a pipe or a device. */
  record Special() implements Entry {}

  /** Nothing has that path. */
  record Missing() implements Entry {}

  /** A symbolic link leads out of the directory. */
  record Outside() implements Entry {}

  /** The result of reading a file. */
  sealed interface Result {}

  /** The bytes of the file. */
  record Bytes(ByteBuffer bytes) implements Result {}

  /** The reason why there are none. */
  record Unreadable(String why) implements Result, Entry {}
}
