package io.cairn.engine.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.cluster.ClusterFile;
import io.cairn.cluster.ParseResult;
import io.cairn.contract.ScratchRoot;
import io.cairn.contract.systemd.Admission;
import io.cairn.graph.Cluster;
import io.cairn.graph.Guest;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Shell;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The units' real condition in a scratch system with 10 GiB, with faked systemctl and xl. */
final class AdmissionScriptTest {
  private static final String FILE =
      """
    cluster: test
    nodes:
      n1: { ssh: root@10.1.0.5, address: 10.1.0.5 }
      n2: { ssh: root@10.1.0.6, address: 10.1.0.6 }
    networks:
      lan: { subnet: 10.1.0.0/24, interface: eth0 }
    priority: [high, low]
    layers:
      r0: { type: drbd, over: /dev/vdb }
      r1: { type: drbd, over: /dev/vdc }
      data: { type: btrfs, over: r0, mount: /srv/data }
      small: { type: lxc, over: data, image: debian/13, memory: 3G }
      low: { type: lxc, over: data, image: debian/13, memory: 4G }
      high: { type: lxc, over: data, image: debian/13, memory: 6G }
      test: { type: TYPE, over: r1, image: debian/12, memory: 5G, yields: r0 }
    """;

  private static final String NODE =
      """
    mkdir -p /usr/local/bin /usr/local/lib/cairn /units /var/lib/cairn/state /run/libvirt/qemu
    echo 'MemTotal: 10485760 kB' > /meminfo; mount --bind /meminfo /proc/meminfo
    cd /usr/local/bin; PATH=$PWD:$PATH
    echo '[ $1 = show ] || exec cat /primary; shift 3; for unit; do cat /units/${unit##*-}; echo; done' > systemctl
    touch xl /primary; chmod +x systemctl xl
    is() { printf 'SubState=%s\\nJob=%s\\n' $2 "${3-}" > /units/$1.service; }
    xen() { echo "echo 'total_memory    : $1'; echo 'xen_commandline : placeholder ${2-}'" > xl; }
    for name in small low high test; do is $name dead; done
    """;

  private final Path root;

  AdmissionScriptTest(@TempDir Path root) {
    this.root = root;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
    kvm | {} | :                                                   | low   | true
    kvm | {} | is high dead 7                                      | low   | false
    kvm | {} | is low condition 7                                  | high  | true
    kvm | {} | is high dead 7; is low dead 8                       | small | true
    kvm | {} | is low running                                      | high  | false
    kvm | {} | is low auto-restart                                 | high  | false
    kvm | {} | is high dead 7; : > /var/lib/cairn/state/high       | low   | true
    kvm | {} | is test running                                     | high  | false
    kvm | {} | is test stop; echo active > /primary                | high  | true
    kvm | {} | is high running; : > /run/libvirt/qemu/test.pid     | test  | true
    kvm | {} | is low running; echo 'exit 1' > systemctl           | high  | true
    kvm | {} | is low running; rm ../lib/cairn/admit.sh            | high  | true
    kvm | { overcommit: 1G } | is low running                      | high  | true
    kvm | { reserve: 5G }    | :                                   | high  | false
    xen | {} | is high running                                     | test  | true
    xen | {} | is high running; xen 20480                          | test  | true
    xen | {} | is high running; xen 20480 dom0_mem=10G             | test  | false
    """)
  void admitsWhatFits(String type, String memory, String setUp, String guest, boolean starts) {
    Cluster cluster =
        switch (ClusterFile.parse(
            "cluster.yaml", FILE.replace("TYPE", type) + "memory: " + memory)) {
          case ParseResult.Parsed(var parsed) -> parsed.cluster();
          case ParseResult.Rejected(var problems) -> throw new AssertionError(problems.toString());
        };
    String script = new AdmissionScript(new NodeName("n1"), cluster).file().text();
    String condition =
        Admission.condition((Guest) cluster.layer(new LayerName(guest)), cluster)
            .replace("ExecCondition=", "")
            .replace("$$", "$")
            .strip();

    String said =
        new ScratchRoot(root)
            .run(
                "%sprintf %%s %s > %s\n%s\n%s 2>&1\necho starts"
                    .formatted(NODE, Shell.quote(script), Admission.SCRIPT, setUp, condition));

    assertThat(said)
        .matches(starts ? "(.*No such file\n)?starts\n" : ".* stays off: it needs .*\nexit 1");
  }
}
