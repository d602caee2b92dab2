package io.cairn.provider.lab.local;

import java.util.concurrent.locks.LockSupport;

/**
 * A cleanup that runs if Cairn is interrupted, by Ctrl-C or by a signal, before this is closed. A
 * Cairn that is killed outright undoes nothing: the next {@code lab up} or {@code lab down} does.
 */
public final class InterruptCleanup implements AutoCloseable {
  private final Hook hook;

  private static final class Hook extends Thread {
    Hook(Runnable work) {
      super(work, "undo");
    }
  }

  private InterruptCleanup(Hook hook) {
    this.hook = hook;
  }

  public static InterruptCleanup whenInterrupted(Runnable work) {
    Hook hook = new Hook(work);
    Runtime.getRuntime().addShutdownHook(hook);
    return new InterruptCleanup(hook);
  }

  @Override
  public void close() {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException _) {
      // The shutdown hook is already running, and Cairn exits when it finishes. Block until then:
      // continuing would only report errors about the processes being ended.
      while (!(Thread.currentThread() instanceof Hook)) {
        LockSupport.park();
      }
    }
  }
}
