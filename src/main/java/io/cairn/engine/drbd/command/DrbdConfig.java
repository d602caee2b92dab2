package io.cairn.engine.drbd.command;

import io.cairn.contract.step.ManagedFile;
import io.cairn.engine.drbd.state.DrbdPaths;
import io.cairn.engine.drbd.state.MinorPortAllocation;
import io.cairn.engine.drbd.state.ResourceFile;
import io.cairn.engine.drbd.state.ResyncRate;
import io.cairn.graph.Drbd;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.policy.Failover;
import io.cairn.graph.storage.DrbdOptions;
import io.cairn.graph.storage.DrbdSetting;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The configuration files that DRBD reads (drbd.conf-8.4(5), drbd.conf-9.0(5)). */
public final class DrbdConfig {
  private DrbdConfig() {}

  /** The DRBD version whose syntax a file uses. */
  public enum Grammar {
    V8,
    V9
  }

  /** One host's part of a resource. */
  public record Peer(
      NodeName node, IpAddress address, DevicePath disk, Optional<DevicePath> metadata) {
    /** A host with internal metadata. */
    public Peer(NodeName node, IpAddress address, DevicePath disk) {
      this(node, address, disk, Optional.empty());
    }
  }

  /** The blocks that a resync requests from its source. */
  public enum Resync {
    /** All blocks marked out of sync. */
    WHOLE,
    /**
     * Only blocks whose checksums differ. An unwritten thin volume reads as zeros, so it is not
     * filled with the source's zeros (decision 0020).
     */
    COMPARED
  }

  /**
   * The content of a resource file.
   *
   * @param resync always checksum-based over a WAN link
   * @param peers in the order of the cluster file
   * @param handlers the resource's own handlers section; empty if it has none
   * @param failover if automatic, I/O is suspended until the peer cannot take over with an older
   *     replica
   */
  public record Resource(
      LayerName name,
      MinorPortAllocation.Slot slot,
      Drbd declared,
      ResyncRate rate,
      Resync resync,
      List<Peer> peers,
      Optional<String> handlers,
      Failover failover) {
    public Resource {
      peers = List.copyOf(peers);
    }
  }

  /**
   * The settings common to all resources of the node. The handlers only log: DRBD runs them with
   * the resource's name in the environment, and they must return quickly. There is no handler for
   * disk errors. DRBD would wait for it before it detaches the disk (drbd_state.c, {@code
   * after_state_ch}), and might have to load it from that disk; the kernel logs the error anyway.
   */
  public static ManagedFile global() {
    return ManagedFile.whole(
            DrbdPaths.GLOBAL,
            """
            global {
              usage-count no;
              udev-always-use-vnr;
            }
            common {
              handlers {
                split-brain "%1$scrit split brain of $DRBD_RESOURCE";
                out-of-sync "%1$serr blocks of $DRBD_RESOURCE differ between the nodes";
                pri-on-incon-degr "%1$scrit $DRBD_RESOURCE is primary without good data";
              }
            }
            """
                .formatted("/usr/bin/logger --tag cairn-drbd --priority daemon."))
        .checkedBy("drbdadm", "--config-file", ManagedFile.CANDIDATE, "sh-nop");
  }

  /** The resource's own file; the secret is filled in on the node. */
  public static ManagedFile resource(Resource resource, Grammar grammar) {
    // dump also checks that the node has the address, which a floating IP need not satisfy
    String verb = resource.declared().pair().isPresent() ? "sh-nop" : "dump";
    return ManagedFile.whole(DrbdPaths.resource(resource.name()), text(resource, grammar))
        .withMode("0600")
        .checkedBy("drbdadm", "--config-file", ManagedFile.CANDIDATE, verb);
  }

  /**
   * The file of a resource without a peer. The parser demands an address; this one only reserves
   * the port, since nothing listens (drbdadm_parser.c, {@code parse_host_section}).
   */
  public static ManagedFile single(
      LayerName name, MinorPortAllocation.Slot slot, NodeName node, DevicePath disk) {
    Peer only = new Peer(node, IpAddress.parse("127.0.0.1").orElseThrow(), disk);
    return ManagedFile.whole(
            DrbdPaths.resource(name),
            "resource %s {\n  disk {\n    on-io-error detach;\n  }\n%s}\n"
                .formatted(name, host(only, slot, -1)))
        .withMode("0600")
        .checkedBy("drbdadm", "--config-file", ManagedFile.CANDIDATE, "dump");
  }

