package io.cairn.provider.lab;

import io.cairn.graph.name.NodeName;
import io.cairn.provider.lab.ethernet.LabSwitch;
import io.cairn.provider.lab.ethernet.LinkTable;
import io.cairn.provider.lab.ethernet.SwitchPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The lab's switch as a program of its own: it outlives the command that started it.
 *
 * <p>Arguments: {@code -pidfile FILE PORTS CONTROL LAB SOCKETS NODE...}; PORTS lists {@code SOCKET
 * NODE NETWORK [MAC ADDRESS GATEWAY]} on each line, LAB and SOCKETS are the lab's directories. The
 * process also runs the nodes' BMC and their reset lines.
 */
final class SwitchMain {
  private SwitchMain() {}

  /** Serves until it is killed. */
  static void main(String[] arguments) throws IOException, InterruptedException {
    LabSwitch labSwitch = new LabSwitch(new LinkTable());
    for (String line : Files.readAllLines(Path.of(arguments[2]))) {
      String[] words = line.split(" ");
      SwitchPort port = labSwitch.open(Path.of(words[0]), words[1], words[2]);
      if (words.length > 3) {
        labSwitch.route(port, words[3], words[4], words[5]);
      }
    }
    LabDirectory directory = new LabDirectory(Path.of(arguments[4]), Path.of(arguments[5]));
    NodePower power = new NodePower(directory, System.err::println);
    new RedfishEmulator(directory, power).start();
    for (int i = 6; i < arguments.length; i++) {
      new ResetLine(directory, power, new NodeName(arguments[i])).start();
    }
    ClassPreloader.load();
    Files.writeString(Path.of(arguments[1]), ProcessHandle.current().pid() + "\n");
    labSwitch.serveControl(Path.of(arguments[3]));
  }
}
