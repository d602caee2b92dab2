package io.cairn.engine.pacemaker;

import io.cairn.contract.Context;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.Units;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Reply;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The witness: corosync-qnetd on it, and for each node a certificate by which its corosync-qdevice
 * logs in there (corosync-qdevice-net-certutil(8)). No private key leaves its node.
 */
record Qdevice(Context context, Members members, NodeName witness) {
  static final String UNIT = "corosync-qdevice.service";
  static final int PORT = 5403;

  static final Command ENABLE =
      Command.exec("systemctl", "add-wants", "--quiet", "--root=/", "--", "corosync.service", UNIT);
  static final Command DISABLE = Command.exec("systemctl", "disable", "--quiet", "--", UNIT);

  /**
   * With watchdogs, no node may lose quorum even for a moment. A node that asks the witness before
   * it has met its peer can take the vote from that peer (qnetd-algo-ffsplit.c).
   */
  static final ManagedFile DROP_IN =
      ManagedFile.whole(
          Units.path(UNIT) + ".d/cairn.conf",
          """
          # The last node must keep its quorum until Pacemaker has stopped.
          [Unit]
          Before=pacemaker.service

          # Join the peer, if it is there, before competing with it for the witness's vote.
          [Service]
          ExecStartPre=-/usr/bin/timeout 15 /bin/sh -c 'until corosync-quorumtool -s | grep -q "^Nodes: *2"; do sleep 1; done'
          """);

  private static final String RAISE_PRIORITY =
      "pidof corosync-qdevice | xargs -r -n 1 chrt --rr --pid 99";

  /**
   * Corosync has the highest real-time priority, and spins if a client asks it anything while a new
   * membership waits for the vote (libqb: lib/ipcs.c, qb_ipcs_dispatch_connection_request). On one
   * CPU, all ordinary processes then share 5 % of the time (sched(7)), and the vote comes too late.
   * CPUSchedulingPolicy= would fail the unit if the kernel refused it (systemd.exec(5), exit code
   * 214).
   */
  static final ManagedFile PRIORITY =
      ManagedFile.whole(
          Units.path(UNIT) + ".d/cairn-priority.conf",
          """
          # Take turns with Corosync, which can occupy a whole CPU while it waits for the witness's vote.
          [Service]
          ExecStartPost=-/bin/sh -c '%s'
          """
              .formatted(RAISE_PRIORITY));

  static final String SERVER = "corosync-qnetd.service";
  static final String SERVER_DROP_INS = Units.path(SERVER) + ".d";

  /** The markers of {@link WitnessBlock}. */
  static final String UNAPPLIED = "/run/cairn/unapplied";

  private static final String SERVER_DB = "/etc/corosync/qnetd/nssdb";
  private static final String CA = SERVER_DB + "/qnetd-cacert.crt";
  private static final String CLIENT_DB = "/etc/corosync/qdevice/net/nssdb";

  static final Probe PROBE =
      new Probe(
          "pacemaker:witness",
          """
          unit %1$s; echo "$active $enabled"
          [ ! -s %2$s ] || sha256sum < %2$s | cut -c 1-12
          [ ! -d %3$s ] || systemctl show --property=DropInPaths %1$s
          [ ! -d %4$s ] || echo Unapplied= %4$s/*"""
              .formatted(SERVER, CA, SERVER_DROP_INS, UNAPPLIED),
          List.of(SERVER));

  /** The node has a certificate that the witness accepts. */
  static Condition certified(NodeName node) {
    return NodeCondition.WITNESS_CERTIFICATE.on(node);
  }

  /** The witness runs. */
  static Condition serves(NodeName witness) {
    return NodeCondition.COROSYNC_QNETD_UP.on(witness);
  }

  /** The steps for the witness and the nodes' certificates, if it is reachable, and priorities. */
  List<Step> steps() {
    List<Step> steps = new ArrayList<>();
    if (context.facts(witness).isPresent()
        && (ca().isEmpty() || !said().getFirst().equals("active enabled"))) {
      steps.add(serve());
    }
    members.nodes().stream()
        .filter(this::needsCertificate)
        .forEach(node -> steps.addAll(certify(node)));
    members.nodes().stream().filter(this::isOutranked).map(Qdevice::raise).forEach(steps::add);
    return steps;
  }

