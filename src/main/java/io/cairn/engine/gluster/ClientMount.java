package io.cairn.engine.gluster;

import io.cairn.contract.Activity;
import io.cairn.contract.Context;
import io.cairn.contract.Health;
import io.cairn.contract.LayerState;
import io.cairn.contract.fact.Mounts;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.UnitCommands;
import io.cairn.contract.systemd.Units;
import io.cairn.graph.Cluster;
import io.cairn.graph.GlusterMount;
import io.cairn.graph.GlusterVolume;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Reply;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The client mount of a volume. */
record ClientMount(GlusterMount layer, Context context) {
  private static final String TYPE = "fuse.glusterfs";

  static List<Probe> probes(GlusterMount layer) {
    String unit = unit(layer);
    String connections =
        Script.resource(ClientMount.class, "connections.sh").with("mount", layer.mount()).text();
    return List.of(
        Probe.file(Units.path(unit)),
        new Probe(
            name(layer),
            "unit %s; printf '%%s %%s\\n' \"${active:-unknown}\" \"${enabled:-disabled}\"\n%s\n! is_dead || echo dead\n%s"
                .formatted(unit, deadClient(layer), connections),
            List.of(unit)));
  }

  /**
   * The shell function {@code is_dead}: the FUSE client has ended and left its mount behind. A live
   * client without its bricks gives the same error, and may block, so the process is looked for
   * first; the mount point is one of its arguments (mount.glusterfs).
   */
  private static String deadClient(GlusterMount layer) {
    return """
        is_dead() {
          for process in /proc/[0-9]*; do
            { read -r name < "$process/comm"; } 2> /dev/null && [ "$name" = glusterfs ] || continue
            ! grep -q -s -z -x -F -- %1$s "$process/cmdline" || return 1
          done
          case $(LC_ALL=C timeout 5 stat --file-system -- %1$s 2>&1) in *'is not connected'* | *'connection abort'*) ;; *) return 1 ;; esac
        }"""
        .formatted(Shell.quote(layer.mount()));
  }

  private boolean isDead(NodeFacts facts) {
    return reply(facts).contains("dead");
  }

  private List<String> reply(NodeFacts facts) {
    return facts.reply(name(layer)).stream().flatMap(reply -> reply.out().lines()).toList();
  }

  private static String name(GlusterMount layer) {
    return "gluster:mount:" + layer.name();
  }

  private static String unit(GlusterMount layer) {
    return Units.own("gluster", layer.name());
  }

  private GlusterVolume volume() {
    return volume(layer, context.cluster());
  }

  /** The volume that the layer mounts. */
  static GlusterVolume volume(Layer layer, Cluster cluster) {
    return cluster.lowerLayers(layer).stream()
        .filter(GlusterVolume.class::isInstance)
        .map(GlusterVolume.class::cast)
        .findFirst()
        .orElseThrow();
  }

  private List<NodeName> nodes() {
    return context.cluster().nodesOf(layer);
  }

  // systemd tries a mount unit only once, and the volume may come up later than its client
  private ManagedFile file() {
    Bricks bricks = new Bricks(volume(), context.cluster());
    List<String> servers = bricks.nodes().stream().map(bricks::host).toList();
    String others = servers.stream().skip(1).collect(Collectors.joining(":"));
    List<String> options = new ArrayList<>(layer.options());
    if (!others.isEmpty()) {
      options.add("backup-volfile-servers=" + others);
    }
    return ManagedFile.whole(
        Units.path(unit(layer)),
        Script.of(
                """
                [Unit]
                Description=GlusterFS volume @volume@ at @mount@ (Cairn)
                Wants=network-online.target
                After=network-online.target glusterd.service

                [Service]
                Type=oneshot
                RemainAfterExit=yes
                ExecStart=/bin/sh -c 'until mountpoint -q @mount@ || mount -t glusterfs @options@@server@:/@volume@ @mount@; do sleep 5; done'
                ExecStop=/bin/umount @mount@
                TimeoutStartSec=infinity

                [Install]
                WantedBy=multi-user.target
                """)
            .withShell("volume", volume().volume())
            .withShell("mount", layer.mount())
            .withShell("options", options.isEmpty() ? "" : "-o " + String.join(",", options) + " ")
            .withShell("server", servers.getFirst())
            .text());
  }

  private static Optional<Mounts.Mount> mounted(GlusterMount layer, NodeFacts facts) {
    return facts.mounts().at(layer.mount()).filter(mount -> mount.type().equals(TYPE));
  }

  List<Step> steps() {
    List<Step> steps = new ArrayList<>();
    for (NodeName node : nodes()) {
      context.facts(node).ifPresent(facts -> steps.addAll(on(node, facts)));
    }
    return steps;
  }

  private List<Step> on(NodeName node, NodeFacts facts) {
    List<Step> steps = new ArrayList<>();
    boolean isEnabled =
        facts
            .reply(name(layer))
            .map(Reply::out)
            .filter(out -> out.contains(" enabled"))
            .isPresent();
    if (!file().isIn(facts) || !isEnabled) {
      steps.add(
          Step.layer(layer.name(), "prepare", node)
              .says("Prepare the mount of " + layer.mount(), "its unit is not as declared")
              .guard(
                  Guard.that(
                      layer.mount() + " is an empty directory, or does not exist",
                      "mountpoint --quiet -- %1$s || [ -z \"$(ls -A -- %1$s 2> /dev/null)\" ]"
                          .formatted(Shell.quote(layer.mount()))))
              .runs(
                  Command.exec("mkdir", "--parents", "--", layer.mount()),
                  // prevents writes to the mount point while the volume is not mounted (chattr(1))
                  Command.script(
                      "mountpoint --quiet -- %1$s || chattr +i -- %1$s"
                          .formatted(Shell.quote(layer.mount()))),
                  Command.put(file()),
                  UnitCommands.enable(unit(layer)),
                  UnitCommands.renew(unit(layer)))
              .needs(NodeCondition.PACKAGES.on(node))
              .provides(Condition.ready(layer.name(), node))
              .build());
    }
    if (mounted(layer, facts).isEmpty()) {
      steps.add(start(node));
    } else if (isDead(facts)) {
      steps.add(remount(node));
    }
    return steps;
  }

