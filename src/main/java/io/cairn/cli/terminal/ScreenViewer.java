package io.cairn.cli.terminal;

import io.cairn.app.port.Duplex;
import io.cairn.app.port.UserException;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A VNC viewer on this computer. The screen has no password, so the viewer gets it through a Unix
 * socket in a directory that only this user can enter, and not through a port.
 *
 * @param command shell, to which the socket's path is appended
 */
public record ScreenViewer(String command) {
  /** The exit status of sh(1) for a command that it does not find. */
  private static final int NOT_FOUND = 127;

  /** Returns when the viewer has ended. */
  public void show(Duplex screen) throws IOException, InterruptedException {
    Path directory = Files.createTempDirectory("cairn-console");
    Path socket = directory.resolve("vnc");
    directory.toFile().deleteOnExit();
    socket.toFile().deleteOnExit();
    try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      server.bind(UnixDomainSocketAddress.of(socket));
      Thread.ofPlatform().daemon().start(() -> serve(server, screen));
      int status =
          new ProcessBuilder("sh", "-c", command + " \"$1\"", "viewer", socket.toString())
              .inheritIO()
              .start()
              .waitFor();
      if (status == NOT_FOUND) {
        throw new UserException(
            "there is no VNC viewer. Install tigervnc-viewer, name another with --viewer, or use --serial.");
      }
      if (status != 0) {
        throw new UserException("the viewer has ended with exit status " + status + ".");
      }
    }
  }

  private static void serve(ServerSocketChannel server, Duplex screen) {
    try (server;
        SocketChannel viewer = server.accept()) {
      Thread.ofPlatform()
          .daemon()
          .start(() -> Relay.copy(Channels.newInputStream(viewer), screen.out()));
      Relay.copy(screen.in(), Channels.newOutputStream(viewer));
    } catch (IOException _) {
      // the viewer has ended without connecting
    }
  }
}
