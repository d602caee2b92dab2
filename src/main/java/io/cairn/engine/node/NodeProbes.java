package io.cairn.engine.node;

import io.cairn.contract.Engines;
import io.cairn.contract.ExportMarker;
import io.cairn.contract.LayerScripts;
import io.cairn.contract.NotifyMarker;
import io.cairn.contract.ReleaseMarker;
import io.cairn.contract.Smart;
import io.cairn.contract.TunnelMarker;
import io.cairn.contract.UpsMarker;
import io.cairn.contract.fact.Distribution;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.fact.SharedQuery;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SequencedSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The probes that run on every node. */
final class NodeProbes {
  static final String MODULES = "node:modules";
  static final String CANDIDATES = NotifyMarker.PROBE;
  static final String TIME = "node:time";
  static final String SERVICES = "node:services";
  static final String HOSTS = "/etc/hosts";

  private static final String APT_NOT_ASKED = "apt not asked";
  private static final String APT_POLICY =
      """
      find /var/lib/apt/lists -maxdepth 1 -name '*_Packages*' 2> /dev/null | grep -q . || { echo 'no lists'; exit 0; }
      apt-cache policy $missing""";

  /** How much a survey asks. */
  enum Scope {
    FULL,
    /** Without SMART and apt, which can take seconds. */
    SHORT
  }

  private NodeProbes() {}

  static List<Probe> of(Cluster cluster, NodeName node, NodeNeeds needs, Scope scope) {
    List<Probe> probes = new ArrayList<>();
    probes.add(new Probe(MODULES, modules(needs.modules(cluster, node))));
    Function<Distribution, SequencedSet<String>> packages =
        distribution -> needs.packages(cluster, node, distribution);
    probes.add(
        new Probe(
            CANDIDATES,
            String.join(
                "\n",
                Needrestart.PROBE,
                NotifyMarker.SCRIPT,
                UpsMarker.SCRIPT,
                TunnelMarker.SCRIPT,
                ReleaseMarker.SCRIPT,
                LayerScripts.TIMER.probe(),
                LayerScripts.REHEARSAL.probe(),
                ExportMarker.SCRIPT,
                OmittedLayerHealth.probe(node, cluster, new Engines(needs.engines())),
                scope == Scope.FULL ? Smart.SCRIPT : "",
                missingPackages(packages),
                scope == Scope.FULL ? APT_POLICY : "echo " + APT_NOT_ASKED)));
    probes.add(new Probe(TIME, TIME_SCRIPT, TimeFacts.UNITS));
    boolean hasLxc =
        Distribution.ALL.stream().map(packages).anyMatch(names -> names.contains("lxc"));
    if (carriesDrbd(cluster, node) || hasLxc) {
      List<StartNeeds> starts = StartNeeds.on(node, cluster);
      probes.add(
          new Probe(
                  SERVICES,
                  "unit drbd.service; echo \"$enabled\""
                      + (hasLxc ? "\n" + LXC_WAITS : "")
                      + StartNeeds.probe(starts),
                  Stream.concat(
                          Stream.of("drbd.service"), starts.stream().map(StartNeeds::primaryUnit))
                      .toList())
              .sharing(starts.stream().map(StartNeeds::properties).toList()));
    }
    probes.add(Probe.file(HOSTS));
    probes.add(Probe.file(ChronyConfig.PATH));
    AdmissionScript.on(node, cluster).ifPresent(script -> probes.add(script.file().probe()));
    return List.copyOf(probes);
  }

  static boolean carriesDrbd(Cluster cluster, NodeName node) {
    return cluster.bottomUpOn(node).stream().anyMatch(Drbd.class::isInstance);
  }

  /** The output of {@link #SERVICES} if {@code lxc.service} waits needlessly at boot. */
  static final String WAITS = "lxc waits";

  // it waits 30 s for the bridge of a masked lxc-net.service (lxc: lxc-containers,
  // wait_for_bridge); the last assignment counts
  private static final String LXC_WAITS =
      """
      if [ "$(readlink /etc/systemd/system/lxc-net.service)" = /dev/null ] &&
        awk -F = '/^[[:space:]]*USE_LXC_BRIDGE=/ { last = $2 } END { exit (last !~ /^"?true/) }' /etc/default/lxc-net 2> /dev/null
      then echo '%s'; fi"""
          .formatted(WAITS);

