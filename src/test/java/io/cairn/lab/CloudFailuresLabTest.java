package io.cairn.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.lab.scenario.Proves;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Every command that changes the cloud fails once, and the same command of Cairn goes on. Nothing
 * is on the machines: whoever logs in is told that it works, and no more.
 */
@Proves(
    value = "an OpenStack change continues after each of its requests has failed once",
    covers = "provider.openstack app.cloud")
@Tag("lab")
@Tag("cloud")
@ResourceLock("src/test/cloud")
class CloudFailuresLabTest {
  private static String file(Path key) {
    return """
    cluster: one
    provider:
      openstack: { cloud: shop, image: debian-13, flavor: m1.small, external: public, dns: [192.0.2.53], user: root, key: %s }
    nodes: { web1: { address: 10.20.0.4, disks: { www: 1G } } }
    networks: { lan: { subnet: 10.20.0.0/24, interface: ens3 } }
    layers:
      www: { type: ext4, over: /dev/disk/by-id/virtio-www, mount: /srv/www }
      ip:  { type: address, over: www, network: lan, address: 10.20.0.30, external: true }
    firewall: [443, 53/udp, 6000-6010 from 192.0.2.0/24]
    """
        .formatted(key);
  }

  /** What Cairn makes of that file, by the words of the client. */
  private static final List<String> ONE_OF_EACH =
      List.of("server", "volume", "router", "keypair", "server group");

  /** More commands than it takes. */
  private static final int ENOUGH = 40;

  private CloudBed bed = CloudBed.NONE;

  @BeforeEach
  void cloudUp() throws IOException {
    bed = CloudBed.up();
    bed.imitateSsh();
    bed.shell("mv '%1$s/bin/openstack' '%1$s/bin/real'".formatted(bed.folder()));
  }

  @AfterEach
  void cloudDown() {
    bed.down();
  }

  /** Has each changing command do its work the first time, and fail all the same. */
  private void eachFailsOnce() throws IOException {
    bed.script(
        "openstack",
        """
        here='%1$s'
        case " $* " in
          *' create '* | *' delete '* | *' set '* | *' unset '* | *' add '* | *' remove '*) ;;
          *) exec "$here/bin/real" "$@" ;;
        esac
        ! grep -qxF -e "$*" "$here/failed" 2> /dev/null || exec "$here/bin/real" "$@"
        echo "$*" >> "$here/failed"
        "$here/bin/real" "$@" > /dev/null 2>&1
        echo 'the line to the cloud broke' >&2
        exit 1\
        """
            .formatted(bed.folder()));
  }

  private String untilItSays(String last, Program program, String... command) {
    for (int times = 0; times < ENOUGH; times++) {
      String said = program.run(bed.cairn(program, command)).text();
      if (said.contains(last)) {
        return said;
      }
      assertThat(said)
          .contains("cairn: a request to the cloud 'shop' failed: the line to the cloud broke");
    }
    throw new AssertionError("it never said " + last);
  }

  @Test
  void goesOnAfterEachFailure() throws IOException {
    Program program = Program.of("one.yaml", file(bed.key()));
    eachFailsOnce();
    String client = "'%s/bin/real' --os-cloud shop ".formatted(bed.folder());
    // another cluster's instance of the same name
    String other =
        bed.shell(
                client
                    + "--os-compute-api-version 2.37 server create --image debian-13 --flavor m1.small --nic none -f value -c id web1 2> /dev/null")
            .text()
            .strip();
    untilItSays("NODE-01", program, "apply", "--yes");
    assertThat(bed.ask("server show " + other).path("volumes_attached")).isEmpty();
    bed.shell(client + "server delete --wait " + other);
    assertThat(bed.ask("port show cairn-one-web1").findValuesAsString("ip_address"))
        .contains("10.20.0.4");
    assertThat(bed.ask("subnet show cairn-one").path("dns_nameservers").toString())
        .contains("192.0.2.53");
    for (String kind : ONE_OF_EACH) {
      assertThat(bed.ask(kind + " list")).as(kind).hasSize(1);
    }
    assertThat(bed.ask("floating ip list")).hasSize(2);
    assertThat(bed.ask("security group rule list cairn-one --ingress")).hasSize(6);
    assertThat(program.run(bed.cairn(program, "plan")).text()).doesNotContain("[cloud]");

    untilItSays("has nothing of", program, "destroy", "--machines", "one", "--yes");
    for (String kind : ONE_OF_EACH) {
      assertThat(bed.ask(kind + " list")).as(kind).isEmpty();
    }
    assertThat(bed.ask("floating ip list")).isEmpty();
    assertThat(bed.ask("port list")).isEmpty();
  }
}
