package io.cairn.engine.export;

import io.cairn.contract.Stack;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Step;
import io.cairn.engine.address.AddressEngine;
import io.cairn.engine.filesystem.FileSystemEngine;
import io.cairn.engine.lvm.LvmEngine;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Two nodes with exports over r0, which is primary on n1. */
record FileServer(Stack stack) {
  static final String HOME = "home: { type: nfs, over: [data, ip], clients: [10.1.0.0/24] }\n";
  static final String DOCS = "docs: { type: smb, over: [data, ip], users: [accounting] }\n";
  static final String LUN =
      "lun0: { type: iscsi, over: [disk, ip], initiators: [iqn.2026-01.com.example:a], chap: a }\n";

  /** The nodes have no file of any export. */
  static FileServer of(String exports) {
    Stack stack =
        Stack.of(
                """
                r0:    { type: drbd, over: /dev/vdb, nodes: [n1, n2], prefer: n1 }
                store: { type: vg, over: r0 }
                files: { type: lv, over: store, size: 1G }
                disk:  { type: lv, over: store, size: 1G }
                data:  { type: ext4, over: files, mount: /srv/data }
                ip:    { type: vip, over: r0, network: lan, address: 10.1.0.30/24 }
                """
                    + exports)
            .withDrbd(Map.of("r0", "n1"))
            .with(new LvmEngine())
            .with(new FileSystemEngine())
            .with(new AddressEngine())
            .with(new ExportEngine());
    for (ExportServer server : ExportServer.all(stack.context().cluster())) {
      for (String node : List.of("n1", "n2")) {
        new ExportFiles(server).paths().forEach(stack.node(node)::noFile);
      }
    }
    return new FileServer(stack);
  }

  /** The nodes have the files of these exports, and n1 serves them. */
  FileServer running(String exports) {
    List<Step> steps = of(exports).plan();
    stack.node("n1").filesOf(steps, "n1");
    stack.node("n2").filesOf(steps, "n2");
    return replies("n1", "unit active", "ours yes").replies("n2", "unit inactive");
  }

  /** The node prints these lines for each server. */
  FileServer replies(String node, String... lines) {
    ExportServer.all(stack.context().cluster())
        .forEach(
            server -> stack.node(node).reply("export:" + server.name(), String.join("\n", lines)));
    return this;
  }

  List<Step> plan() {
    return new ExportEngine().plan(stack.context());
  }

  /** The text that the steps write to that path on n1. */
  static String written(List<Step> steps, String path) {
    return steps.stream()
        .filter(step -> step.node().text().equals("n1"))
        .flatMap(step -> step.commands().stream())
        .flatMap(each -> each instanceof Command.Put(var file) ? Stream.of(file) : Stream.empty())
        .filter(file -> file.path().equals(path))
        .findFirst()
        .orElseThrow()
        .text();
  }
}