  Step start(NodeName node) {
    return mounting(
        node,
        Step.layer(layer.name(), "mount", node)
            .says("Mount the volume at " + layer.mount(), "the volume is not mounted"));
  }

  /**
   * Lazily, because services still hold files of the dead mount. Restarting the unit restarts them
   * too (systemd.unit(5), Requires=), so that they open their files again.
   */
  private Step remount(NodeName node) {
    return mounting(
        node,
        Step.layer(layer.name(), "mount", node)
            .says(
                "Mount the volume again at "
                    + layer.mount()
                    + ", and restart the services that use it",
                "its GlusterFS client has died")
            .mark(PlanSymbol.CHANGE)
            .effect(Effect.DISRUPTIVE)
            .runs(
                Command.script(
                    "%s\n! is_dead || umount --lazy -- %s"
                        .formatted(deadClient(layer), Shell.quote(layer.mount())))));
  }

  private Step mounting(NodeName node, Step.Builder step) {
    step.runs(
            Command.script(
                """
                    timeout 90 systemctl restart -- %1$s || {
                      journalctl --unit=%1$s --no-pager --lines=10 --output=cat >&2
                      exit 1
                    }"""
                    .formatted(unit(layer))))
        .check(
            Guard.that(
                "the volume is mounted at " + layer.mount(),
                "findmnt --types %s --mountpoint %s".formatted(TYPE, Shell.quote(layer.mount()))))
        .needs(NodeCondition.HOSTS.on(node), NodeCondition.NETWORK.on(node))
        .needs(Condition.ready(layer.name(), node))
        .provides(Condition.active(layer.name(), node));
    context
        .cluster()
        .nodesOf(volume())
        .forEach(each -> step.needs(Condition.active(volume().name(), each)));
    if (volume().isEncrypted()) {
      step.needs(TlsKey.at(node));
    }
    return step.build();
  }

  List<Step> forget() {
    return nodes().stream()
        .filter(node -> context.facts(node).isPresent())
        .map(
            node -> {
              Step.Builder step =
                  Step.layer(layer.name(), "forget", node)
                      .says(
                          "Unmount " + layer.mount() + ", and remove its unit",
                          "it is to be destroyed")
                      .mark(PlanSymbol.DESTROY)
                      .effect(Effect.DISRUPTIVE)
                      .runs(
                          Command.script(
                              """
                              systemctl disable --quiet --now -- %1$s 2> /dev/null || true
                              ! mountpoint --quiet -- %3$s || umount -- %3$s
                              rm --force -- %2$s
                              systemctl daemon-reload
                              [ ! -d %3$s ] || { chattr -i -- %3$s; rmdir -- %3$s; }"""
                                  .formatted(
                                      unit(layer),
                                      Units.path(unit(layer)),
                                      Shell.quote(layer.mount()))))
                      .provides(
                          Condition.stopped(layer.name(), node),
                          Condition.gone(layer.name(), node));
              context
                  .cluster()
                  .above(layer)
                  .forEach(above -> step.needs(Condition.stopped(above.name(), node)));
              return step.build();
            })
        .toList();
  }

  List<LayerState> states() {
    return nodes().stream().map(this::state).toList();
  }

  private LayerState state(NodeName node) {
    Optional<NodeFacts> facts = context.facts(node);
    if (facts.isEmpty()) {
      return state(node, Health.UNKNOWN, Activity.UNKNOWN, "the node does not answer");
    }
    if (mounted(layer, facts.get()).isPresent() && isDead(facts.get())) {
      return state(
          node,
          Health.FAILED,
          Activity.idle("disconnected"),
          "the client of " + layer.mount() + " has died");
    }
    return mounted(layer, facts.get()).isPresent()
        ? mountedState(node, reply(facts.get()))
        : state(node, Health.FAILED, Activity.idle("not mounted"), layer.mount());
  }

  private LayerState mountedState(NodeName node, List<String> reply) {
    Activity mounted = Activity.inUse("mounted");
    if (reply.contains("blocked")) {
      return state(node, Health.FAILED, mounted, layer.mount() + " does not answer");
    }
    if (reply.contains("unreadable")) {
      return state(node, Health.FAILED, mounted, layer.mount() + " cannot be read");
    }
    long lost = reply.stream().filter("connected = 0"::equals).count();
    if (lost == 0) {
      return state(node, Health.OK, mounted, layer.mount());
    }
    String detail = layer.mount() + " is not connected to " + lost + " of its bricks";
    return reply.contains("up = 0") || volume().replica() == 1
        ? state(node, Health.FAILED, mounted, detail + ", so files are unavailable")
        : state(node, Health.DEGRADED, mounted, detail);
  }

  private LayerState state(NodeName node, Health health, Activity activity, String detail) {
    return new LayerState(
        layer.name(), node, health, activity, detail, Optional.empty(), List.of());
  }
}
