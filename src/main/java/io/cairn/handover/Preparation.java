package io.cairn.handover;

import io.cairn.contract.Context;
import io.cairn.contract.FencePeer;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.HandOverCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.engine.drbd.state.DeclaredResources;
import io.cairn.engine.filesystem.AdoptedFileSystem;
import io.cairn.engine.lvm.plan.LvmTags;
import io.cairn.graph.Drbd;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Layer;
import io.cairn.graph.Service;
import io.cairn.graph.VolumeGroup;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.policy.Failover;
import io.cairn.proposal.foreign.CibPrimitive;
import io.cairn.proposal.foreign.GuestDisk;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The steps of a hand-over on one node that precede those of all other engines. */
record Preparation(Context context, ForeignNode node) {
  /** The condition that every node is prepared. */
  static final Condition DONE = HandOverCondition.PREPARED.reached();

  private static final Condition KEPT = HandOverCondition.FOREIGN_CONFIGURATION_KEPT.reached();
  private static final Condition UNMANAGED =
      HandOverCondition.FOREIGN_RESOURCES_UNMANAGED.reached();

  private static final Guard NO_SBD =
      Guard.that("SBD does not run", "! systemctl --quiet is-active sbd.service");

  // The agents LVM and LVM-activate rewrite the system ID, or override the list, at each start.
  // Asked for one setting, lvmconfig(8) exits with 5 both if that is unset and if LVM fails.
  static final Guard NO_VOLUME_LIST =
      Guard.that(
          "lvm.conf has no activation/volume_list",
          """
          settings=$(LVM_SUPPRESS_FD_WARNINGS=1 lvmconfig)
          ! echo "$settings" | grep '^[[:space:]]*volume_list[[:space:]]*='""");

  List<Step> steps() {
    List<Step.Builder> changes = new ArrayList<>();
    for (Layer layer : context.cluster().bottomUpOn(node.name())) {
      if (layer instanceof FileSystem fileSystem) {
        retireFstabLine(fileSystem).ifPresent(changes::add);
        AdoptedFileSystem.of(fileSystem, node.name(), context)
            .map(this::label)
            .ifPresent(changes::add);
      } else if (layer instanceof VolumeGroup group && isActive(layer)) {
        new LvmTags(group, node.name(), context).step().ifPresent(changes::add);
      } else if (layer instanceof Service service && isActive(layer) && hasItsData(service)) {
        agent(service).map(agent -> restart(service, agent)).ifPresent(changes::add);
        container(service).map(container -> restart(service, container)).ifPresent(changes::add);
      }
    }
    if (context.cluster().failover() == Failover.MANUAL) {
      DeclaredResources.on(context.cluster(), node.name()).stream()
          .filter(node::freezesWithoutPeer)
          .forEach(resource -> changes.add(endFencing(resource)));
    }
    List<Step.Builder> steps = new ArrayList<>();
    if (!ForeignNode.hasBegun(context)) {
      steps.add(keep());
    }
    if (node.runsForeignPacemaker()) {
      steps.add(unmanage());
    }
    changes.forEach(step -> steps.add(step.mark(PlanSymbol.CHANGE).needs(KEPT, UNMANAGED)));
    return steps.stream().map(step -> step.provides(DONE).build()).toList();
  }

  private boolean isActive(Layer layer) {
    return context.activeOn(layer).contains(node.name());
  }

  private Step.Builder keep() {
    Step.Builder step =
        Step.node("hand-over", "keep", node.name())
            .says(
                "Keep the former configuration in " + ForeignNode.KEPT, "cairn release restores it")
            .guard(NO_SBD)
            .runs(new KeptConfiguration(context, node).keep())
            .provides(KEPT);
    node.primitives().stream()
        .flatMap(primitive -> PgsqlAgent.of(primitive).stream())
        .forEach(agent -> step.guard(agent.isStartedByUnit()));
    for (Layer layer : context.cluster().bottomUpOn(node.name())) {
      if (layer instanceof Service service && service.unit().startsWith("lxc@")) {
        step.guard(knowsContainer(service));
      } else if (layer instanceof VolumeGroup && isReplicated(layer)) {
        step.guard(NO_VOLUME_LIST).guard(hasNoSystemId(layer.name()));
      }
    }
    return step;
  }

  private boolean isReplicated(Layer layer) {
    return context.cluster().mobility(layer).resource().isPresent();
  }

  /**
   * A secondary does not see the group, which is no error with {@code --select}. Without {@code
   * --foreign}, vgs(8) omits a group that has another host's system ID.
   */
  static Guard hasNoSystemId(LayerName group) {
    return Guard.that(
        group + " has no system ID, which would keep it from failing over (lvmsystemid(7))",
        """
        id=$(LVM_SUPPRESS_FD_WARNINGS=1 vgs --foreign --noheadings --options systemid --select vg_name=%s)
        ! echo "$id" | grep '[^ ]'"""
            .formatted(group));
  }

