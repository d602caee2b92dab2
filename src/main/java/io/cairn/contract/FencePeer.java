package io.cairn.contract;

import io.cairn.contract.step.Condition;
import io.cairn.contract.step.NodeCondition;
import io.cairn.graph.name.NodeName;

/**
 * DRBD's fence-peer handler, which tells Pacemaker that a replica is outdated before the primary
 * writes data that the replica lacks.
 */
public final class FencePeer {
  /**
   * The handler; its arguments are the resource and its nodes (drbd.conf-8.4(5), {@code
   * fence-peer}).
   */
  public static final String SCRIPT = "/usr/local/lib/cairn/fence-peer.sh";

  /** The time limit of a fencing through a cloud's API, with the wait for the preferred node. */
  public static final int CLOUD_SECONDS = 270;

  /**
   * A marker that exists while Pacemaker is in charge; nothing else starts a resource at boot then.
   */
  public static final String DECIDES = "/var/lib/cairn/pacemaker/decides";

  /**
   * Shell to run before SBD is stopped on a node whose services keep running, since no watchdog
   * would reset that node. Pacemaker also refuses to start if SBD does not match the option
   * (lib/common/watchdog.c). The next CIB update sets the option again.
   */
  public static final String DISTRUST_WATCHDOGS =
      "! systemctl --quiet is-active pacemaker.service || crm_attribute --name stonith-watchdog-timeout --delete > /dev/null";

  /**
   * Shell that waits until the DC has no transition in progress. {@code crm_resource --wait} would
   * also wait for actions that are due but cannot run, as the start of a failing fence device.
   */
  public static final String AWAIT_IDLE =
      """
      idle=0 waited=0
      while [ $idle -lt 2 ]; do
        dc=$(crmadmin --dc_lookup --quiet 2> /dev/null) || dc=
        if [ -n "$dc" ] && crmadmin --status "$dc" 2>&1 | grep -q S_IDLE; then idle=$((idle + 1)); else idle=0; fi
        [ $waited -lt 300 ] || { echo 'Pacemaker does not become idle' >&2; exit 1; }
        waited=$((waited + 1)); sleep 1
      done""";

  /**
   * Shell that stops Pacemaker on a node and leaves its resources running. It first enables
   * maintenance mode for the whole cluster (like Cairn's pacemaker.sh, which disables it when
   * Pacemaker is in charge again).
   */
  public static final String HAND_BACK =
      """
      if systemctl --quiet is-active pacemaker.service; then
        crm_attribute --name maintenance-mode --query 2> /dev/null | grep -q value=true ||
          crm_attribute --type crm_config --set-name cairn-options --attr-id cairn-held --name maintenance-mode --update true
      %s
      fi
      %s
      systemctl disable --quiet --now pacemaker.service corosync.service
      rm -f -- %s"""
          .formatted(AWAIT_IDLE.indent(2).stripTrailing(), DISTRUST_WATCHDOGS, DECIDES);

  private FencePeer() {}

  /**
   * Whether the handler is installed. DRBD is configured with it only then: a missing handler would
   * block all writes.
   */
  public static Condition isThere(NodeName node) {
    return NodeCondition.FENCE_PEER_HANDLER.on(node);
  }

  /**
   * Whether that installed handler keeps the target of a live migration from banning the source.
   */
  public static boolean knowsMigrations(String installed) {
    return installed.contains("/run/cairn/migration/");
  }
}
