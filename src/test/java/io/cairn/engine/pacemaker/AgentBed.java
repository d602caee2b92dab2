package io.cairn.engine.pacemaker;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/**
 * The real scripts of the node {@code a}, with their files moved into one directory, between
 * imitated tools that note their calls. The peer is {@code b}, the resource {@code r0}.
 */
record AgentBed(Path root) {
  static AgentBed in(Path root) throws IOException {
    AgentBed bed = new AgentBed(root);
    for (String name : List.of("replica.sh", "stack.sh", "node.sh", "fence-peer.sh")) {
      bed.write("usr/local/lib/cairn/" + name, bed.moved(Scripts.text(name)));
    }
    bed.write("usr/local/lib/cairn/health.sh", bed.moved(Scripts.health()));
    bed.write(
        "usr/local/lib/cairn/cluster.sh",
        """
        resources=r0 settled=0 ping_addresses=''
        client_networks() { interfaces=eth0 addresses=''; }
        read_tolerance() { tolerance=30; }
        read_limits() { start_limit=900 answer_limit=300 stop_limit=900; }
        read_repair() { repair=''; }
        check_health() { ask; }
        """);
    bed.write("proc/sys/kernel/hostname", "a\n");
    bed.write("etc/drbd.d/r0.res", "  on a {\n    device /dev/drbd7 minor 7;\n  on b {\n");
    bed.write("var/lib/cairn/pacemaker/decides", "");
    bed.write("sys/class/net/eth0/carrier", "1\n");
    bed.write("calls", "");
    bed.clock(1000);
    for (String tool : List.of("attrd_updater", "crm_node", "renice")) {
      bed.program(tool, "");
    }
    bed.program("logger", "[ \"$1\" != --journald ] || cat >> calls");
    bed.program("crm_attribute", "case $* in *'--default no') echo no ;; esac");
    bed.program("cibadmin", "echo '<cib epoch=\"9\" admin_epoch=\"2\"/>'");
    bed.program("drbdadm", "");
    return bed;
  }

  private String moved(String script) {
    return script
        .replaceAll("PATH=\\S+", "")
        .replaceAll("(?<=[ =\"])/(run|var|proc|etc|sys|usr/local)/", root + "/$1/");
  }

  void write(String path, String text) throws IOException {
    Files.createDirectories(root.resolve(path).getParent());
    Files.writeString(root.resolve(path), text);
  }

  void clock(int seconds) throws IOException {
    write("proc/uptime", seconds + ".00 1.00\n");
  }

  /** As in {@code cs:Connected ro:Primary/Secondary ds:UpToDate/UpToDate C r-----}. */
  void drbd(String state) throws IOException {
    write("proc/drbd", "version: 8.4.11\n 7: " + state + "\n    ns:0 nr:0\n");
  }

  void program(String name, String text) throws IOException {
    write("bin/" + name, "#!/bin/sh\necho \"%s $*\" >> calls\n%s\n".formatted(name, text));
    Files.setPosixFilePermissions(
        root.resolve("bin/" + name), PosixFilePermissions.fromString("rwx------"));
  }

  /** Its exit status; monitors are recurring ones. */
  int run(String script, String... arguments) throws IOException, InterruptedException {
    // as under Pacemaker, the agent leads a process group, which its supervisor kills as a whole
    ProcessBuilder shell = new ProcessBuilder("setsid", "sh", "usr/local/lib/cairn/" + script);
    shell.command().addAll(List.of(arguments));
    shell.environment().put("PATH", root + "/bin:/usr/bin:/bin");
    shell.environment().put("OCF_RESKEY_resource", "r0");
    shell.environment().put("OCF_RESKEY_CRM_meta_interval", "10000");
    return shell
        .directory(root.toFile())
        .redirectErrorStream(true)
        .redirectOutput(root.resolve("said").toFile())
        .start()
        .waitFor();
  }

  /** Since the last time that this was asked. */
  List<String> calls() throws IOException {
    List<String> calls = Files.readAllLines(root.resolve("calls"), StandardCharsets.UTF_8);
    write("calls", "");
    return calls;
  }
}
