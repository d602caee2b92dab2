package io.cairn.host;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A timeout that closes a channel on which a read has waited too long. The keepalives of ssh(1)
 * only prove that sshd runs: the login or the shell behind it may be blocked.
 */
final class ReadTimeout {
  private static final long IDLE = Long.MIN_VALUE;

  private volatile long limitNanos = Long.MAX_VALUE;

  /** Sets the timeout for reads. */
  void set(Duration limit) {
    limitNanos = limit.toNanos();
  }

  /** Disables the timeout. */
  void clear() {
    limitNanos = Long.MAX_VALUE;
  }

  /** Wraps the factory so that its channels have this timeout. */
  ShellChannel.Dial on(ShellChannel.Dial dial) {
    return () -> {
      Watched line = new Watched(dial.open());
      line.check();
      return line;
    };
  }

  private final class Watched extends InputStream implements ShellChannel {
    private final ShellChannel line;
    private volatile long readingSince = IDLE;
    private volatile boolean isClosed;
    private volatile String expiry = "";

    Watched(ShellChannel line) {
      this.line = line;
    }

    private void check() {
      long since = readingSince;
      long limit = limitNanos;
      if (since != IDLE && System.nanoTime() - since > limit) {
        expiry = "no reply over SSH for " + Duration.ofNanos(limit).toSeconds() + " s";
        close();
      } else if (!isClosed) {
        CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS).execute(this::check);
      }
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 1 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] to, int offset, int length) throws IOException {
      readingSince = System.nanoTime();
      try {
        return line.fromShell().read(to, offset, length);
      } catch (IOException e) {
        if (expiry.isEmpty()) {
          throw e;
        }
        return -1;
      } finally {
        readingSince = IDLE;
      }
    }

    @Override
    public OutputStream toShell() {
      return line.toShell();
    }

    @Override
    public InputStream fromShell() {
      return this;
    }

    @Override
    public String lastWords() {
      return expiry.isEmpty() ? line.lastWords() : expiry;
    }

    @Override
    public void close() {
      isClosed = true;
      line.close();
    }
  }
}
