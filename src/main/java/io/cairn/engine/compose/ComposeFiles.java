package io.cairn.engine.compose;

import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.StepWarning;
import io.cairn.contract.systemd.Units;
import io.cairn.contract.timeout.TimeLimits;
import io.cairn.graph.Cluster;
import io.cairn.graph.ComposeApp;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Layer;
import io.cairn.graph.Readiness;
import io.cairn.graph.net.IpAddress;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/** The unit and the script of one application, which are the same on all its nodes. */
record ComposeFiles(ComposeApp layer, Cluster cluster) {
  /** Debian 13's names; Docker needs AppArmor's parser wherever the kernel has AppArmor. */
  static final List<String> PACKAGES =
      List.of(
          "docker.io",
          "docker-cli",
          "docker-compose",
          "passt",
          "jq",
          "apparmor",
          "ca-certificates");

  // A control group with children cannot have processes (systemd.resource-control(5),
  // DelegateSubgroup=).
  private static final List<String> ISOLATION =
      List.of(
          "PrivateNetwork=yes",
          "PrivateMounts=yes",
          "Delegate=yes",
          "DelegateSubgroup=daemon",
          "KillMode=mixed",
          "TasksMax=infinity",
          "LimitNOFILE=524288",
          "RuntimeDirectoryMode=0700");

  FileSystem storage() {
    return cluster.lowerLayers(layer).stream()
        .filter(FileSystem.class::isInstance)
        .map(FileSystem.class::cast)
        .findFirst()
        .orElseThrow();
  }

  /** The directory with the images, volumes and files. */
  String root() {
    return storage().mount() + "/compose-" + layer.name();
  }

  String command() {
    return "cairn-compose-" + layer.name();
  }

  /** Shell that calls a function of the script. */
  String call(String... arguments) {
    return path() + " " + Shell.join(List.of(arguments));
  }

  private String path() {
    return "/usr/local/sbin/" + command();
  }

  List<ManagedFile> all() {
    return List.of(script(), unit());
  }

  Duration tolerance() {
    return layer.ready().map(Readiness::timeout).orElse(Readiness.DEFAULT_TIMEOUT);
  }

  /** Shell that names the containers that the last stop had to kill. */
  String warnOfKills() {
    return "[ ! -s %1$s ] || { %2$s; rm %1$s; }"
        .formatted(
            "/run/cairn/compose/" + layer.name() + "_killed",
            StepWarning.shell(
                "Docker killed $(cat /run/cairn/compose/%1$s_killed) of %1$s after its stop_grace_period. If it needs longer, set stop-timeout; if it ignores SIGTERM, 'init: true'."
                    .formatted(layer.name())));
  }

  ManagedFile script() {
    String queries = Shell.resource(ComposeFiles.class, "queries.jq");
    String text =
        part("compose.sh")
            .with("name", layer.name())
            .with("unit", layer.unit())
            .with("mount", storage().mount())
            .with("root", root())
            .with("address", cluster.floatingIp(layer).map(IpAddress::toString).orElse(""))
            .with("patience", TimeLimits.of(layer).firstAnswer())
            .with("recovery", Math.max(TimeLimits.RECOVERY, TimeLimits.of(layer).firstAnswer()))
            .with("stopTimeout", layer.timeouts().stop().orElse(Duration.ZERO).toSeconds())
            .withShell("warnOfKills", warnOfKills())
            .withShell("isolation", Shell.join(ISOLATION))
            .withShell("above", units(cluster.upFrom(layer)))
            .withShell("daemon", part("daemon.sh").text())
            .withShell("copy", part("copy.sh").text())
            .withShell("versions", part("versions.sh").with("queries", queries).text())
            .text();
    return new ManagedFile(
        path(),
        "0755",
        new ManagedFile.Content.Whole("#!/bin/bash\n" + ManagedFile.HEADER + text),
        List.of("bash", "-n", ManagedFile.CANDIDATE));
  }

  private static Script part(String name) {
    return Script.resource(ComposeFiles.class, name);
  }

  private String units(Collection<Layer> layers) {
    return layers.stream()
        .filter(other -> !other.equals(layer))
        .flatMap(other -> Units.active(other, cluster).stream())
        .distinct()
        .collect(Collectors.joining(" "));
  }

  private ManagedFile unit() {
    return ManagedFile.whole(
        Units.path(layer.unit()),
        """
        [Unit]
        Description=Compose application %1$s
        Requires=%2$s
        After=%2$s network-online.target
        Wants=network-online.target
        %3$sAssertPathIsMountPoint=%4$s

        [Service]
        Type=exec
        ExecStart=%5$s serve
        ExecStartPost=%5$s start_containers
        TimeoutStartSec=%6$d
        TimeoutStopSec=%9$d
        RuntimeDirectory=cairn/compose/%1$s
        %7$s
        %8$s"""
            .formatted(
                layer.name(),
                units(cluster.lowerLayers(layer)),
                Units.partOf(layer, cluster),
                storage().mount(),
                path(),
                TimeLimits.of(layer).start(),
                String.join("\n", ISOLATION),
                Units.install(layer, cluster),
                TimeLimits.of(layer).stop()));
  }
}
