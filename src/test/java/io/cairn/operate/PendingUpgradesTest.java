package io.cairn.operate;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class PendingUpgradesTest {
  @Test
  void readsKeptBackPackagesOverSeveralLines() {
    assertThat(
            PendingUpgrades.parse(
                """
                Calculating upgrade...
                The following packages have been kept back:
                  corosync libknet1
                  pacemaker
                The following packages will be upgraded:
                  reboot-notifier
                1 upgraded, 0 newly installed, 0 to remove and 3 not upgraded.
                Inst reboot-notifier [0.11] (0.12 Debian:12.11/stable [all])
                Conf reboot-notifier (0.12 Debian:12.11/stable [all])
                """))
        .isEqualTo(
            new PendingUpgrades(
                1, List.of("corosync", "libknet1", "pacemaker"), false, List.of(), true, false));
  }

  @Test
  void readsTheStateOfTheKernelAndOfTheRepositories() {
    assertThat(PendingUpgrades.parse("reboot\nmissing module drbd\nold\n"))
        .isEqualTo(new PendingUpgrades(0, List.of(), true, List.of("drbd"), false, false));
  }

  @Test
  void tellsAnotherReleaseFromAPointRelease() {
    String line = "Inst base-files [12.4+deb12u11] (%s Debian:stable [amd64])\n";
    assertThat(PendingUpgrades.parse(line.formatted("13.8+deb13u1")).isOtherRelease()).isTrue();
    assertThat(PendingUpgrades.parse(line.formatted("12.4+deb12u12")).isOtherRelease()).isFalse();
  }
}
