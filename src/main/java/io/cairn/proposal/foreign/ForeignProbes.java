package io.cairn.proposal.foreign;

import io.cairn.contract.Context;
import io.cairn.contract.Engine;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.step.Step;
import io.cairn.engine.drbd.state.DrbdFacts;
import io.cairn.engine.lvm.LvmEngine;
import io.cairn.engine.network.NicAddress;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Script;
import java.util.ArrayList;
import java.util.List;

/** The probes of {@code cairn adopt}. They only read, and no password leaves the server. */
public final class ForeignProbes implements Engine {
  static final String DRBD = "adopt:drbd";
  static final String DRBD_DRIFT = "adopt:drbd-drift";
  static final String CIB = "adopt:cib";
  static final String STATUS = "adopt:status";
  static final String HEARTBEAT = "adopt:heartbeat";
  static final String ARRAYS = "adopt:arrays";
  static final String UNITS = "adopt:units";
  static final String GUESTS = "adopt:guests";
  static final String FSTAB = "adopt:fstab";
  static final String COROSYNC = "adopt:corosync";
  static final String DEVICES_FILE = "adopt:lvm-devices";

  /** The exit status of a probe whose program or file is not installed. */
  static final int ABSENT = 3;

  // drbdadm resolves the includes, and prints one statement per line
  private static final String DUMP =
      """
      command -v drbdadm > /dev/null || exit 3
      dump=$(drbdadm dump all 2>&1) || case $dump in
        *'no resources defined'*) exit 3 ;;
        *) printf '%s\\n' "$dump" | grep -v shared-secret >&2; exit 1 ;;
      esac
      printf '%s\\n' "$dump" | sed '/^ *shared-secret/d'""";

  // The commands that would bring a running resource in line with its files; their arguments may
  // contain the secret.
  private static final String DRIFT =
      """
      [ -e /proc/drbd ] || exit 3
      for level in '' --stacked; do
        for name in $(drbdadm ${level:+"$level"} sh-resources 2> /dev/null); do
          drbdadm ${level:+"$level"} --dry-run adjust "$name" 2> /dev/null | awk -v name="$name" '{ print name, $2 }'
        done
      done""";

  // With their aliases, such as mysql.service for mariadb.service. Not by list-unit-files, which
  // keeps systemd busy for seconds.
  private static final String ENABLED =
      """
      set --
      for link in /etc/systemd/system/*.target.wants/*.service; do
        [ ! -e "$link" ] || set -- "$@" "${link##*/}"
      done
      [ $# != 0 ] || exit 0
      names=$(systemctl show --property=Names --value -- "$@") || exit 1
      printf '%s\\n' "$names" | tr ' ' '\\n' | sed '/^$/d'""";

  // an agent may put anything into its exit reason
  private static final String MONITOR =
      """
      systemctl --quiet is-active pacemaker.service || exit 3
      status=$(timeout 20 crm_mon --one-shot --inactive --failcounts --output-as=xml) || exit 1
      printf '%s\\n' "$status" | sed -E 's/ (exitreason|exit-reason|description)="[^"]*"//g; /<attribute /d'""";

  // corosync.conf(5) allows the key itself in totem.key
  private static final String COROSYNC_CONF =
      """
      [ -e /etc/corosync/corosync.conf ] || exit 3
      sed -E '/^[[:space:]]*(#|key[[:space:]]*:)/d' /etc/corosync/corosync.conf""";

  // the options of a network file system may contain a password
  private static final String BLOCK_MOUNTS =
      "[ -e /etc/fstab ] || exit 3; sed -En '\\#^[[:space:]]*(/dev/|UUID=|LABEL=)#p' /etc/fstab";

  private static final String ARRAY_STATES =
      """
      for file in /sys/block/md*/md/degraded; do
        [ ! -e "$file" ] || echo "/dev/$(echo "$file" | cut -d / -f 4) $(cat "$file")"
      done""";

  @Override
  public String name() {
    return "adopt";
  }

  @Override
  public List<Probe> probes(Cluster cluster, NodeName node) {
    List<Probe> probes = new ArrayList<>(LvmEngine.reports());
    probes.addAll(NicAddress.PROBES);
    probes.addAll(
        List.of(
            DrbdFacts.PROC,
            new Probe(DRBD, DUMP),
            new Probe(DRBD_DRIFT, DRIFT),
            new Probe(CIB, resource("cib-probe.sh")),
            new Probe(STATUS, MONITOR),
            new Probe(HEARTBEAT, resource("heartbeat-probe.sh")),
            new Probe(ARRAYS, ARRAY_STATES),
            new Probe(UNITS, ENABLED),
            new Probe(GUESTS, resource("guests-probe.sh")),
            new Probe(FSTAB, BLOCK_MOUNTS),
            new Probe(COROSYNC, COROSYNC_CONF),
            new Probe(DEVICES_FILE, "[ -e /etc/lvm/devices/system.devices ] || exit 3")));
    return probes;
  }

  /** The probes that a hand-over needs beside those of the engines. */
  public static List<Probe> configuration() {
    return List.of(
        new Probe(DRBD, DUMP),
        new Probe(CIB, resource("cib-probe.sh")),
        new Probe(HEARTBEAT, resource("heartbeat-probe.sh")),
        new Probe(GUESTS, resource("guests-probe.sh")),
        new Probe(FSTAB, BLOCK_MOUNTS),
        new Probe(COROSYNC, COROSYNC_CONF));
  }

  private static String resource(String name) {
    return Script.resource(ForeignProbes.class, name).text().stripTrailing();
  }

  @Override
  public List<Step> plan(Context context) {
    return List.of();
  }
}
