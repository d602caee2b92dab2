package io.cairn.provider.lab;

import io.cairn.graph.net.IpAddress;
import io.cairn.provider.lab.local.Directories;
import io.cairn.provider.lab.local.LabFailure;
import io.cairn.provider.lab.local.Processes;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.Writer;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The client that starts, queries and controls the lab's switch. */
record SwitchControl(LabDirectory directory) {
  private static final Duration START_LIMIT = Duration.ofSeconds(20);

  /** Starts the switch in the background, in its own session so that Ctrl-C does not reach it. */
  void start(List<LabVmSpec> vms) throws IOException {
    Directories.remove(directory.sockets());
    Directories.createPrivate(directory.sockets());
    List<String> ports = new ArrayList<>();
    for (LabVmSpec vm : vms) {
      for (LabVmSpec.Card nic : vm.cards()) {
        ports.add(
            directory.sockets().resolve(vm.port(nic))
                + " "
                + vm.name()
                + " "
                + nic.segment()
                + route(nic));
      }
    }
    Files.write(directory.switchPorts(), ports);
    if (!Files.exists(directory.bmcPassword())) {
      Files.createFile(
          directory.bmcPassword(),
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
      Files.writeString(
          directory.bmcPassword(), UUID.randomUUID().toString().replace("-", "") + "\n");
    }
    Stream<String> program =
        Stream.of(
            "setsid",
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx96m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-Xshare:auto",
            "-cp",
            code(),
            SwitchMain.class.getName(),
            Processes.MARK,
            directory.path().resolve("switch.pid").toString(),
            directory.switchPorts().toString(),
            directory.switchControl().toString(),
            directory.path().toString(),
            directory.sockets().toString());
    new ProcessBuilder(Stream.concat(program, vms.stream().map(vm -> vm.name().text())).toList())
        .redirectInput(Path.of("/dev/null").toFile())
        .redirectErrorStream(true)
        .redirectOutput(directory.switchLog().toFile())
        .start();
  }

  /**
   * The location of this program's own code; classes from Java's startup cache do not always know
   * it.
   */
  private static String code() {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .map(entry -> Path.of(entry).toAbsolutePath().toString())
        .collect(Collectors.joining(File.pathSeparator));
  }

  private static String route(LabVmSpec.Card nic) {
    return nic.gateway()
        .filter(IpAddress::isIpv4)
        .flatMap(
            gateway ->
                nic.address().map(own -> " %s %s %s".formatted(nic.mac(), own.address(), gateway)))
        .orElse("");
  }

  /** Waits until the switch's ports and control socket exist. */
  void awaitControl() {
    Instant end = Instant.now().plus(START_LIMIT);
    while (!Files.exists(directory.switchControl())) {
      if (Instant.now().isAfter(end)) {
        throw new LabFailure(
            "The lab's switch did not start. Output:\n" + Qemu.tail(directory.switchLog()));
      }
      Qemu.pause(Duration.ofMillis(20));
    }
  }

  /** Whether the switch answers on its control socket. */
  boolean isRunning() {
    try {
      ask("show");
      return true;
    } catch (LabFailure _) {
      return false;
    }
  }

  /** Sends one request; the answer lists all links that are not up. */
  List<String> ask(String request) {
    try (SocketChannel channel =
        SocketChannel.open(UnixDomainSocketAddress.of(directory.switchControl()))) {
      Writer out = Channels.newWriter(channel, StandardCharsets.UTF_8);
      out.write(request + "\n");
      out.flush();
      return new BufferedReader(Channels.newReader(channel, StandardCharsets.UTF_8))
          .lines()
          .toList();
    } catch (IOException e) {
      throw new LabFailure("The lab's switch does not answer; start the lab with lab up", e);
    }
  }
}
