package io.cairn.failover;

import io.cairn.shell.Reply;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The tools that Cairn's scripts call, on the model. To a script its node is always db1, and the
 * peer db2. An unknown call fails the test.
 */
final class NodeTools implements ScriptRuns.Environment {
  private static final Reply OK = new Reply(0, "", "");
  private static final Reply FAILED = new Reply(1, "", "");
  private static final Pattern ALL_FILES = Pattern.compile("");

  /** The installed scripts. Each sees only the files that it uses, which saves most runs. */
  enum Script {
    UP("drbd.sh", "up r0", "holder|drbd"),
    PRIMARY("drbd.sh", "primary r0", "holder|drbd"),
    BOOT("drbd.sh", "boot r0", "holder|drbd"),
    FENCE_PEER("fence-peer.sh", "r0 db1 db2", "current|behind|witness"),
    STACK_START("stack", "start", "current|behind|holder|witness|retry|start-failed|survey"),
    STACK_MONITOR("stack", "monitor", "holder|retr|start"),
    STACK_STOP("stack", "stop", "holder|retry"),
    AGENT_START("node", "start", "pacemaker/(?!re|start)|holder|drbd"),
    AGENT_MONITOR("node", "monitor", "pacemaker/(?!re|start)|holder|drbd"),
    AGENT_STOP("node", "stop", "pacemaker/(?!re|start)"),
    LIFT_BANS("node", "lift-bans", "behind");

    private final String text;
    private final Pattern files;

    Script(String name, String arguments, String files) {
      this.text = "set -- " + arguments + "\n. ./" + ScriptSandbox.LIBRARY + name;
      this.files = Pattern.compile(files);
    }
  }

  private final ModelWorld world;
  private final ModelNode node;
  private Pattern visible = ALL_FILES;
  private boolean isNodeAgent;
  private boolean isDrbdScript;
  private boolean isStart;
  private int seconds = 1_800_000_000;

  NodeTools(ModelWorld world, ModelNode node) {
    this.world = world;
    this.node = node;
  }

  int run(Script script) {
    visible = script.files;
    isStart = script == Script.STACK_START;
    isNodeAgent = script.text.endsWith("/node");
    isDrbdScript = script.text.endsWith("/drbd.sh");
    return run(script.text);
  }

  int run(String script) {
    return world.model.scripts.run(script, this);
  }

  @Override
  public ScriptRuns.Input input(Reply reply) {
    return new ScriptRuns.Input(
        reply,
        node.files.only(visible),
        node.replica.procDrbd(),
        node.isSingle,
        isNodeAgent && (node.savedCib.bans(node) || node.savedCib.bans(world.peer(node))),
        !isDrbdScript && world.model.design.hasWatchdogs(),
        world.model.design.hasLayer()
            ? Optional.of(Design.NODES.get(node.index))
            : Optional.empty());
  }

  @Override
  public void store(NodeFiles before, NodeFiles after) {
    if (!before.equals(after)) {
      node.files =
          node.files.replacing(before, node.isRootFull ? after.truncatedSince(before) : after);
    }
  }

  @Override
  public Optional<Reply> call(String call) {
    // the ends of the loops in fence-peer.sh and drbd.sh, whose next round is like a new run
    if (call.equals("sleep 0.5") || call.equals("sleep 3")) {
      return Optional.empty();
    }
    if (call.startsWith("layer ")) {
      return Optional.of(
          status(call.endsWith("works") ? world.layer(node).works(isStart) : node.isLayerStopped));
    }
    if (call.startsWith("setsid ") && call.contains("/failback.sh r0 ")) {
      return Optional.of(does(world.layer(node)::survey));
    }
    if (call.startsWith("bash -c : < /dev/tcp/")) {
      return Optional.of(
          status(world.peer(node).replica.isUp && !world.isSplit && !world.isReplicationCut));
    }
    if (call.startsWith("drbd")) {
      return Optional.of(drbd(call));
    }
    if (call.startsWith("systemctl") || call.startsWith("date") || call.startsWith("sleep")) {
      return Optional.of(system(call));
    }
    if (!node.runsPacemaker()) {
      return Optional.of(new Reply(102, "", ""));
    }
    return Optional.of(
        call.startsWith("corosync") || call.startsWith("ss ") ? corosync(call) : pacemaker(call));
  }

