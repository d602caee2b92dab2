package io.cairn.provider.lab.ethernet;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.concurrent.DelayQueue;
import java.util.concurrent.Delayed;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;

/**
 * One port of the switch: the unix socket of one NIC of one node.
 *
 * <p>On the socket each frame is preceded by its length in four big-endian bytes (QEMU,
 * net/stream.c). Frames that a node does not read in time are dropped, so that a hung node cannot
 * stall the others.
 */
public final class SwitchPort {
  /** As much as a link of 100 Mbit/s carries in half a second. */
  private static final int MOST_WAITING_BYTES = 6 << 20;

  private static final int LONGEST_FRAME = 1 << 18;

  private final String node;
  private final String network;
  private final BiConsumer<SwitchPort, EthernetFrame> received;
  private final DelayQueue<Due> waiting = new DelayQueue<>();
  private final AtomicInteger waitingBytes = new AtomicInteger();
  private final AtomicLong order = new AtomicLong();
  private volatile boolean isConnected;

  SwitchPort(String node, String network, BiConsumer<SwitchPort, EthernetFrame> received) {
    this.node = node;
    this.network = network;
    this.received = received;
  }

  String node() {
    return node;
  }

  String network() {
    return network;
  }

  /** Whether a node's QEMU is connected. */
  boolean isConnected() {
    return isConnected;
  }

  /** A frame with its delivery time; ties are delivered in order of arrival. */
  private record Due(EthernetFrame frame, long nanos, long order) implements Delayed {
    @Override
    public long getDelay(TimeUnit unit) {
      return unit.convert(nanos - System.nanoTime(), TimeUnit.NANOSECONDS);
    }

    @Override
    public int compareTo(Delayed other) {
      Due due = (Due) other;
      int byTime = Long.compare(nanos - due.nanos, 0);
      return byTime != 0 ? byTime : Long.compare(order, due.order);
    }
  }

  /** Delivers the frame to the node after that delay, or drops it if the queue is full. */
  void deliver(EthernetFrame frame, Duration after) {
    int length = frame.bytes().length;
    if (!isConnected) {
      return;
    }
    if (waitingBytes.addAndGet(length) > MOST_WAITING_BYTES) {
      waitingBytes.addAndGet(-length);
      return;
    }
    waiting.put(new Due(frame, System.nanoTime() + after.toNanos(), order.incrementAndGet()));
  }

  /** Serves successive connections, since the node's QEMU may be restarted. */
  void serve(ServerSocketChannel server) {
    while (true) {
      try (SocketChannel channel = server.accept()) {
        waiting.clear();
        waitingBytes.set(0);
        isConnected = true;
        Thread writer = Thread.ofPlatform().daemon().name("to " + node).start(() -> write(channel));
        read(channel);
        isConnected = false;
        writer.interrupt();
        writer.join();
      } catch (IOException e) {
        System.err.println(node + " in " + network + ": " + e.getMessage());
      } catch (InterruptedException _) {
        return;
      }
    }
  }

  private void read(SocketChannel channel) {
    DataInputStream in =
        new DataInputStream(new BufferedInputStream(Channels.newInputStream(channel), 1 << 17));
    try {
      while (true) {
        int length = in.readInt();
        if (length < 0 || length > LONGEST_FRAME) {
          throw new IOException("a frame of " + length + " bytes");
        }
        byte[] bytes = new byte[length];
        in.readFully(bytes);
        EthernetFrame frame = new EthernetFrame(bytes);
        if (!frame.isRunt()) {
          received.accept(this, frame);
        }
      }
    } catch (EOFException _) {
      // the node's QEMU has exited
    } catch (IOException e) {
      System.err.println(node + " in " + network + ": " + e.getMessage());
    }
  }

  private void write(SocketChannel channel) {
    try {
      while (true) {
        EthernetFrame frame = waiting.take().frame();
        waitingBytes.addAndGet(-frame.bytes().length);
        ByteBuffer buffer = ByteBuffer.allocate(Integer.BYTES + frame.bytes().length);
        buffer.putInt(frame.bytes().length).put(frame.bytes()).flip();
        while (buffer.hasRemaining()) {
          channel.write(buffer);
        }
      }
    } catch (InterruptedException | IOException _) {
      // the connection is closed; its reader reports the reason
    }
  }
}
