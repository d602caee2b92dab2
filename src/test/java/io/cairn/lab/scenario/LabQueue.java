package io.cairn.lab.scenario;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;

/**
 * Runs the owed units in the queue's working tree, and records their results in the user's. {@code
 * ./test --queue} starts this source file without a build, so its code may use only the JDK.
 */
final class LabQueue {
  private static final Duration POLL = Duration.ofSeconds(1);

  /**
   * The times of a run.
   *
   * @param end no unit begins later, except the first on a fixture that is being built
   * @param unit the limit for one unit, and for building its fixture
   * @param quiet how long another lab must be off; its nodes may only be in a power cut
   */
  record Limits(Instant end, Duration unit, Duration quiet) {}

  private final Path home;
  private final QueueDirectory directory;
  private final Limits limits;
  private final BooleanSupplier seesOtherLab;
  private final Checkout tree;
  private Instant freeFrom = Instant.MIN;
  private boolean hasFailed;

  LabQueue(Path home, QueueDirectory directory, Limits limits, BooleanSupplier seesOtherLab) {
    this.home = home;
    this.directory = directory;
    this.limits = limits;
    this.seesOtherLab = seesOtherLab;
    this.tree = new Checkout(directory.tree());
  }

  /** The arguments are the queue's directory, the minutes, and those of {@link #run}. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    QueueDirectory directory = new QueueDirectory(Path.of(arguments[0]));
    Runtime.getRuntime().addShutdownHook(new Thread(directory::close));
    try {
      Instant end = Instant.now().plus(Duration.ofMinutes(Long.parseLong(arguments[1])));
      Limits limits = new Limits(end, Duration.ofMinutes(160), Duration.ofMinutes(1));
      LabQueue queue = new LabQueue(Checkout.HERE, directory, limits, directory::seesOtherLab);
      System.exit(queue.run(arguments[2], arguments[3]) ? 0 : 1);
    } catch (CancellationException _) {
      say("stopped");
    } catch (IllegalArgumentException e) {
      System.err.println("test: " + e.getMessage());
      System.exit(2);
    }
  }

  /** Tries each unit of {@link Owed#in} once, and returns whether nothing has failed. */
  boolean run(String regex, String since) throws IOException, InterruptedException {
    directory.clear();
    Owed owed = Owed.in(directory.tree(), Results.read(home), regex, since);
    say(owed.sum());
    if (owed.groups().isEmpty()) {
      return true;
    }
    if (!build()) {
      return false;
    }
    for (List<Owed.Entry> group : owed.groups()) {
      List<String> left = new ArrayList<>(group.stream().map(each -> each.unit().id()).toList());
      while (!left.isEmpty() && awaitFreeLab()) {
        try {
          runFixture(group.getFirst().unit(), left);
        } finally {
          directory.clear();
        }
      }
    }
    say(Owed.in(directory.tree(), Results.read(home), regex, since).sum());
    return !hasFailed;
  }

  private boolean build() throws IOException, InterruptedException {
    Path target = Files.createDirectories(directory.tree().resolve("target"));
    Path stamp = target.resolve("built");
    String sources = tree.hash("HEAD:src") + tree.hash("HEAD:examples") + tree.hash("HEAD:pom.xml");
    if (Files.exists(stamp) && Files.readString(stamp).equals(sources)) {
      return true;
    }
    // Maven would keep the copies of deleted resources
    for (String output : List.of("built", "classes", "test-classes", "cairn.jar", "cairn.jsa")) {
      QueueDirectory.remove(target.resolve(output));
    }
    Path log = directory.log(tree.hash("HEAD") + " build");
    say("building " + tree.hash("HEAD") + "; log: " + log);
    if (directory.maven(log, List.of(), "-DskipTests", "package").waitFor() != 0) {
      directory.requireOpen();
      say("the build has failed");
      return false;
    }
    Files.writeString(stamp, sources);
    return true;
  }

  /** False if the time is over first. */
  private boolean awaitFreeLab() throws InterruptedException {
    while (Instant.now().isBefore(limits.end())) {
      if (!givesWay()) {
        return true;
      }
      Thread.sleep(POLL);
    }
    return false;
  }

  private boolean givesWay() {
    boolean isWaiting = Instant.now().isBefore(freeFrom);
    if (!seesOtherLab.getAsBoolean()) {
      return isWaiting;
    }
    if (!isWaiting) {
      say("another lab is running; giving way until its nodes are off");
    }
    freeFrom = Instant.now().plus(limits.quiet());
    return true;
  }

  /** Runs the units that are left on the fixture of that unit, and removes the finished ones. */
  private void runFixture(Unit unit, List<String> left) throws IOException, InterruptedException {
    Report report = new Report(directory.tree());
    report.clear();
    Path log = directory.log(tree.hash("HEAD") + " " + unit.fixture());
    say("%s, %d to run; log: %s".formatted(unit.fixture(), left.size(), log));
    Process maven =
        directory.maven(
            log,
            left,
            "-Dtest.excludedTags=none",
            "-Dtest.groups=" + unit.group(),
            "-Dtest=" + unit.test(),
            "surefire:test");
    List<String> running = List.copyOf(left);
    Instant start = Instant.now();
    int seen = 0;
    while (true) {
      boolean hasEnded = maven.waitFor(POLL);
      List<String> begun = report.begun();
      for (Results.Row row : report.rows()) {
        record(row, left);
      }
      directory.requireOpen();
      if (hasEnded) {
        hasFailed |= maven.exitValue() != 0 || !left.isEmpty();
        left.forEach(id -> say("no result: " + id));
        left.clear();
        return;
      }
      if (begun.size() > seen) {
        seen = begun.size();
        running = List.of(begun.getLast());
        start = Instant.now();
      }
      if (givesWay() || (seen > 1 && start.isAfter(limits.end()))) {
        return;
      }
      if (Instant.now().isAfter(start.plus(limits.unit()))) {
        say("no result within " + limits.unit().toMinutes() + " minutes");
        for (String id : running) {
          record(Results.Row.timedOut(id, limits.unit()), left);
        }
        return;
      }
    }
  }

  /** A stop waits for this method, and a failure that the stop causes is not recorded. */
  private void record(Results.Row row, List<String> left) throws IOException {
    synchronized (directory) {
      directory.requireOpen();
      if (!left.remove(row.scenario())) {
        return;
      }
      hasFailed |= !row.hasPassed();
      Results.read(home).with(row.with(tree.hash("HEAD"), row.failures())).write(home);
      say("%s after %d s: %s".formatted(row.verdict(), row.seconds(), row.scenario()));
      try {
        TestedPage.write(home);
      } catch (IOException | RuntimeException e) {
        // the user may be in the middle of writing a scenario
        say(TestedPage.FILE + " is left to ./test --update: " + e.getMessage());
      }
    }
  }

  private static void say(String text) {
    System.out.println("queue: " + text);
  }
}
