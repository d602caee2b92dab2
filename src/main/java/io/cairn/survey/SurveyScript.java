package io.cairn.survey;

import io.cairn.contract.fact.Probe;
import io.cairn.contract.fact.SharedQuery;
import io.cairn.contract.systemd.UnitStates;
import io.cairn.shell.Printable;
import io.cairn.shell.Reply;
import io.cairn.shell.Shell;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * All probes of a node as one script, and the reading of its framed answer. supervisor.sh runs them
 * as jobs: one with the probe's index as its ID, and for a fallback one with the number of probes
 * added to that.
 */
final class SurveyScript {
  /** The prefix of a line of progress with a {@link Probe#preview}. */
  static final String PREVIEW = "preview ";

  // a control character that no tool prints, so no output can end a frame early
  private static final String MARK = "\u0002";

  private static final String SUPERVISOR = Shell.resource(SurveyScript.class, "supervisor.sh");

  private final List<Probe> probes;
  private final Deadlines deadlines;
  private final Path procDrbd;
  private final Path blocked;

  /**
   * The replies of a node.
   *
   * @param unanswered the reasons, by probe; such a probe has a reply only if its fallback answered
   */
  record Answers(Map<String, Reply> replies, SortedMap<String, String> unanswered) {}

  SurveyScript(List<Probe> probes, Deadlines deadlines) {
    this(probes, deadlines, Path.of("/proc/drbd"), Path.of("/run/cairn-blocked"));
  }

  /** A script with a custom directory for the node's record of unkillable processes. */
  SurveyScript(List<Probe> probes, Deadlines deadlines, Path procDrbd, Path blocked) {
    this.probes = List.copyOf(probes);
    this.deadlines = deadlines;
    this.procDrbd = procDrbd;
    this.blocked = blocked;
  }

  /**
   * The script.
   *
   * @param boot the script that waits for the boot to finish before the probes; may be empty
   */
  String text(String boot) {
    return text(boot, List.of());
  }

  private String text(String boot, List<Integer> previewed) {
    Jobs jobs = new Jobs();
    if (!boot.isEmpty()) {
      jobs.add("boot", boot, "run_job boot boot");
    }
    previewed.forEach(i -> jobs.addPreviewed(i, probes.get(i)));
    StringBuilder files = new StringBuilder();
    for (int i = 0; i < probes.size(); i++) {
      Probe probe = probes.get(i);
      if (probe.onlyFile().isPresent()) {
        files.append(file(i, probe.onlyFile().get()));
      } else if (!previewed.contains(i)) {
        jobs.add(i, probe, probe.script(), "");
      }
    }
    for (int i = 0; i < probes.size(); i++) {
      Probe probe = probes.get(i);
      if (probe.fallback().isPresent()) {
        String unless = "[ -s \"$D/" + i + ".exit\" ] || ";
        // a shared query may be what has blocked
        jobs.add(probes.size() + i, probe.sharing(List.of()), probe.fallback().get(), unless);
      }
    }
    addFiles(jobs, files.toString());
    return """
        %s
        list_units() {
        %s:
        }
        %s%sall_jobs() {
        %s}
        supervise %s %s %s%s
        """
        .formatted(
            SUPERVISOR,
            UnitStates.script(probes),
            sharedQueries(),
            jobs.functions,
            jobs.calls,
            Shell.quote(procDrbd.toString()),
            Shell.quote(blocked.toString()),
            deadlines.arguments(),
            jobs.ids);
  }

  /** The functions {@code share_NAME}, each of which runs its query once in a worker. */
  private String sharedQueries() {
    return probes.stream()
        .flatMap(probe -> probe.shared().stream())
        .collect(Collectors.groupingBy(SharedQuery::name, TreeMap::new, Collectors.toList()))
        .values()
        .stream()
        .map(SurveyScript::sharedQuery)
        .collect(Collectors.joining());
  }

  private static String sharedQuery(List<SharedQuery> uses) {
    List<String> arguments =
        uses.stream().flatMap(use -> use.arguments().stream()).distinct().toList();
    return """
        query_%1$s() {
        %2$s
        }
        share_%1$s() { [ -n "${shared_%1$s_exit-}" ] || { query_%1$s %3$s; shared_%1$s_exit=$?; }; }
        """
        .formatted(uses.getFirst().name(), uses.getFirst().script(), Shell.join(arguments));
  }

  /** The script with the previews first, and among them those that need not wait for a service. */
  String textWithPreviews(String boot) {
    return text(
        boot,
        IntStream.range(0, probes.size())
            .boxed()
            .filter(i -> probes.get(i).preview().isPresent())
            .sorted(Comparator.comparing(i -> !probes.get(i).units().isEmpty()))
            .toList());
  }

  /** The jobs in the order in which they start, and in which their frames are printed. */
  private static final class Jobs {
    private final StringBuilder functions = new StringBuilder();
    private final StringBuilder calls = new StringBuilder();
    private final StringBuilder ids = new StringBuilder();
    private final Set<String> queries = new HashSet<>();

