package io.cairn.engine.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Stack;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class TunnelInterfaceTest {
  @ParameterizedTest
  @EnumSource(MtuTest.Tool.class)
  void aTunnelGetsNoBootConfigurationUnlikeANic(MtuTest.Tool tool) {
    assertThat(plan(tool, "")).contains("vpn0");
    assertThat(plan(tool, "wireguard")).doesNotContain("vpn0");
    assertThat(plan(tool, "tun")).doesNotContain("vpn0");
  }

  private static String plan(MtuTest.Tool tool, String kind) {
    return Stack.text(
        OneServer.installed(tool, "interface: eth0", "interface: vpn0")
            .running("eth0 10.1.0.5/24", "vpn0 10.0.254.1/30 " + kind)
            .plan());
  }
}
