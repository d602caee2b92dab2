package io.cairn.engine.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Stack;
import io.cairn.contract.fact.Probe;
import io.cairn.graph.name.NodeName;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What the shell tells of netplan's files, against a folder. */
@Timeout(60)
class SecretsOfNetplanTest {
  @TempDir
  @SuppressWarnings("NullAway.Init")
  Path root;

  private void write(String path, String text) throws IOException {
    Path file = root.resolve(path);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  private String ask() throws IOException {
    Probe probe =
        NetworkProbes.of(
                Stack.of("r0: { type: drbd, over: /dev/disk/by-id/virtio-a, nodes: [n1, n2] }\n")
                    .context()
                    .cluster(),
                new NodeName("n1"))
            .stream()
            .filter(one -> one.name().equals(NetworkProbes.IFUPDOWN))
            .findFirst()
            .orElseThrow();
    for (String tool : new String[] {"netplan", "systemctl"}) {
      write("bin/" + tool, "#!/bin/sh\n");
      assertThat(root.resolve("bin/" + tool).toFile().setExecutable(true)).isTrue();
    }
    write("run/systemd/netif/state", "");
    ProcessBuilder builder =
        new ProcessBuilder(
                "dash", "-c", probe.script().replaceAll("(?<=[ \"])/(etc|lib|run)/", root + "/$1/"))
            .redirectErrorStream(true);
    builder.environment().put("PATH", root.resolve("bin") + ":/usr/bin:/bin");
    return new String(builder.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  @Test
  void aSecretStaysOnTheNodeWithTheLinesBelowIt() throws IOException {
    write(
        "etc/netplan/50-wireless.yaml",
        """
        network:
          wifis:
            w0:
              access-points:
                "Office":
                  password: "first secret"
                "Cellar": { password: second secret }
              dhcp4: true
          tunnels:
            wg0:
              key:
                private: third secret
              peers:
                - keys:
                    public: known
                    shared: fourth secret
                  endpoint: 192.0.2.1:5

          ethernets:
            eth0: {}
        """);
    assertThat(ask())
        .doesNotContain("secret")
        .contains("with netplan\n")
        .endsWith(
            """
            |      key: CAIRN_HIDDEN
            |      peers:
            |        - keys: CAIRN_HIDDEN
            |          endpoint: 192.0.2.1:5
            |
            |  ethernets:
            |    eth0: {}
            """);
  }
}
