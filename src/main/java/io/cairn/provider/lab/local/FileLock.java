package io.cairn.provider.lab.local;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/** A lock between processes of this computer; the kernel frees it when its holder dies. */
public final class FileLock implements AutoCloseable {
  private final FileChannel channel;

  private FileLock(FileChannel channel) {
    this.channel = channel;
  }

  /**
   * Acquires the lock, waiting if necessary.
   *
   * @param whileWaiting called once if another process holds the lock
   */
  public static FileLock hold(Path file, Runnable whileWaiting) {
    try {
      Files.createDirectories(file.getParent());
      FileChannel channel =
          FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      if (channel.tryLock() == null) {
        whileWaiting.run();
        channel.lock();
      }
      return new FileLock(channel);
    } catch (IOException e) {
      throw new LabFailure("Could not take the lock " + file, e);
    }
  }

  /** Acquires the lock if it is free. */
  public static Optional<FileLock> ifFree(Path file) {
    try {
      Files.createDirectories(file.getParent());
      FileChannel channel =
          FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      if (channel.tryLock() == null) {
        channel.close();
        return Optional.empty();
      }
      return Optional.of(new FileLock(channel));
    } catch (IOException e) {
      throw new LabFailure("Could not take the lock " + file, e);
    }
  }

  @Override
  public void close() {
    try {
      channel.close();
    } catch (IOException e) {
      throw new LabFailure("Could not release a lock", e);
    }
  }
}
