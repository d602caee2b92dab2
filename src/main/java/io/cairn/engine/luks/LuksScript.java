package io.cairn.engine.luks;

import io.cairn.contract.Context;
import io.cairn.contract.FencePeer;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.ManagedFile;
import io.cairn.graph.Luks;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Script;
import java.util.stream.Stream;

/** The calls of {@code luks.sh} for one layer on one node. */
record LuksScript(Luks layer, DevicePath backing) {
  static final String PATH = "/usr/local/lib/cairn/luks.sh";
  static final String STATE = Script.resource(LuksScript.class, "state.sh").text();
  static final ManagedFile FILE =
      ManagedFile.whole(
              PATH,
              Script.resource(LuksScript.class, "luks.sh")
                  .withShell("state", STATE)
                  .withShell("headerBytes", Luks.HEADER.bytes())
                  .withShell("pacemakerMarker", FencePeer.DECIDES)
                  .text())
          .checkedBy("sh", "-n", ManagedFile.CANDIDATE);

  static LuksScript of(Luks layer, NodeName node, Context context) {
    return new LuksScript(layer, context.deviceBelow(layer, node));
  }

  /** Prints the key, if the node has it. */
  static Command readKey(Luks layer) {
    return Command.exec("cat", keyPath(layer));
  }

  static String keyPath(Luks layer) {
    return "/run/cairn/luks/" + layer.name() + ".key";
  }

  Command run(String verb, String... arguments) {
    return new Command.Exec(
        Stream.concat(
                Stream.of("/bin/sh", PATH, verb, layer.name().text(), backing.text()),
                Stream.of(arguments))
            .toList());
  }

  Guard isBlankOrOurs() {
    return new Guard(
        backing + " is blank, or has the LUKS header of " + layer.name(),
        run("holds", "luks", "unfinished"));
  }

  Guard isOurs() {
    return new Guard("this node has the key of " + backing, run("is_ours"));
  }
}
