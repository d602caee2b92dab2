package io.cairn.engine.service;

import io.cairn.contract.FakePrograms;
import io.cairn.contract.Stack;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Step;
import io.cairn.engine.filesystem.FileSystemEngine;
import io.cairn.graph.Service;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The node n1 with the service db over a replicated file system. */
record ServiceNode(FakePrograms programs, String unit) {
  private static final NodeName NODE = new NodeName("n1");

  private Stack stack() {
    return Stack.of(
            """
            r0:   { type: drbd, over: /dev/vdb, nodes: [n1, n2], prefer: n1 }
            data: { type: ext4, over: r0, mount: /srv/cairn-test }
            db:   { type: service, over: data, unit: %s }
            """
                .formatted(unit))
        .withDrbd(Map.of("r0", "n1"))
        .with(new FileSystemEngine())
        .with(new ServiceEngine());
  }

  /** What its probe prints. */
  String probe() {
    return programs.run(
        new ServiceEngine().probes(stack().context().cluster(), NODE), "service:db");
  }

  /** The step that follows from the probe, where the service's drop-in is in place. */
  Optional<Step> register() {
    Stack stack = stack();
    var file = ServiceUnit.file((Service) stack.layer("db"), stack.context().cluster());
    Step put = Step.node("test", "put", NODE).says("Put", "test").runs(Command.put(file)).build();
    stack.node("n1").reply("service:db", probe()).filesOf(List.of(put), "n1");
    return new ServiceEngine()
        .plan(stack.context()).stream()
            .filter(step -> step.id().equals("db/register@n1"))
            .findAny();
  }

  Step start() {
    return planner().start("test");
  }

  Step forget() {
    return planner().forget();
  }

  private ServicePlanner planner() {
    Stack stack = stack();
    return new ServicePlanner((Service) stack.layer("db"), NODE, stack.context());
  }
}
