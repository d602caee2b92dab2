package io.cairn.provider.lab.ethernet;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class LabRouterTest {
  private static final String WHO_HAS_GATEWAY =
      "ffffffffffff 525401000000 0806 0001 0800 0604 0001 525401000000 c6336405 000000000000 c6336401";
  private static final String TO_FAR = " 0800 4500001400000000 4011 0000 c6336405 cb007109";

  private final SwitchPort near = new SwitchPort("a1", "lan", (_, _) -> {});
  private final SwitchPort far = new SwitchPort("dr", "drlan", (_, _) -> {});

  private LabRouter oneSite() {
    LabRouter router = new LabRouter();
    router.attach(near, "52:54:01:00:00:00", "198.51.100.5", "198.51.100.1");
    return router;
  }

  private LabRouter twoSites() {
    LabRouter router = oneSite();
    router.attach(far, "52:54:01:00:02:00", "203.0.113.9", "203.0.113.1");
    return router;
  }

  private static EthernetFrame frame(String hex) {
    return new EthernetFrame(HexFormat.of().parseHex(hex.replace(" ", "")));
  }

  @Test
  void aSingleSiteHasNoRouter() {
    assertThat(oneSite().route(near, frame(WHO_HAS_GATEWAY))).isEmpty();
  }

  @Test
  void answersForTheGatewayInItsOwnNetwork() {
    assertThat(twoSites().route(near, frame(WHO_HAS_GATEWAY)).orElseThrow().frame().bytes())
        .isEqualTo(
            frame(
                    "525401000000 525402000001 0806 0001 0800 0604 0002 525402000001 c6336401 525401000000 c6336405")
                .bytes());
    assertThat(twoSites().route(far, frame(WHO_HAS_GATEWAY))).isEmpty();
  }

  @Test
  void forwardsOnlyWhatIsSentToIt() {
    LabRouter.Sent sent =
        twoSites().route(near, frame("525402000001 525401000000" + TO_FAR)).orElseThrow();

    assertThat(sent.to()).isSameAs(far);
    assertThat(sent.frame().bytes()).isEqualTo(frame("525401000200 525402000001" + TO_FAR).bytes());
    assertThat(twoSites().route(near, frame("525401000100 525401000000" + TO_FAR))).isEmpty();
  }
}
