package io.cairn.engine.export;

import io.cairn.contract.Context;
import io.cairn.contract.Requirements;
import io.cairn.contract.step.ManagedFile;
import io.cairn.graph.Export;
import io.cairn.graph.Share;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.stream.Collectors;

/** Samba's smbd, run by the distribution's unit with a configuration file of its own. */
record SambaServer(ExportServer server) implements Protocol {
  private static final String CONFIGURATION = "/etc/samba/cairn.conf";

  /** The length of a NetBIOS name. */
  private static final int LONGEST_NAME = 15;

  @Override
  public Requirements requirements() {
    return new Requirements(List.of("samba", "python3-samba", "nftables"), List.of());
  }

  // smb.conf(5). The server's GUID is derived from its NetBIOS name, and with multichannel a client
  // would also connect to the node's own addresses. The guest account is never used, but must not
  // be nobody: Samba would give nobody's files to the guest's SID, and deny the forced user access.
  @Override
  public List<ManagedFile> configuration() {
    String name = server.cluster().name().text().replace('.', '-');
    String global =
        """
        [global]
        server role = standalone server
        netbios name = %s
        disable netbios = yes
        smb ports = 445
        server multi channel support = no
        passdb backend = smbpasswd:/run/cairn/smbpasswd
        map to guest = never
        map archive = no
        guest account = daemon
        restrict anonymous = 2
        access based share enum = yes
        usershare max shares = 0
        load printers = no
        disable spoolss = yes
        printcap name = /dev/null
        """
            .formatted(name.substring(0, Math.min(name.length(), LONGEST_NAME)));
    return List.of(
        ManagedFile.whole(
                CONFIGURATION,
                server.exports().stream()
                    .map(this::section)
                    .collect(Collectors.joining("", global, "")))
            .checkedBy("testparm", "--suppress-prompt", ManagedFile.CANDIDATE));
  }

  /** A client reopens its files after a failover, and would not notice writes lost from a cache. */
  private String section(Export export) {
    Share.Directory directory = share(export).directory();
    Share.Owner owner = directory.owner().orElse(Share.Owner.NOBODY);
    return """

        [%s]
        path = %s
        include = /run/cairn/smb-owner-%d-%d.conf
        valid users = %s
        read only = no
        sync always = yes
        """
        .formatted(
            export.name(),
            directory.in(server.mount(export)),
            owner.uid(),
            owner.gid(),
            String.join(" ", share(export).users()));
  }

  @Override
  public List<ManagedFile> units() {
    ExportFiles files = new ExportFiles(server);
    return List.of(
        ExportFiles.dropIn(
            server.unit(),
            """
            [Unit]
            %s
            [Service]
            ExecStartPre=%s
            ExecStart=
            ExecStart=/usr/sbin/smbd --foreground --no-process-group --configfile=%s
            %s"""
                .formatted(
                    files.dependencies(), server.run("start"), CONFIGURATION, files.hooks())));
  }

  @Override
  public List<String> arguments(Export export, NodeName node, Context context) {
    return ExportFiles.directory(server.mount(export), share(export).directory());
  }

  @Override
  public String location(Export export) {
    return "//" + server.cluster().addressOf(export).address().address() + "/" + export.name();
  }

  /**
   * The three sections are those of Debian's own smb.conf, which serves nobody without a user.
   * testparm(1) lists neither user shares nor those in the registry, and only settings that differ
   * from the default.
   */
  @Override
  public String foreignExports() {
    return """
        if command -v testparm > /dev/null; then
          testparm --suppress-prompt 2> /dev/null | grep '^\\[' | grep -v -x -F -e '[global]' -e '[homes]' -e '[printers]' -e '[print$]'
          testparm --suppress-prompt 2> /dev/null | grep -o -E '\\<(realm = .*|passdb backend = (ldapsam|smbpasswd|tdbsam:).*|security = DOMAIN|(registry shares|wins support) = Yes)'
          ls /var/lib/samba/usershares 2> /dev/null | sed 's/^/the user share /'
          [ ! -e /var/lib/samba/private/passdb.tdb ] || pdbedit --list 2> /dev/null | sed 's/:.*//; s/^/the user /'
        fi""";
  }

  @Override
  public String check() {
    return server.run("check");
  }

  private static Share.Smb share(Export export) {
    return (Share.Smb) export.share();
  }
}