  private static String text(Resource resource, Grammar grammar) {
    StringBuilder text = new StringBuilder();
    text.append("resource ").append(resource.name()).append(" {\n");
    text.append(tuned(net(resource), DrbdSetting.Section.NET, resource));
    text.append(tuned(disk(resource), DrbdSetting.Section.DISK, resource));
    if (grammar == Grammar.V8) {
      // the script reads the state in /proc/drbd, where the 9 module shows none
      resource.handlers().ifPresent(text::append);
    }
    if (grammar == Grammar.V9) {
      // only Cairn promotes a resource, as with the 8.4 module
      text.append("  options {\n    auto-promote no;\n  }\n");
    }
    int id = 0;
    for (Peer peer : resource.peers()) {
      text.append(host(peer, resource.slot(), grammar == Grammar.V9 ? id++ : -1));
    }
    if (isMesh(resource)) {
      text.append(mesh(resource));
    }
    return text.append("}\n").toString();
  }

  /** The section with the declared settings at its end, in place of the defaults. */
  private static String tuned(String defaults, DrbdSetting.Section section, Resource resource) {
    String settings =
        resource.declared().options().settings().entrySet().stream()
            .filter(each -> each.getKey().section() == section)
            .map(
                each ->
                    "    %s %s;\n"
                        .formatted(each.getKey().word(), each.getKey().text(each.getValue())))
            .collect(Collectors.joining());
    return withoutTuned(defaults, resource).replace("  }\n", settings + "  }\n");
  }

  /** drbdadm refuses a repeated setting, and one in a connection would override the resource's. */
  private static String withoutTuned(String defaults, Resource resource) {
    String rest = defaults;
    for (DrbdSetting setting : resource.declared().options().settings().keySet()) {
      rest = rest.replaceAll("(?m)^ +" + setting.word() + " .*\n", "");
    }
    return rest;
  }

  /** Three or more nodes form a full mesh, which needs DRBD 9. */
  private static boolean isMesh(Resource resource) {
    return resource.peers().size() > 2;
  }

  // one section for each pair, because connection-mesh gives all pairs the same settings
  private static String mesh(Resource resource) {
    StringBuilder text = new StringBuilder();
    for (int one = 0; one < resource.peers().size(); one++) {
      for (int other = one + 1; other < resource.peers().size(); other++) {
        text.append(
            connection(
                resource, resource.peers().get(one).node(), resource.peers().get(other).node()));
      }
    }
    return text.toString();
  }

  private static String connection(Resource resource, NodeName one, NodeName other) {
    return """
      connection {
        host %s;
        host %s;
        net {
          protocol %s;
    %s    }
      }
    """
        .formatted(
            one,
            other,
            resource.declared().options().protocol().between(one, other),
            withoutTuned(line(resource, one, other), resource).indent(2));
  }

  // DRBD needs timeout (in 0.1 s) < 10 x ping-int and < 10 x connect-int, and ping-timeout below
  // ping-int. The default ping-timeout of 0.5 s is short for a loaded node. after-sb-*: data is
  // never discarded without an operator's decision. verify-alg only has to detect accidental
  // corruption.
  private static String net(Resource resource) {
    NodeName one = resource.peers().getFirst().node();
    NodeName other = resource.peers().getLast().node();
    DrbdOptions options = resource.declared().options();
    boolean isMesh = isMesh(resource);
    return """
      net {
    %s%s    cram-hmac-alg sha256;
        shared-secret "%s";
        verify-alg sha1;
    %s    after-sb-0pri disconnect;
        after-sb-1pri disconnect;
        after-sb-2pri disconnect;
        max-buffers %d;
        max-epoch-size 8000;
      }
    """
        .formatted(
            isMesh ? "" : "    protocol %s;\n".formatted(options.protocol().between(one, other)),
            resource.declared().isShared() ? "    allow-two-primaries yes;\n" : "",
            ManagedFile.secretIn(DrbdPaths.secret(resource.name())),
            isMesh ? "" : line(resource, one, other),
            resource.rate().buffers());
  }

