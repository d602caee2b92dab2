package io.cairn.failover;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A directory that stands for the root of the node db1, and the one script that runs in it. */
final class ScriptSandbox {
  static final String LIBRARY = "usr/local/lib/cairn/";
  private static final String WATCHDOG =
      "etc/systemd/system/corosync.service.d/cairn-watchdog.conf";
  private static final List<String> STATE =
      List.of(
          "run/cairn/pacemaker",
          "var/lib/cairn/pacemaker",
          "var/lib/cairn/pacemaker/behind",
          "var/lib/cairn/holder",
          "var/lib/cairn/drbd");

  /** The record of an earlier socket than the one in /proc. */
  private static final String CLOSED = "9/fdinfo/8 6 9\n";

  /** These never change, or no decision depends on them. */
  private static final Pattern IGNORED =
      Pattern.compile(".*\\.(lock|roles|roles.new)|behind|decides");

  private final Path root;
  private final String prelude;
  private final Map<String, String> written = new HashMap<>();
  private Map<String, String> state = Map.of();
  private @Nullable Process process;

  ScriptSandbox(Path root, Map<String, String> scripts) throws IOException {
    this.root = root;
    this.prelude = Files.readString(Path.of("src/test/resources/failover/prelude.sh"));
    for (Map.Entry<String, String> script : scripts.entrySet()) {
      write(LIBRARY + script.getKey(), moved(script.getValue()));
    }
    write(
        LIBRARY + "health.sh", Files.readString(Path.of("src/test/resources/failover/health.sh")));
    write("proc/9/fdinfo/8", "ino:\t7\n");
    write("proc/uptime", "1.00 1.00\n");
    write("proc/sys/kernel/hostname", "db1\n");
    write("etc/corosync/corosync.conf", "algorithm: ffsplit\n");
    write("var/lib/cairn/pacemaker/decides", "");
    for (String directory : STATE) {
      Files.createDirectories(root.resolve(directory));
    }
  }

  /** Whether the backing device exists is up to the model's attach. */
  private static String moved(String script) {
    return script
        .replaceAll("PATH=\\S+", "")
        .replaceAll("(?<=[ =\"])/(run|var|proc|etc|sys|usr/local)/", "./$1/")
        .replaceAll("exec (systemctl .*)", "$1; exit")
        .replace("-b \"$1\"", "-n \"$1\"");
  }

  void start(String script) throws IOException {
    state = read();
    ProcessBuilder dash = new ProcessBuilder("/bin/dash", "-c", prelude + moved(script));
    dash.environment().clear();
    dash.environment().put("PATH", "/nonexistent");
    process = dash.directory(root.toFile()).start();
  }

  /** Lets the script run until its next call. */
  ScriptRuns.Output proceed(ScriptRuns.Input input) throws IOException {
    Process running = Objects.requireNonNull(process);
    prepare(input);
    running
        .outputWriter(StandardCharsets.UTF_8)
        .append(input.reply().exit() + "|" + input.reply().out().replace("\n", "\\n") + "\n")
        .flush();
    String call = running.inputReader(StandardCharsets.UTF_8).readLine();
    String errors =
        new String(
            running.getErrorStream().readNBytes(running.getErrorStream().available()),
            StandardCharsets.UTF_8);
    if (call == null || errors.contains("/bin/dash:")) {
      throw new AssertionError("a script has failed in the shell: " + errors);
    }
    state = read();
    Map<String, String> folded = new HashMap<>(state);
    // the count of monitors with a better peer: one stands for any number
    folded.computeIfPresent(
        "run/cairn/pacemaker/worse-r0", (_, count) -> count.equals("0\n") ? count : "2\n");
    folded.remove(NodeFiles.WITNESS, CLOSED);
    // and the first wait for any longer one
    folded.computeIfPresent(
        "run/cairn/pacemaker/retry-r0", (_, text) -> text.replaceAll("\\d{3,}", "300"));
    return new ScriptRuns.Output(call.intern(), input.files().of(folded));
  }

  private void prepare(ScriptRuns.Input input) throws IOException {
    Map<String, String> wanted = new HashMap<>(input.files().texts);
    wanted.putIfAbsent(NodeFiles.WITNESS, CLOSED);
    for (String path : state.keySet()) {
      if (!wanted.containsKey(path)) {
        Files.delete(root.resolve(path));
      }
    }
    for (Map.Entry<String, String> file : wanted.entrySet()) {
      if (!file.getValue().equals(state.get(file.getKey()))) {
        Files.writeString(root.resolve(file.getKey()), file.getValue());
      }
    }
    write(
        "etc/systemd/system/cairn-r0.target",
        input.preferred().isPresent() ? "Wants=db.service\n" : "");
    write(
        "etc/drbd.d/r0.res",
        "  on db1 {\n    device /dev/drbd0 minor 0;\n" + (input.isSingle() ? "" : "  on db2 {\n"));
    write("proc/drbd", input.procDrbd());
    write(
        "var/lib/pacemaker/cib/cib.xml",
        input.hasSavedBan() ? "<nvpair name=\"cairn-behind-r0\" value=\"yes\"/>\n" : "");
    write(
        LIBRARY + "cluster.sh",
        "resources=r0 settled=1 ping_addresses=''\nclient_networks() { interfaces='' addresses=''; }\n"
            + (input.hasWatchdog() ? "witness_port=5403\n" : "")
            + input.preferred().map(node -> "failback=r0:" + node + "\n").orElse(""));
    if (input.hasWatchdog()) {
      write(WATCHDOG, "");
    } else if (written.remove(WATCHDOG) != null) {
      Files.delete(root.resolve(WATCHDOG));
    }
  }

  private Map<String, String> read() throws IOException {
    Map<String, String> files = new HashMap<>();
    for (String directory : STATE) {
      for (String name : Objects.requireNonNull(root.resolve(directory).toFile().list())) {
        if (!IGNORED.matcher(name).matches()) {
          files.put(directory + "/" + name, Files.readString(root.resolve(directory, name)));
        }
      }
    }
    return files;
  }

  private void write(String path, String text) throws IOException {
    String old = written.put(path, text);
    if (old == null) {
      Files.createDirectories(root.resolve(path).getParent());
    }
    if (!text.equals(old)) {
      Files.writeString(root.resolve(path), text);
    }
  }

  void stop() {
    Objects.requireNonNull(process).destroyForcibly();
  }
}
