package io.cairn.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.cli.Desk.CommandResult;
import io.cairn.shell.Jackson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

/** Checkouts of a cluster file, with real shells as nodes, and the real git. */
@Timeout(120)
abstract class Checkouts {
  static final String NOT_SEEN = "has not seen";

  static final String WITH_FILES =
      """
      cluster: erp
      nodes:
        node1: { ssh: root@10.1.0.5 }
        node2: { ssh: root@10.1.0.6 }
      networks:
        lan: { subnet: 10.1.0.0/24, interface: eth0 }
      layers:
        data: { type: btrfs, over: /dev/disk/by-id/virtio-data, nodes: [node1], mount: /srv/data }
        wiki: { type: compose, file: wiki/compose.yaml, over: data, address: 10.1.0.31, ready: 80 }
        proxy:
          type: service
          nodes: [node2]
          unit: nginx.service
          files:
            /etc/nginx/site.conf: { from: conf/site.conf }
            /etc/nginx/key: { from: key, secret: true }
      """;

  private static final String COMPOSE =
      """
      services:
        wiki:
          image: wiki:1
          ports: ["80:80"]
          env_file: app.env
          secrets: [token]
          environment: { A: "${PASSWORD}", B: hush-inline }
      secrets:
        token: { file: token.txt }
      """;

  final Path folder;
  final Desk desk;

  Checkouts(Path folder) throws IOException {
    this.folder = folder;
    this.desk = new Desk(folder);
    sh("mkdir ann; cp cluster.yaml ann");
  }

  void sh(String script) throws IOException {
    String prelude =
        """
        export GIT_CONFIG_GLOBAL=/dev/null GIT_AUTHOR_NAME=a GIT_AUTHOR_EMAIL=a@example.com
        export GIT_COMMITTER_NAME=a GIT_COMMITTER_EMAIL=a@example.com
        commit() { git -C "$1" commit -qam change; }
        edit() { echo "# $2" >> "$1/cluster.yaml"; }
        """;
    Process shell =
        new ProcessBuilder("sh", "-euc", prelude + script)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(shell.onExit().join().exitValue()).as(script + "\n" + output).isZero();
  }

  /** Runs the command in that checkout, expects the exit code, and returns both outputs. */
  String cairn(int exit, String checkout, String command) {
    CommandResult said =
        desk.run((command + " -f " + folder.resolve(checkout + "/cluster.yaml")).split(" ", -1));
    assertThat(said.exit()).as("%s", said).isEqualTo(exit);
    return said.out() + said.err();
  }

  String apply(String checkout) {
    return cairn(0, checkout, "apply --yes");
  }

  Path record(String node, int number) {
    return desk.records(node).resolve("erp/" + number + ".json");
  }

  JsonNode revision(int number) throws IOException {
    return Jackson.JSON.readTree(record("node1", number).toFile());
  }

  /** Ann has applied revision 2, and committed it; Bob's clone is from before that. */
  void team() throws IOException {
    sh(
        "cd ann; git init -q; echo '*.journal' > .gitignore; git add .; commit .; git clone -q . ../bob");
    assertThat(apply("ann")).doesNotContain(NOT_SEEN);
    sh("edit ann second; commit ann");
    assertThat(apply("ann")).doesNotContain(NOT_SEEN);
  }

  void declareFiles() throws IOException {
    Files.writeString(folder.resolve("ann/cluster.yaml"), WITH_FILES);
    sh("cd ann; mkdir conf wiki; echo 'listen 80;' > conf/site.conf; echo hush-key > key");
    Files.writeString(folder.resolve("ann/wiki/compose.yaml"), COMPOSE);
    sh(
        "cd ann/wiki; echo PASSWORD=hush-env > .env; echo C=hush-file > app.env; echo hush > token.txt");
  }
}