  private Reply corosync(String call) {
    return switch (call) {
      case "corosync-quorumtool -s" -> says(world.witness().quorumStatus(node));
      case "corosync-quorumtool -e 1" -> does(world.stack(node)::expectOneVote);
      case "corosync-cmapctl -s quorum.device.votes u32 0" ->
          does(() -> node.hasSuspendedWitness = true);
      case "corosync-qdevice-tool -s" -> says("State: Connected");
      case "ss -Htnep state established dport = :5403" ->
          world.witness().isConnected(node)
              ? says("users:((\"corosync-qdevic\",pid=9,fd=8)) ino:7 sk:1")
              : OK;
      default -> throw unknown(call);
    };
  }

  private Reply drbd(String call) {
    DrbdKernel drbd = world.drbd(node);
    ModelReplica replica = node.replica;
    return switch (call) {
      case "drbdadm sh-dev r0" -> says("/dev/drbd0");
      case "drbdadm sh-ll-dev r0" -> says("/dev/vdc");
      case "drbdadm role r0" -> says(replica.state.role() + "/" + replica.state.peer());
      case "drbdadm get-gi r0/0" -> replica.isBroken ? FAILED : says(replica.generationIds());
      case "drbdsetup events2 --now r0" ->
          replica.isUp ? says("exists device name:r0 volume:0 minor:0 ") : FAILED;
      case "drbdadm adjust r0" -> node.isSingle ? FAILED : does(drbd::adjust);
      case "drbdadm new-resource r0" -> OK;
      case "drbdadm new-minor r0/0" -> does(() -> replica.isUp = true);
      case "drbdadm attach r0" -> does(drbd::attach);
      case "drbdadm connect r0" -> does(drbd::listen);
      case "drbdadm disconnect --force r0" -> does(drbd::forceDisconnect);
      case "drbdadm resume-io r0" -> does(drbd::resume);
      case "drbdadm outdate r0" -> status(drbd.outdate());
      case "drbdadm primary r0" -> status(drbd.promote(false));
      case "drbdadm primary --force r0" -> status(drbd.promote(true));
      default -> throw unknown(call);
    };
  }

  private Reply system(String call) {
    return switch (call) {
      case "date -u +%Y-%m-%dT%H:%M:%SZ" -> says("now");
      case "date +%s" -> {
        seconds += 40;
        yield says(Integer.toString(seconds));
      }
      case "sleep 1",
          "systemctl is-system-running",
          "systemctl start --no-block -- db.service cairn-r0.target",
          "systemctl stop -- cairn-boot-r0.service db.service",
          "systemctl reset-failed -- cairn-primary-r0.service",
          "systemctl stop -- cairn-boot-r0.service" ->
          OK;
      case "systemctl is-active -- cairn-primary-r0.service",
          "systemctl --quiet is-active -- cairn-primary-r0.service" ->
          status(node.replica.state.primary());
      case "systemctl start -- cairn-primary-r0.service",
          "systemctl start cairn-primary-r0.service" ->
          status(world.tools(node).run(Script.PRIMARY) == 0);
      case "systemctl start -- cairn-r0.target", "systemctl start --no-block cairn-r0.target" ->
          does(() -> node.runsStack = true);
      case "systemctl stop -- cairn-r0.target cairn-primary-r0.service",
          "systemctl stop cairn-primary-r0.service",
          "systemctl stop cairn-boot-r0.service cairn-r0.target cairn-primary-r0.service" ->
          does(world.drbd(node)::demote);
      case "systemctl stop corosync-qdevice.service" ->
          does(() -> world.witness().closeConnection(node));
      // ClusterStack.join does that unit's work
      case "systemctl --quiet is-active cairn-restore-witness.service" -> OK;
      case "systemctl start corosync.service pacemaker.service" ->
          node.daemons == ModelNode.Daemons.STOPPED ? does(world.stack(node)::start) : OK;
      default -> throw unknown(call);
    };
  }

