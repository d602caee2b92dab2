package io.cairn.proposal;

import io.cairn.graph.policy.BackupSchedule;
import java.util.List;
import java.util.Optional;

/**
 * A cron job or systemd timer of the administrator's, as find-jobs.sh found it.
 *
 * @param place a crontab with a line number, a script such as /etc/cron.daily/dump, or a unit file
 * @param uses {@code path} for the mount point, and the databases whose clients it runs
 * @param isGuarded whether it does nothing while the file system is not mounted
 * @param schedule empty unless it is in a crontab
 * @param command empty if it may hold a secret, or needs its crontab's variables
 */
public record ScheduledJob(
    String place,
    List<String> uses,
    boolean isGuarded,
    String schedule,
    String user,
    String command) {
  private static final int FIELDS = 6;

  public ScheduledJob {
    uses = List.copyOf(uses);
  }

  static Optional<ScheduledJob> parse(String line) {
    return Optional.of(line.split("\t", FIELDS))
        .filter(it -> it.length == FIELDS)
        .map(
            it ->
                new ScheduledJob(
                    it[0],
                    List.of(it[1].split(" ", -1)),
                    it[2].equals("guarded"),
                    it[3],
                    it[4],
                    it[5]));
  }

  boolean concerns(List<String> units) {
    return uses.contains("path")
        || units.stream()
            .map(unit -> unit.replaceFirst("[@.].*", "").replace("mysql", "mariadb"))
            .anyMatch(uses::contains);
  }

  /** Adds its timer as comments: the first apply takes none, and the old job still runs. */
  void propose(FileDraft draft, String over) {
    String file = place.replaceFirst(".*/", "").replaceFirst(":\\d+$|\\.service$", "");
    String name = draft.name(file + "-job");
    timer(file, "/usr/local/sbin/" + name)
        .ifPresentOrElse(
            timer -> {
              draft.layers.comment("After the first apply, instead of " + place + timer.task());
              draft.layers.comment(
                  "%s: { type: timer, over: %s, %s }".formatted(name, over, timer.keys()));
            },
            () -> draft.layers.comment("No timer has the schedule of " + place + ", " + schedule));
  }

  /** The keys of a timer, and what is left to do for it. */
  private record Timer(String keys, String task) {}

  private Optional<Timer> timer(String file, String script) {
    if (place.endsWith(".service")) {
      return Optional.of(
          new Timer(
              "unit: " + YamlScalars.text(file + ".timer"),
              "; copy both units to the second server"));
    }
    String every =
        schedule.isEmpty() ? place.replaceFirst("/etc/cron\\.(\\w+)/.*", "$1") : schedule;
    String keys =
        "every: %s, user: %s, run: ".formatted(YamlScalars.text(every), YamlScalars.text(user));
    return BackupSchedule.parse(every)
        .map(
            _ ->
                shell()
                    .map(run -> new Timer(keys + YamlScalars.text(run), ""))
                    .orElseGet(
                        () ->
                            new Timer(
                                keys + script,
                                "; move the job into that script, on both servers")));
  }

  /** A bare % begins the job's input (crontab(5)). cron starts a job in its user's home. */
  private Optional<String> shell() {
    return Optional.of(command)
        .filter(text -> !text.isEmpty() && !text.replace("\\%", "").matches(".*[%\\\\\\t].*"))
        .map(text -> "cd || exit; " + text.replace("\\%", "%"));
  }
}
