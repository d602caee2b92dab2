package io.cairn.engine.notify;

import io.cairn.app.session.AllEngines;
import io.cairn.contract.ScratchRoot;
import io.cairn.contract.Stack;
import io.cairn.contract.step.Command;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.NodeName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A node's watcher in a scratch system, driven by the functions of {@code notify/node.sh}. */
record WatchedNode(Path directory, String file, String name) {
  static final String MANUAL =
      """
      cluster: ha
      nodes:
        db1: { ssh: root@10.1.0.5, address: 10.0.254.1 }
        db2: { ssh: root@10.1.0.6, address: 10.0.254.2 }
      layers:
        vg-0: { type: vg, over: /dev/disk/by-id/virtio-data }
        pool: { type: thinpool, over: vg-0, size: 60% }
        vol:  { type: thin, over: pool, size: 512M }
        r0:   { type: drbd, over: vol, prefer: db1 }
        data: { type: ext4, over: r0, mount: /srv/data }
      backup: { to: /mnt/backup }
      notify: { mail: root }
      """;

  static final String AUTOMATIC =
      MANUAL
              .replace("254.1 }", "254.1, fence: watchdog }")
              .replace("254.2 }", "254.2, fence: watchdog }\n  arbiter: { ssh: root@10.1.0.8 }")
              .replace("over: vol,", "over: vol, nodes: [db1, db2],")
              .replace("virtio-data }", "virtio-data, nodes: [db1, db2] }")
          + "failover: automatic\nwitness: arbiter\n";

  /** Installs the script and the settings, and returns what the scenario prints. */
  String run(String scenario) throws IOException {
    Cluster cluster = Stack.file(file).context().cluster();
    var settings =
        new WatcherSettings(
            cluster, cluster.notifications().orElseThrow(), new NodeName(name), AllEngines.build());
    return new ScratchRoot(directory)
        .run(
            String.join(
                "\n",
                Command.put(settings.file(settings.checks())).toShell(),
                Command.put(Watcher.script()).toShell(),
                Files.readString(Path.of("src/test/resources/notify/node.sh")),
                scenario,
                "exit 0"));
  }
}