  private Reply pacemaker(String call) {
    ModelNode peer = world.peer(node);
    boolean seesPeer = node.view == ModelNode.PeerView.MEMBER;
    return switch (call) {
      case "crm_mon --one-shot --output-as=xml" -> says(SurveyReplies.crmMon(world, node, node));
      case "crm_node --quorum" -> says(world.stack(node).isQuorate() ? "1" : "0");
      case "crm_node --partition" -> says(seesPeer ? "db1 db2" : "db1");
      case "cibadmin --query --scope nodes" -> says("<nodes/>");
      // the members of a ring have the same CIB
      case "cibadmin --query --scope nodes --node db2 --timeout 4" ->
          world.hasRing ? says("<nodes/>") : FAILED;
      case "stonith_admin --confirm db2" -> does(() -> node.view = ModelNode.PeerView.OFFLINE);
      case "cibadmin --query --xpath /cib --no-children" -> says("<cib admin_epoch=\"0\"/>");
      case "cibadmin --modify --xml-text <cib admin_epoch=\"100000040\"/>" ->
          does(world.stack(node)::raiseEpochToClock);
      case "crm_attribute --node db1 --name cairn-behind-r0 --query --quiet --default no",
          "crm_attribute --node db1 --name cairn-behind-r0 --lifetime forever --query --quiet --default no" ->
          says(node.cib.bans(node) ? "yes" : "no");
      case "crm_attribute --node db2 --name cairn-behind-r0 --query --quiet --default no" ->
          says(node.cib.bans(peer) ? "yes" : "no");
      case "crm_attribute --node db2 --name cairn-behind-r0 --update yes --lifetime forever" ->
          update(node.cib.withBan(peer, true));
      case "crm_attribute --node db2 --name cairn-behind-r0 --delete" ->
          update(node.cib.withBan(peer, false));
      case "crm_attribute --node db1 --name cairn-behind-r0 --lifetime forever --delete" ->
          update(node.cib.withBan(node, false));
      case "crm_attribute --node db1 --name standby --lifetime forever --delete" ->
          update(node.cib.withStandby(node, false));
      case "attrd_updater --query --node db2 --name cairn-trouble-r0" -> attribute(seesPeer, "0");
      case "attrd_updater --name cairn-trouble-r0 --update 0",
          "attrd_updater --name cairn-trouble-r0 --update 1" ->
          OK;
      case "attrd_updater --name cairn-avoid-r0 --update yes",
          "attrd_updater --name cairn-avoid-r0 --update no" ->
          does(() -> node.isAvoided = call.endsWith("yes"));
      // only status reads this record
      case "crm_attribute --node db2 --name cairn-overruled-r0 --update yes --lifetime forever",
          "crm_attribute --node db2 --name cairn-overruled-r0 --delete" ->
          OK;
      default -> aboutLayer(call, peer, seesPeer);
    };
  }

  private Reply aboutLayer(String call, ModelNode peer, boolean seesPeer) {
    return switch (call) {
      case "attrd_updater --private --name cairn-failed-r0 --update  ended:db.service " ->
          does(() -> node.reportsFailure = true);
      case "attrd_updater --query --node db2 --name cairn-failed-r0" ->
          attribute(seesPeer && peer.reportsFailure, " ended:db.service ");
      case "attrd_updater --query --node db2 --name cairn-replica-r0" ->
          attribute(seesPeer, peer.verdict.name().toLowerCase(Locale.ROOT));
      case "attrd_updater --query --node db2 --name cairn-failback-r0" ->
          attribute(seesPeer, peer.files.failback());
      case "crm_failcount --query --quiet --resource cairn-r0 --node db2" ->
          says(peer.hasFailedStart ? "3" : "0");
      case "crm_standby --query --quiet --node db2" ->
          says(node.cib.hasInStandby(peer) ? "on" : "off");
      case "cibadmin --query --scope constraints" -> OK;
      default ->
          call.startsWith("attrd_updater --name cairn-failback-r0 --update ") ? OK : publish(call);
    };
  }

  private static Reply attribute(boolean isSet, String value) {
    return isSet ? says("host=\"db2\" value=\"" + value + "\"") : FAILED;
  }

  private Reply publish(String call) {
    String prefix = "attrd_updater --name cairn-replica-r0 --update ";
    if (!call.startsWith(prefix)) {
      throw unknown(call);
    }
    node.verdict =
        ModelNode.Verdict.valueOf(call.substring(prefix.length()).toUpperCase(Locale.ROOT));
    return OK;
  }

  private Reply update(ModelCib changed) {
    world.stack(node).update(changed);
    return OK;
  }

  private static Reply does(Runnable effect) {
    effect.run();
    return OK;
  }

  private static Reply says(String text) {
    return new Reply(0, text + "\n", "");
  }

  private static Reply status(boolean succeeded) {
    return succeeded ? OK : FAILED;
  }

  private static AssertionError unknown(String call) {
    return new AssertionError("the model does not know this call: " + call);
  }
}
