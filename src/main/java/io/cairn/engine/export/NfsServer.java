package io.cairn.engine.export;

import io.cairn.contract.Context;
import io.cairn.contract.Requirements;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.step.ManagedFile;
import io.cairn.graph.Export;
import io.cairn.graph.Share;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.net.Subnet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The kernel's NFS server, run by the distribution's units. */
record NfsServer(ExportServer server) implements Protocol {
  private static final String SETTINGS = "/etc/nfs.conf.d/cairn.conf";
  static final String EXPORTS = "/etc/exports.d/cairn.exports";
  private static final String BY_EXPORTFS = " (exported now)";

  // Linux clients renew at two thirds of the lease, give up a silent connection after one lease,
  // and pause at most half a lease between attempts (fs/nfs/nfs4renewd.c, nfs4_set_lease_period).
  // So a client finds the new server within the grace period. That period ends early once all
  // recorded clients have reclaimed their state (fs/nfsd/nfs4state.c, inc_reclaim_complete).
  // With manage-gids, Debian's default, users whom the nodes do not know lose their groups.
  private ManagedFile settings() {
    boolean hasVersion3 = NfsVersion3.isOf(server.first());
    return ManagedFile.whole(
        SETTINGS,
        """
          [nfsd]
          vers3=%s
          lease-time=20
          grace-time=45

          [mountd]
          manage-gids=n
          %s"""
            .formatted(hasVersion3 ? "y" : "n", hasVersion3 ? NfsVersion3.SETTINGS : ""));
  }

  @Override
  public Requirements requirements() {
    return new Requirements(List.of("nfs-kernel-server", "nftables"), List.of("nfsd"));
  }

  @Override
  public List<ManagedFile> configuration() {
    return List.of(
        settings(),
        ManagedFile.whole(
            EXPORTS, server.exports().stream().map(this::line).collect(Collectors.joining())));
  }

  /** With a fixed fsid, file handles do not depend on a device number (exports(5)). */
  private String line(Export export) {
    List<String> options =
        new ArrayList<>(
            List.of("rw", "sync", "no_subtree_check", "fsid=" + server.identity(export)));
    options.addAll(share(export).options());
    return share(export).clients().stream()
        .flatMap(NfsServer::networks)
        .map(client -> " " + client + "(" + String.join(",", options) + ")")
        .collect(Collectors.joining("", path(export), "\n"));
  }

  /**
   * With the prefix length 0, mountd admits nobody (nfs-utils 2.8.3, support/export/client.c,
   * init_netmask4).
   */
  private static Stream<String> networks(Subnet client) {
    if (client.prefix() > 0) {
      return Stream.of(client.toString());
    }
    return client.address().isIpv4()
        ? Stream.of("0.0.0.0/1", "128.0.0.0/1")
        : Stream.of("::/1", "8000::/1");
  }

  @Override
  public List<ManagedFile> units() {
    return Stream.concat(
            commonUnits().stream(),
            Stream.of(NfsVersion3.statd(server)).filter(_ -> NfsVersion3.isOf(server.first())))
        .toList();
  }

  // The package's unit exports before it starts the threads, and stops them before it unexports.
  private List<ManagedFile> commonUnits() {
    ExportFiles files = new ExportFiles(server);
    return List.of(
        ExportFiles.dropIn(
            server.unit(),
            """
            [Unit]
            %sRequires=nfsdcld.service

            [Service]
            ExecStartPre=
            ExecStartPre=%s
            ExecStartPre=/usr/sbin/exportfs -r
            ExecStart=
            ExecStart=%s
            %sExecStop=/usr/sbin/rpc.nfsd 0
            """
                .formatted(
                    files.dependencies(),
                    server.run("start"),
                    server.run("serve cairn-" + server.cluster().name()),
                    files.hooks())),
        ExportFiles.dropIn(
            "nfsdcld.service",
            """
            [Unit]
            %sPartOf=%s

            [Service]
            Type=exec
            ExecStart=
            ExecStart=%s
            ExecStartPost=%s
            """
                .formatted(
                    files.dependencies(),
                    server.unit(),
                    server.run("track_clients"),
                    server.run("await_tracker"))));
  }

  @Override
  public boolean needsRestart(NodeFacts facts) {
    return facts
        .file(SETTINGS)
        .found()
        .filter(text -> text.contains("vers3=y") != NfsVersion3.isOf(server.first()))
        .isPresent();
  }

  @Override
  public List<String> helpers() {
    return List.of("nfsdcld.service");
  }

  @Override
  public List<String> arguments(Export export, NodeName node, Context context) {
    return ExportFiles.directory(server.mount(export), share(export).directory());
  }

  @Override
  public String location(Export export) {
    IpAddress address = server.cluster().addressOf(export).address().address();
    return (address.isIpv4() ? address : "[" + address.shortText() + "]")
        + ":"
        + version4Path(export).orElse(path(export));
  }

  /** Empty if the export is outside the one that has fsid 0. */
  Optional<String> version4Path(Export export) {
    String path = path(export);
    String root =
        server.exports().stream()
            .filter(it -> share(it).isRoot())
            .map(this::path)
            .findFirst()
            .orElse("");
    return (path + "/").startsWith(root + "/")
        ? Optional.of(path.equals(root) ? "/" : path.substring(root.length()))
        : Optional.empty();
  }

  /**
   * Whether that line of {@link #foreignExports} is a declared export that exportfs(8) has added.
   */
  boolean declares(String foreign) {
    return server.exports().stream().anyMatch(export -> foreign.equals(path(export) + BY_EXPORTFS));
  }

  @Override
  public String foreignExports() {
    return """
        for file in /etc/exports /etc/exports.d/*.exports; do
          [ "$file" = %s ] || [ ! -e "$file" ] || awk '/^[ \\t]*["\\/]/ { print $1 }' "$file"
        done
        ! grep -q -s '^[1-9]' /proc/fs/nfsd/threads || awk '!seen[$1]++ { print $1 "%s" }' /var/lib/nfs/etab"""
        .formatted(EXPORTS, BY_EXPORTFS);
  }

  /**
   * A client keeps lockd running, which then has no grace period (fs/lockd/svc.c, lockd_up_net).
   */
  @Override
  public String obstacles() {
    return NfsVersion3.isOf(server.first())
        ? """
          awk '$3 == "nfs" && $4 !~ /nolock/ { print "the NFSv3 mount " $2 " uses lockd: mount it with nolock or NFSv4" }' /proc/mounts"""
        : ":";
  }

  @Override
  public String check() {
    return server.run("check");
  }

  String path(Export export) {
    return share(export).directory().in(server.mount(export));
  }

  private static Share.Nfs share(Export export) {
    return (Share.Nfs) export.share();
  }
}