  /** The configuration is either on each node, or on replicated storage. */
  private Guard knowsContainer(Service service) {
    String config = service.unit().replaceFirst("lxc@(.*)\\.service", "/var/lib/lxc/$1/config");
    String replicated =
        context.cluster().bottomUpOn(node.name()).stream()
            .filter(this::isReplicated)
            .flatMap(layer -> layer instanceof FileSystem it ? Stream.of(it.mount()) : Stream.of())
            .map(mount -> Shell.quote(mount) + "/* | ")
            .collect(Collectors.joining());
    return Guard.that(
        "this node has " + config,
        "case $(readlink -m %1$s) in %2$s'') ;; *) ls %1$s ;; esac"
            .formatted(Shell.quote(config), replicated));
  }

  private Step.Builder unmanage() {
    return Step.node("hand-over", "unmanage", node.name())
        .says(
            "Put the former Pacemaker cluster into maintenance mode",
            "its resources keep running; there is no automatic failover until the plan ends")
        .mark(PlanSymbol.CHANGE)
        .runs(
            Command.exec("crm_attribute", "--name", "maintenance-mode", "--update", "true"),
            Command.script(FencePeer.AWAIT_IDLE))
        .needs(KEPT)
        .provides(UNMANAGED);
  }

  /** Without a fence-peer handler, that policy would suspend I/O for good (drbd_nl.c). */
  private Step.Builder endFencing(Drbd resource) {
    return Step.layer(resource.name(), "end-fencing", node.name())
        .says("Turn off DRBD's fencing policy", "manual failover has no fence-peer handler")
        .runs(
            Command.script(
                "drbdsetup disk-options \"$(drbdadm sh-minor %s)\" --fencing=dont-care"
                    .formatted(resource.name())));
  }

  private Optional<Step.Builder> retireFstabLine(FileSystem layer) {
    return node.server().fstab().stream()
        .filter(entry -> entry.directory().replaceFirst("/+$", "").equals(layer.mount()))
        .findFirst()
        .map(
            _ ->
                Step.layer(layer.name(), "retire-fstab", node.name())
                    .says(
                        "Comment out " + layer.mount() + " in /etc/fstab",
                        "a mount unit replaces that line")
                    .runs(
                        Command.script(
                            Script.resource(Preparation.class, "retire-fstab.sh")
                                .withoutFinalNewline()
                                .with("mountPoint", layer.mount().replace(" ", "\\040"))
                                .with("prefix", KeptConfiguration.RETIRED)
                                .text())));
  }

  private Step.Builder label(AdoptedFileSystem adopted) {
    return adopted.labelStep(
        node.name(), Command.script(KeptConfiguration.mountPoint(adopted.layer(), "+i")));
  }

  /** The resource that may have started the service without systemd. */
  private Optional<CibPrimitive> agent(Service service) {
    return node.primitives().stream()
        .filter(primitive -> node.runsForeignPacemaker() && primitive.standard().equals("ocf"))
        .filter(primitive -> primitive.resource().isDescribedBy(service))
        .findFirst();
  }

  // an umbrella unit such as postgresql.service may be active without its members
  private Step.Builder restart(Service service, CibPrimitive agent) {
    return restart(service, "the agent " + agent.type() + " started it without systemd")
        .runs(
            Command.script(
                Script.resource(Preparation.class, "restart.sh")
                    .withoutFinalNewline()
                    .with("unit", service.unit())
                    .with("resource", agent.id())
                    .withShell(
                        "isRunning",
                        PgsqlAgent.of(agent)
                            .map(PgsqlAgent::isOnline)
                            .orElse("systemctl is-active -- " + Shell.quote(service.unit())))
                    .with("marker", ForeignNode.KEPT + "/restarted-" + service.name())
                    .text()));
  }

  /** The service's container, if lxc-start(1) started it without its unit. */
  private Optional<GuestDisk> container(Service service) {
    return node.server().guestDisks().stream()
        .filter(disk -> disk.state() == GuestDisk.State.RUNNING && disk.isDescribedBy(service))
        .findFirst();
  }

  private Step.Builder restart(Service service, GuestDisk container) {
    return restart(service, "the container was started without systemd")
        .runs(
            Command.exec("lxc-stop", "--name", container.guest()),
            Command.exec("systemctl", "start", "--", service.unit()));
  }

  private Step.Builder restart(Service service, String why) {
    Step.Builder step =
        Step.layer(service.name(), "restart", node.name())
            .says("Restart " + service.name() + " once, as " + service.unit(), why)
            .effect(Effect.DISRUPTIVE);
    data(service)
        .forEach(
            it -> step.guard(Guard.isMounted(it.mount(), context.deviceBelow(it, node.name()))));
    return step;
  }

  /**
   * False after a reboot during the hand-over: the service then starts as usual, after its data.
   */
  private boolean hasItsData(Service service) {
    return data(service).allMatch(it -> node.facts().mounts().at(it.mount()).isPresent());
  }

  private Stream<FileSystem> data(Service service) {
    return context.cluster().mobility(service).resource().stream()
        .flatMap(resource -> context.cluster().movingWith(resource).stream())
        .flatMap(layer -> layer instanceof FileSystem it ? Stream.of(it) : Stream.of());
  }
}