  boolean needsCertificate(NodeName node) {
    Optional<String> trusted =
        context.facts(node).map(PacemakerFacts::of).flatMap(PacemakerFacts::witnessCa);
    return context.facts(witness).isPresent() && (trusted.isEmpty() || !trusted.equals(ca()));
  }

  private boolean isOutranked(NodeName node) {
    return context
        .facts(node)
        .map(PacemakerFacts::of)
        .filter(PacemakerFacts::outranksQdevice)
        .isPresent();
  }

  /** For a daemon that has started without {@link #PRIORITY}. */
  private static Step raise(NodeName node) {
    return Step.node("witness", "priority", node)
        .says(
            "Give corosync-qdevice real-time priority",
            "on a busy node, Corosync can delay the witness's vote until the node is reset")
        .runs(Command.script(RAISE_PRIORITY))
        .build();
  }

  private List<String> said() {
    return context
        .facts(witness)
        .flatMap(facts -> facts.reply(PROBE.name()))
        .map(Reply::out)
        .stream()
        .flatMap(String::lines)
        .toList();
  }

  private Optional<String> ca() {
    return said().stream().skip(1).filter(line -> !line.contains("=")).findFirst();
  }

  private Step serve() {
    return Step.node("witness", "serve", witness)
        .says(
            "Run corosync-qnetd as the witness",
            "corosync-qnetd does not run, or does not start at boot")
        .runs(
            // Debian's package creates the CA during installation
            Command.script("[ -s %s ] || corosync-qnetd-certutil -i".formatted(CA)),
            Command.exec("systemctl", "enable", "--quiet", "--now", "--", SERVER))
        .needs(NodeCondition.PACKAGES.on(witness), NodeCondition.NETWORK.on(witness))
        .provides(serves(witness))
        .build();
  }

  private List<Step> certify(NodeName node) {
    String cluster = Shell.quote(context.cluster().name().text());
    String signed = "/var/lib/cairn/witness/" + node + ".crt";
    Condition requested = NodeCondition.CERTIFICATE_REQUESTED.on(node);
    Condition issued = NodeCondition.CERTIFICATE_ISSUED.on(node);
    String why = node + " has no certificate of this witness";
    return List.of(
        Step.node("witness", "request", node)
            .says("Generate a key and a certificate request for the witness", why)
            .carries(
                witness,
                Command.exec("base64", CA),
                Command.script(
                    """
                    rm -rf %1$s
                    ca=$(mktemp)
                    base64 --decode > "$ca"
                    corosync-qdevice-net-certutil -i -c "$ca"
                    mv "$ca" %1$s/cairn-ca.new
                    corosync-qdevice-net-certutil -r -n %2$s"""
                        .formatted(CLIENT_DB, cluster)))
            .needs(serves(witness), NodeCondition.PACKAGES.on(node))
            .provides(requested)
            .build(),
        Step.node("witness", "sign-" + node, witness)
            .says("Sign the certificate of " + node, why)
            .carries(
                node,
                Command.exec("base64", CLIENT_DB + "/qdevice-net-node.crq"),
                Command.script(
                    """
                    mkdir -p /var/lib/cairn/witness
                    base64 --decode > %1$s.request
                    corosync-qnetd-certutil -s -c %1$s.request -n %2$s
                    mv %3$s/cluster-%2$s.crt %1$s"""
                        .formatted(signed, cluster, SERVER_DB)))
            .needs(requested, NodeCondition.TIME.on(witness))
            .provides(issued)
            .build(),
        // corosync-qdevice-net-certutil -M runs this certutil, and then exports the private key for
        // other nodes, which is slow (import_signed_cert)
        Step.node("witness", "import", node)
            .says("Import the signed certificate", why)
            .carries(
                witness,
                Command.exec("base64", signed),
                Command.script(
                    """
                    base64 --decode > %1$s/cairn.crt
                    certutil -d %1$s -A -t u,u,u -n 'Cluster Cert' -i %1$s/cairn.crt
                    sync --file-system %1$s
                    mv %1$s/cairn-ca.new %1$s/cairn-ca
                    sync %1$s
                    systemctl try-restart %2$s || true"""
                        .formatted(CLIENT_DB, UNIT)))
            .needs(issued)
            .provides(certified(node))
            .build());
  }
}
