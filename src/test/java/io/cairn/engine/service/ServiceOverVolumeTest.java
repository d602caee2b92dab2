package io.cairn.engine.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Context;
import io.cairn.contract.Stack;
import io.cairn.contract.step.Step;
import io.cairn.engine.address.AddressEngine;
import io.cairn.engine.lvm.LvmEngine;
import io.cairn.graph.Layer;
import io.cairn.graph.Service;
import io.cairn.graph.name.NodeName;
import io.cairn.plan.Plan;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** An iSCSI target: a service over a volume, and its floating IP beside the volume group. */
final class ServiceOverVolumeTest {
  private static final NodeName NODE = new NodeName("n1");

  private final Stack stack =
      Stack.of(
              """
              r0:  { type: drbd, over: /dev/vdb, nodes: [n1, n2], prefer: n1 }
              vip: { type: address, over: r0, network: lan, address: 10.1.0.30/24 }
              vg:  { type: vg, over: r0 }
              lun: { type: lv, over: vg, size: 1G }
              tgt: { type: service, over: [lun, vip], unit: tgt }
              """)
          .withDrbd(Map.of("r0", "n1"))
          .with(new LvmEngine())
          .with(new AddressEngine())
          .with(new ServiceEngine());

  @Test
  void unitRequiresTheVolumeGroupAndTheAddress() {
    assertThat(ServiceUnit.below((Service) stack.layer("tgt"), stack.context().cluster()))
        .isEqualTo("cairn-vg-vg.service cairn-address-vip.service");
  }

  @Test
  void startsAfterTheVolumeGroupAndStopsBeforeIt() {
    stack.node("n1");
    Context context = stack.context();
    Plan start = plan(layer -> context.start(layer, NODE));
    Plan stop = plan(layer -> context.stop(layer, NODE));
    assertThat(start.after("tgt/start@n1")).contains("vg/activate@n1");
    assertThat(stop.after("vg/deactivate@n1")).contains("tgt/stop@n1");
  }

  private Plan plan(Function<Layer, List<Step>> steps) {
    return Plan.of(
        List.of("vip", "vg", "lun", "tgt").stream()
            .flatMap(name -> steps.apply(stack.layer(name)).stream())
            .toList());
  }
}
