package io.cairn.engine.export;

import io.cairn.contract.Context;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.systemd.Units;
import io.cairn.graph.Cluster;
import io.cairn.graph.Export;
import io.cairn.graph.Share;
import io.cairn.graph.Vip;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The files of one server on a node: its script, its configuration and its units. */
record ExportFiles(ExportServer server) {

  /** The script comes first: the units run it. */
  List<ManagedFile> on(NodeName node, Context context) {
    return Stream.concat(Stream.of(script(node, context)), others()).toList();
  }

  List<String> paths() {
    return Stream.concat(Stream.of(server.script()), others().map(ManagedFile::path)).toList();
  }

  /** With the drop-ins of former floating IPs. The script is last: it can repeat its removal. */
  private List<String> installed() {
    return Stream.concat(Stream.of(gate("cairn-address-*.service")), paths().reversed().stream())
        .toList();
  }

  private Stream<ManagedFile> others() {
    Protocol protocol = server.protocol();
    return Stream.of(protocol.configuration(), protocol.units(), gates()).flatMap(List::stream);
  }

  /** The floating IP is added before the server starts, so its unit closes the port first. */
  private List<ManagedFile> gates() {
    return server.addresses().stream()
        .map(
            address ->
                ManagedFile.whole(
                    gate(Units.active(address, server.cluster()).orElseThrow()),
                    "[Service]\nExecStartPre=-" + server.run("close " + address.name()) + "\n"))
        .toList();
  }

  /** Stops the server of that script, and removes its files and secrets. */
  static Command removal(String script) {
    return Command.script("[ ! -e %1$s ] || /bin/sh %1$s remove".formatted(script));
  }

  /** The drop-in for a floating IP's unit. */
  private String gate(String unit) {
    return Units.path(unit) + ".d/cairn-" + server.name() + ".conf";
  }

  private ManagedFile script(NodeName node, Context context) {
    Protocol protocol = server.protocol();
    Share share = server.first().share();
    Stream<String> loaded =
        Stream.concat(
            Stream.of(server.script()), protocol.configuration().stream().map(ManagedFile::path));
    String text =
        Script.resource(ExportFiles.class, "export.sh")
            .with("unit", server.unit())
            .with("port", share.port())
            .with("secrets", server.secrets())
            .with("applied", server.applied())
            .with("installed", String.join(" ", installed()))
            .with("files", loaded.collect(Collectors.joining(" ")))
            .with(
                "users", String.join(" ", server.logins().stream().map(ExportLogin::key).toList()))
            .withShell(
                "exports",
                lines(
                    server.exports().stream()
                        .map(each -> call(protocol.arguments(each, node, context)) + label(each))))
            .withShell(
                "addresses", lines(server.addresses().stream().map(each -> call(arguments(each)))))
            .withShell("protocol", Script.resource(ExportFiles.class, share.word() + ".sh").text())
            .text();
    return ManagedFile.whole(server.script(), text).checkedBy("sh", "-n", ManagedFile.CANDIDATE);
  }

  private static List<String> arguments(Vip layer) {
    IpAddress address = layer.address().address();
    return List.of(layer.name().text(), address.isIpv4() ? "ip" : "ip6", address.toString());
  }

  private static String call(List<String> arguments) {
    return "\"$1\" " + Shell.join(arguments);
  }

  private static String lines(Stream<String> calls) {
    return calls.collect(Collectors.joining("\n  "));
  }

  private static String label(Export export) {
    return " # layer " + export.name();
  }

  /** Whether the node's server is configured with that export, in whichever form. */
  boolean has(Export export, NodeFacts facts) {
    return facts.file(server.script()).found().orElse("").contains(label(export) + "\n");
  }

  /** The arguments of {@code make_directory} in export.sh. */
  static List<String> directory(String mount, Share.Directory directory) {
    return List.of(
        mount,
        directory.in(mount),
        directory.owner().orElse(Share.Owner.NOBODY).toString(),
        directory.owner().isPresent() ? "enforce" : "create");
  }

  /** The unit file lines that start a unit after the server's lower layers, and stop it before. */
  String dependencies() {
    Cluster cluster = server.cluster();
    String units =
        server.below().stream()
            .flatMap(
                lower ->
                    Units.active(lower, cluster).or(() -> Units.below(lower, cluster)).stream())
            .distinct()
            .collect(Collectors.joining(" "));
    return "Requires=%1$s\nAfter=%1$s\n".formatted(units) + Units.partOf(server.first(), cluster);
  }

  /** The unit file lines that open and close the port, and reload the configuration. */
  String hooks() {
    return """
        ExecStartPost=%s
        ExecReload=
        ExecReload=%s
        ExecStop=
        ExecStop=-%s
        ExecStopPost=%s
        """
        .formatted(
            server.run("started"),
            server.run("reload"),
            server.run("close"),
            server.run("stopped"));
  }

  /** The drop-in for a unit of the distribution. */
  static ManagedFile dropIn(String unit, String text) {
    return ManagedFile.whole(Units.path(unit) + ".d/cairn-export.conf", text);
  }
}
