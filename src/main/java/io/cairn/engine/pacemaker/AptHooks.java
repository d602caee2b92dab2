package io.cairn.engine.pacemaker;

import io.cairn.contract.step.ManagedFile;

/** The settings that keep package upgrades from interrupting the cluster. */
final class AptHooks {
  /**
   * Debian's postinst of corosync restarts the cluster stack, and the preinst of pacemaker stops
   * it. The hook reads the paths of the packages, and its failure ends apt before dpkg runs
   * (apt.conf(5), Pre-Install-Pkgs). The blacklist's patterns match the beginning of a name
   * (unattended-upgrade, is_pkgname_in_blacklist).
   */
  static final ManagedFile RESTARTS =
      ManagedFile.whole(
          "/etc/apt/apt.conf.d/50cairn-pacemaker",
          """
          # An upgrade of these packages restarts the cluster stack, and so moves the resources.
          Unattended-Upgrade::Package-Blacklist { "corosync"; "pacemaker"; "sbd$"; "dlm-controld$"; };
          DPkg::Pre-Install-Pkgs { "[ $(grep -c -E '/(corosync|pacemaker)[_.][^/]*$') = 0 ] || \
          ! systemctl --quiet is-active pacemaker.service || \
          ! grep -q -s ro:Primary/ /proc/drbd || \
          crm_standby --query --quiet | grep -q -x -e on -e true || \
          { echo 'cairn: this would stop the resources on this node. Use cairn upgrade, or cairn maintain first.' >&2; exit 1; }"; };
          """);

  /**
   * Debian's preinst of corosync-qdevice stops the daemon, and its postinst does not start it under
   * systemd. The hook leaves it stopped while confirm.sh has suspended the witness's vote.
   */
  static final ManagedFile QDEVICE =
      ManagedFile.whole(
          "/etc/apt/apt.conf.d/50cairn-qdevice",
          """
          # An upgrade of corosync-qdevice leaves the daemon stopped.
          DPkg::Post-Invoke { "[ ! -L /etc/systemd/system/corosync.service.wants/corosync-qdevice.service ] || \
          ! systemctl --quiet is-active corosync.service || \
          systemctl --quiet is-active cairn-restore-witness.service || \
          systemctl start --no-block corosync-qdevice.service || \
          true"; };
          """);

  private AptHooks() {}
}
