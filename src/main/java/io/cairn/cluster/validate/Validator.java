package io.cairn.cluster.validate;

import io.cairn.cluster.compose.ComposeFile;
import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.DraftStack;
import io.cairn.cluster.grammar.DraftTunnel;
import io.cairn.cluster.yaml.Problems;
import java.util.Map;

/** The entry point of all checks that involve several values. */
public final class Validator {
  private Validator() {}

  /**
   * Reports every error in the draft, except those that follow from another one. Warnings about the
   * whole cluster are given only for a file without errors.
   */
  public static void run(Draft draft, Map<String, ComposeFile> compose, Problems problems) {
    DraftStack stack = DraftStack.of(draft);
    new NameChecks(draft, problems).run();
    new InstanceChecks(draft, problems).run();
    new PublicIpChecks(draft, problems).run();
    new StackChecks(draft, stack, problems).run();
    new DiskChecks(draft, stack, problems).run();
    new SizeChecks(draft, stack, problems).run();
    new NetworkChecks(draft, problems).run();
    new NetworkNodeChecks(draft, stack, problems).run();
    DraftTunnel.all(draft).forEach(tunnel -> new TunnelChecks(draft, tunnel, problems).run());
    new AddressChecks(draft, problems).run();
    new FloatingIpChecks(draft, stack, problems).run();
    new DrbdChecks(draft, stack, problems).run();
    new DrbdSettingChecks(draft, problems).run();
    new MetadataDeviceChecks(draft, stack, problems).run();
    new StackedResourceChecks(draft, stack, problems).run();
    new VolumeNameChecks(draft, stack, problems).run();
    new ArrayChecks(draft, stack, problems).run();
    new LuksChecks(draft, stack, problems).run();
    new ExistingChecks(draft, problems).run();
    new VolumeChecks(draft, stack, problems).run();
    new CapacityChecks(draft, stack, problems).run();
    new MountChecks(draft, stack, problems).run();
    new ContainerChecks(draft, stack, problems).run();
    new ServiceChecks(draft, stack, problems).run();
    new ResourceGroupChecks(draft, stack, problems).run();
    new ComposeChecks(draft, compose, problems).run();
    new ExportChecks(draft, stack, problems).run();
    new ServiceFileChecks(draft, problems).run();
    new ReadyChecks(draft, problems).run();
    new TimerChecks(draft, stack, problems).run();
    new YieldChecks(draft, stack, problems).run();
    new VmChecks(draft, problems).run();
    new VmHardwareChecks(draft, problems).run();
    new VmDiskChecks(draft, stack, problems).run();
    new VmVolumeChecks(draft, stack, problems).run();
    new SharedChecks(draft, problems).run();
    new GlusterChecks(draft, stack, problems).run();
    new FenceChecks(draft, stack, problems).run();
    new AntiAffinityChecks(draft, stack, problems).run();
    new SnapshotChecks(draft, stack, problems).run();
    new BackupChecks(draft, stack, problems).run();
    if (!problems.haveErrors()) {
      new ScheduleChecks(draft, problems).run();
      new UpsChecks(draft, problems).run();
      new AdviceChecks(draft, stack, problems).run();
      new InstanceAdvice(draft, problems).run();
    }
  }
}
