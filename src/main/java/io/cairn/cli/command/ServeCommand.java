package io.cairn.cli.command;

import io.cairn.app.WatchCluster;
import io.cairn.app.change.ChangeRunner;
import io.cairn.app.file.DrillReportFiles;
import io.cairn.app.port.ProgressListener;
import io.cairn.app.port.UserException;
import io.cairn.app.session.Invocation;
import io.cairn.cli.option.ClusterOptions;
import io.cairn.cli.terminal.ExitCode;
import io.cairn.run.Journal;
import io.cairn.web.AccessToken;
import io.cairn.web.ChangeRoutes;
import io.cairn.web.LatestSurvey;
import io.cairn.web.ListenAddress;
import io.cairn.web.Routes;
import io.cairn.web.TlsIdentity;
import io.cairn.web.WebServer;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "serve",
    description = {
      "Serves a live web page and Prometheus metrics.",
      "The command prints a link with the access token, and runs until Ctrl-C.",
      "The page is read-only, unless --allow-changes is given. Ctrl-C stops a running change as it stops its command.",
      "An address other than loopback needs TLS."
    },
    footer = {
      "  cairn serve                         a link for a browser on this computer",
      "  cairn serve --lab                   the same for the lab",
      "  cairn serve --allow-changes         with move, maintain, snapshot, backup and apply",
      "  cairn serve --token-file token      with a token that survives restarts"
    })
public final class ServeCommand implements Callable<Integer> {
  private static final int LONGEST_INTERVAL = 3600;

  @Mixin private ClusterOptions cluster = new ClusterOptions();

  @Option(
      names = "--listen",
      paramLabel = "ADDRESS:PORT",
      defaultValue = "127.0.0.1:8642",
      description = "an IP address, and a port or 0 for any (default: ${DEFAULT-VALUE})")
  private String listen = "";

  @Option(
      names = "--tls-cert",
      paramLabel = "FILE",
      description = "the server's certificate and its chain, in PEM")
  private @Nullable Path certificate;

  @Option(
      names = "--tls-key",
      paramLabel = "FILE",
      description = "the certificate's private key, in PEM")
  private @Nullable Path key;

  @Option(
      names = "--token-file",
      paramLabel = "FILE",
      description =
          "read the read-only token from this file, which is created if it is missing (default: a new token at each start)")
  private @Nullable Path tokenFile;

  @Option(
      names = "--allow-changes",
      description =
          "print a second link, on which changes can be planned and approved; none destroys data")
  private boolean allowChanges;

  @Option(
      names = "--change-token-file",
      paramLabel = "FILE",
      description = "like --token-file, for the token that allows changes")
  private @Nullable Path changeTokenFile;

  @Option(
      names = "--drill-reports",
      paramLabel = "DIRECTORY",
      description =
          "show the reports of 'cairn drill --report' in this directory (default: that of the cluster file)")
  private @Nullable Path drillReports;

  @Option(
      names = "--interval",
      paramLabel = "SECONDS",
      defaultValue = "5",
      description = "pause between two surveys (default: ${DEFAULT-VALUE})")
  private int interval;

  @Override
  public Integer call() {
    if (interval < 1 || interval > LONGEST_INTERVAL) {
      throw new UserException(
          "--interval %d: the pause is from 1 to %d seconds."
              .formatted(interval, LONGEST_INTERVAL));
    }
    checkTokenFiles();
    ListenAddress address = address();
    Invocation invocation = cluster.invocation();
    try (WatchCluster watch = new WatchCluster(invocation);
        ProgressListener signals = invocation.frontend().progress().open(Journal.NONE, true);
        ChangeRunner runner =
            new ChangeRunner(
                invocation, Thread.currentThread()::interrupt, ServeCommand::reportBug)) {
      signals.onInterruption(() -> {});
      AccessToken token = token(tokenFile);
      Optional<AccessToken> changeToken = changeToken(token);
      LatestSurvey latest =
          new LatestSurvey(
              Duration.ofSeconds(interval), invocation.isLab(), Clock.systemUTC(), watch::previews);
      Optional<ChangeRoutes> changes = changeToken.map(it -> new ChangeRoutes(it, runner));
      try (WebServer server =
          new WebServer(
              address,
              new Routes(address, token, latest, watch::logs, changes),
              ServeCommand::reportBug)) {
        printLink(server, token, tokenFile, "Open this link in a browser");
        changeToken.ifPresent(
            it ->
                printLink(server, it, changeTokenFile, "To make changes, open this link instead"));
        System.err.println("Ctrl-C ends the server.");
        survey(watch, latest, new DrillReportFiles(drillDirectory(invocation)));
      }
    }
    return ExitCode.OK;
  }

  /** Surveys until the thread is interrupted. */
  private void survey(WatchCluster watch, LatestSurvey latest, DrillReportFiles drills) {
    try {
      while (true) {
        WatchCluster.Survey survey = watch.next();
        latest.set(survey, drills.list(survey.context().cluster().name()));
        TimeUnit.SECONDS.sleep(interval);
      }
    } catch (InterruptedException _) {
      // the interrupt has served its purpose, and would abort the shutdown of the server
    }
  }

  private Path drillDirectory(Invocation invocation) {
    Path directory =
        drillReports == null ? invocation.source().path().resolveSibling(".") : drillReports;
    return directory.toAbsolutePath().normalize();
  }

  private void checkTokenFiles() {
    if (changeTokenFile != null && !allowChanges) {
      throw new UserException("--change-token-file belongs to --allow-changes.");
    }
    if (allowChanges && tokenFile != null && changeTokenFile == null) {
      throw new UserException(
          "the token in --token-file is read-only. Name another file for the token that allows changes, with --change-token-file.");
    }
  }

  private static AccessToken token(@Nullable Path file) {
    return file == null ? AccessToken.random() : AccessToken.in(file);
  }

  private Optional<AccessToken> changeToken(AccessToken readOnly) {
    if (!allowChanges) {
      return Optional.empty();
    }
    AccessToken token = token(changeTokenFile);
    if (token.isSameAs(readOnly)) {
      throw new UserException(
          "--token-file and --change-token-file have the same token. Name a file that does not exist, and Cairn creates it.");
    }
    return Optional.of(token);
  }

  /** A service's output goes to a log, where a lasting token does not belong. */
  private static void printLink(
      WebServer server, AccessToken token, @Nullable Path file, String advice) {
    System.err.println(
        advice + (file == null ? ":" : ", with the content of " + file + " as TOKEN:"));
    System.out.println(file == null ? server.link(token) : server.url() + "#token=TOKEN");
  }

  private ListenAddress address() {
    if (certificate == null && key == null) {
      return ListenAddress.plain(listen);
    }
    if (certificate == null || key == null) {
      throw new UserException("TLS needs both --tls-cert and --tls-key.");
    }
    return ListenAddress.secure(listen, TlsIdentity.read(certificate, key));
  }

  private static void reportBug(RuntimeException bug) {
    System.err.println("cairn: This is a bug in Cairn, please report it with these lines:");
    bug.printStackTrace(System.err);
  }
}