  // modinfo(8) reports a missing module and continues. It reads each module file completely, so
  // modules that are already in the kernel are skipped. Without the running kernel's directory no
  // module can be loaded
  private static String modules(SequencedSet<String> wanted) {
    return """
        command -v modinfo > /dev/null || exit 127
        kernel=$(uname -r)
        [ -d "/lib/modules/$kernel" ] || echo 'kernel gone'
        set --
        for module in %s; do [ -d "/sys/module/$module" ] || set -- "$@" "$module"; done
        [ $# = 0 ] || modinfo "$@" 2>&1 | grep -E '^(filename|name|version):|not found'
        %s
        # how an administrator forbids one for good (modprobe.d(5), install); asked only where there is
        # such a line at all, for modprobe tells all that it knows
        grep -rqsE '^[[:space:]]*install[[:space:]]' /etc/modprobe.d /run/modprobe.d \\
          /usr/local/lib/modprobe.d /usr/lib/modprobe.d /lib/modprobe.d || exit 0
        modprobe --showconfig 2> /dev/null | grep -E '^install (%s) .*/(false|true)( |$)'
        exit 0"""
        .formatted(String.join(" ", wanted), CloudKernel.PROBE, String.join("|", wanted));
  }

  // apt is queried only for missing packages: it takes a second to read its lists
  private static String missingPackages(Function<Distribution, SequencedSet<String>> packages) {
    // an unsupported system counts as the first distribution, as in Distribution.orDebian
    String cases =
        Distribution.ALL.reversed().stream()
            .map(
                each ->
                    "%s) wanted='%s %s' ;;\n"
                        .formatted(
                            each.equals(Distribution.ALL.getFirst())
                                ? "*"
                                : Shell.quote(each.name().toLowerCase(Locale.ROOT)),
                            NodeNeeds.CHRONY,
                            String.join(" ", packages.apply(each))))
            .collect(Collectors.joining());
    return """
        [ ! -r /etc/os-release ] || . /etc/os-release
        case "${ID:-} ${VERSION_ID:-}" in
        %sesac
        installed=' '
        %smissing=
        for package in $wanted; do
          case $installed in *" $package=installed "*) ;; *) missing="$missing $package" ;; esac
        done
        [ -n "$missing" ] || exit 0
        stat -c 'initrd %%s' /boot/initrd.img-* 2> /dev/null"""
        .formatted(
            cases,
            SharedQuery.PACKAGES.forEachLineOr(
                "set -- $line; case \" $wanted \" in *\" $1 \"*) installed=\"$installed$1=${3-} \" ;; esac\n"
                    + UnfinishedPackages.PROBE,
                "installed=\" $(dpkg-query -W -f '${Package}=${db:Status-Status} ' $wanted 2> /dev/null)\""));
  }

  // timesyncd creates that file once it has set the clock since boot (systemd-timesyncd.service(8))
  private static final String TIME_SCRIPT =
      """
      for service in %s; do
        unit "$service"; printf 'Id=%%s\\nActiveState=%%s\\n' "$service" "$active"
      done
      [ ! -e /run/systemd/timesync/synchronized ] || echo 'timesyncd synchronised'
      while read -r key value rest; do
        [ "$key" != btime ] || { echo "btime $value"; break; }
      done < /proc/stat
      command -v chronyc > /dev/null || exit 0
      ! grep -q -s -i --exclude=cairn.conf '^[[:space:]]*allow' /etc/chrony/chrony.conf /etc/chrony/conf.d/*.conf || echo 'serves others'
      chronyc -n -c -m tracking sources 2> /dev/null
      exit 0"""
          .formatted(String.join(" ", TimeFacts.UNITS));

  /** Whether the output of {@link #CANDIDATES} leaves open which packages apt could install. */
  static boolean lacksPolicy(String candidates) {
    return hasNoLists(candidates) || candidates.lines().anyMatch(APT_NOT_ASKED::equals);
  }

  /** Whether the output of {@link #CANDIDATES} says that apt has no package lists. */
  static boolean hasNoLists(String candidates) {
    return candidates.lines().anyMatch("no lists"::equals);
  }
}
