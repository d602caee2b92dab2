package io.cairn.app.file;

import io.cairn.cluster.grammar.LocalFiles;
import io.cairn.graph.Sha256;
import java.nio.charset.StandardCharsets;

/** Local files that append a digest of everything that is read or looked up. */
record DigestedFiles(LocalFiles files, StringBuilder digests) implements LocalFiles {
  @Override
  public Result read(String path) {
    return digested(files.read(path));
  }

  @Override
  public Result read(String path, int limit) {
    return digested(files.read(path, limit));
  }

  @Override
  public Entry entry(String directory, String path) {
    Entry entry = files.entry(directory, path);
    // the names that matter are looked up one by one
    digests.append(Sha256.hex(path + (entry instanceof Directory ? "/" : " " + entry)));
    return entry;
  }

  private Result digested(Result read) {
    digests.append(Sha256.hex(asText(read)));
    return read;
  }

  private static String asText(Result read) {
    return switch (read) {
      // this charset has a character for every byte
      case Bytes(var bytes) -> "bytes " + StandardCharsets.ISO_8859_1.decode(bytes.duplicate());
      case Unreadable(var why) -> "unreadable " + why;
    };
  }
}