    void addPreviewed(int id, Probe probe) {
      add(id, probe, probe.script(), "");
      functions.append("preview_" + id + "() {\n" + probe.preview().orElseThrow() + "\n}\n");
      calls.append("run_preview " + id + "\n");
    }

    void add(int id, Probe probe, String script, String unless) {
      probe.shared().stream().filter(SharedQuery::readsDevices).forEach(this::addOnce);
      // the key recognizes the same job in a later survey
      String call = unless + "run_job " + id + " " + Integer.toHexString(script.hashCode());
      add(
          Integer.toString(id),
          script,
          call
              + (probe.units().isEmpty() ? "" : " units")
              + (probe.scansDevices() ? " devices" : "")
              + probe.shared().stream()
                  .filter(query -> !query.readsDevices())
                  .map(query -> " share_" + query.name())
                  .distinct()
                  .collect(Collectors.joining()));
    }

    /** Only the worker that takes this job has the answer. */
    private void addOnce(SharedQuery query) {
      if (queries.add(query.name())) {
        add(query.name(), ":", "run_job %1$s %1$s devices share_%1$s".formatted(query.name()));
      }
    }

    void add(String id, String script, String call) {
      functions.append("job_").append(id).append("() (\n").append(script).append("\n)\n");
      calls.append(call).append('\n');
      ids.append(' ').append(id);
    }
  }

  /**
   * Reads all files with a single cat(1), each in its own frame, which saves two processes per
   * file. If that fails or blocks, each file is read separately, and the later frame wins.
   */
  private void addFiles(Jobs jobs, String files) {
    jobs.add(
        "files",
        "printf '\\002|0\\n\\002>\\n' > \"$D/file-end\"\n"
            + files
            + "{ [ $# = 0 ] || cat -- \"$@\"; } && : > \"$D/files.ok\"",
        "run_job files files");
    for (int i = 0; i < probes.size(); i++) {
      Probe probe = probes.get(i);
      if (probe.onlyFile().isPresent()) {
        jobs.add(i, probe, probe.script(), "[ -e \"$D/files.ok\" ] || ");
      }
    }
  }

  private static String file(int number, String path) {
    return """
        if [ -e %2$s ]; then printf '\\002<%1$s\\n' > "$D/%1$s"; set -- "$@" "$D/%1$s" %2$s "$D/file-end"
        else printf '\\002<%1$s\\n\\002|3\\n\\002>\\n'; fi
        """
        .formatted(number, Shell.quote(path));
  }

  Answers read(Reply answer) {
    Map<Integer, Reply> ended = new HashMap<>();
    Map<Integer, String> abandoned = new HashMap<>();
    String out = answer.out();
    for (int begin = out.indexOf(MARK + "<"); begin >= 0; ) {
      int next = out.indexOf(MARK + "<", begin + 2);
      frame(out.substring(begin + 2, next < 0 ? out.length() : next), ended, abandoned);
      begin = next;
    }
    Answers answers = new Answers(new HashMap<>(), new TreeMap<>());
    for (int i = 0; i < probes.size(); i++) {
      String name = probes.get(i).name();
      Reply own = ended.get(i);
      if (own != null && !own.ok() && probes.get(i).mustSucceed()) {
        ended.remove(i);
        abandoned.put(i, failure(own));
      }
      if (!ended.containsKey(i)) {
        answers.unanswered().put(name, abandoned.getOrDefault(i, "its output is missing"));
      }
      Reply reply = ended.get(ended.containsKey(i) ? i : probes.size() + i);
      if (reply != null) {
        answers.replies().put(name, reply);
      }
    }
    return answers;
  }

  private static String failure(Reply reply) {
    List<String> errors = reply.err().strip().lines().toList();
    return "it failed with exit status "
        + reply.exit()
        + (errors.isEmpty() ? "" : " (" + Printable.line(errors.getLast()) + ")");
  }

  private static void frame(
      String frame, Map<Integer, Reply> ended, Map<Integer, String> abandoned) {
    int line = frame.indexOf('\n');
    int exit = frame.indexOf(MARK + "|");
    int end = frame.indexOf(MARK + ">");
    if (line <= 0 || end < line || !Character.isDigit(frame.charAt(0))) {
      return;
    }
    int id = Integer.parseInt(frame.substring(0, line));
    if (frame.startsWith(MARK + "?", line + 1)) {
      ended.remove(id);
      abandoned.put(id, frame.substring(line + 3, end));
    } else if (exit > line && end > exit) {
      int exitEnd = frame.indexOf('\n', exit);
      ended.put(
          id,
          new Reply(
              Integer.parseInt(frame.substring(exit + 2, exitEnd)),
              frame.substring(line + 1, exit),
              frame.substring(exitEnd + 1, end)));
    }
  }
}