  private static String line(Resource resource, NodeName one, NodeName other) {
    DrbdOptions options = resource.declared().options();
    DrbdOptions.Link link = options.link().between(one, other);
    boolean isCompared = link == DrbdOptions.Link.WAN || resource.resync() == Resync.COMPARED;
    return waiting(
            link, resource.failover() == Failover.AUTOMATIC && !resource.declared().isShared())
        + (isCompared ? "    csums-alg sha1;\n" : "")
        + buffer(link, options.congestion().between(one, other));
  }

  /**
   * The largest send buffer lets protocol A continue while the link is congested. If the peer may
   * fall behind, it does so when nine tenths of that buffer, or of the activity log (1,237
   * extents), are in flight (User's Guide 8.4, "Configuring congestion policies and suspended
   * replication").
   */
  private static String buffer(DrbdOptions.Link link, DrbdOptions.Congestion congestion) {
    return switch (congestion) {
      case BLOCK -> link == DrbdOptions.Link.WAN ? "    sndbuf-size 10M;\n" : "";
      case PULL_AHEAD ->
          """
              sndbuf-size 10M;
              on-congestion pull-ahead;
              congestion-fill 9M;
              congestion-extents 1100;
          """;
    };
  }

  /**
   * The timeouts for the peer, in units of 0.1 s and 1 s. On a WAN link a few seconds of silence
   * are not a failure. Writes wait for a dead peer for ping-int plus ping-timeout; 7 s is the least
   * ping-int beside that timeout.
   */
  private static String waiting(DrbdOptions.Link link, boolean isUrgent) {
    return switch (link) {
      case LAN ->
          """
              timeout 60;
              connect-int 10;
              ping-int %d;
              ping-timeout 20;
          """
              .formatted(isUrgent ? 7 : 10);
      case WAN ->
          """
              timeout 100;
              connect-int 20;
              ping-int 20;
              ping-timeout 50;
          """;
    };
  }

  // with c-plan-ahead DRBD adjusts the rate dynamically, up to c-max-rate
  private static String disk(Resource resource) {
    ResyncRate rate = resource.rate();
    String fencing =
        resource.failover() == Failover.AUTOMATIC ? "    fencing resource-and-stonith;\n" : "";
    return """
      disk {
        on-io-error detach;
    %3$s    resync-rate %4$s;
        c-plan-ahead 20;
        c-fill-target 1M;
        c-max-rate %1$s;
        c-min-rate %2$dK;
      }
    """
        .formatted(rate.text(), rate.reserved(), fencing, rate.initialText());
  }

  /** Quotes a path: array names contain a colon, which ends a word in drbd.conf. */
  private static String word(DevicePath path) {
    return path.text().matches("[A-Za-z0-9/._-]+") ? path.text() : "\"" + path + "\"";
  }

  private static String host(Peer peer, MinorPortAllocation.Slot slot, int nodeId) {
    String address =
        peer.address().isIpv4() ? "ipv4 " + peer.address() : "ipv6 [" + peer.address() + "]";
    return "  on %s {\n".formatted(peer.node())
        + (nodeId < 0 ? "" : "    node-id %d;\n".formatted(nodeId))
        + "    device %s minor %d;\n".formatted(slot.device(), slot.minor())
        + "    disk %s;\n".formatted(word(peer.disk()))
        + "    meta-disk %s;\n".formatted(peer.metadata().map(DrbdConfig::word).orElse("internal"))
        + "    address %s:%d;\n  }\n".formatted(address, slot.port());
  }

  /**
   * Whether the file has only what the package installs: comments, empty sections, the usage count
   * and the naming of udev links.
   */
  public static boolean isPristine(ResourceFile global) {
    String rest =
        global.effective().replaceAll("usage-count\\s+\\w+\\s*;|udev-always-use-vnr\\s*;", "");
    String before;
    do {
      before = rest;
      rest = rest.replaceAll("\\w+\\s*\\{\\s*\\}", "");
    } while (!rest.equals(before));
    return rest.isBlank();
  }
}
