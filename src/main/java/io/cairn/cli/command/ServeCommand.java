package io.cairn.cli.command;

import io.cairn.app.WatchCluster;
import io.cairn.app.port.ProgressListener;
import io.cairn.app.port.UserException;
import io.cairn.app.session.Invocation;
import io.cairn.cli.option.ClusterOptions;
import io.cairn.run.Journal;
import io.cairn.web.AccessToken;
import io.cairn.web.LatestSurvey;
import io.cairn.web.ListenAddress;
import io.cairn.web.TlsIdentity;
import io.cairn.web.WebServer;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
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
      "The page is read-only. The command prints a link with the access token, and runs until Ctrl-C.",
      "An address other than loopback needs TLS."
    },
    footer = {
      "  cairn serve                         a link for a browser on this computer",
      "  cairn serve --lab                   the same for the lab",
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
          "read the token from this file, which is created if it is missing (default: a new token at each start)")
  private @Nullable Path tokenFile;

  @Option(
      names = "--interval",
      paramLabel = "SECONDS",
      defaultValue = "5",
      description = "pause between two surveys (default: ${DEFAULT-VALUE})")
  private int interval;

  @Override
  public Integer call() throws InterruptedException {
    if (interval < 1 || interval > LONGEST_INTERVAL) {
      throw new UserException(
          "--interval %d: the pause is from 1 to %d seconds."
              .formatted(interval, LONGEST_INTERVAL));
    }
    ListenAddress address = address();
    Invocation invocation = cluster.invocation();
    try (WatchCluster watch = new WatchCluster(invocation);
        ProgressListener signals = invocation.frontend().progress().open(Journal.NONE, true)) {
      signals.onInterruption(() -> {});
      AccessToken token = tokenFile == null ? AccessToken.random() : AccessToken.in(tokenFile);
      LatestSurvey latest =
          new LatestSurvey(Duration.ofSeconds(interval), invocation.isLab(), Clock.systemUTC());
      try (WebServer server = new WebServer(address, token, latest, ServeCommand::reportBug)) {
        // a service's output goes to a log, where a lasting token does not belong
        System.out.println(tokenFile == null ? server.link() : server.url() + "#token=TOKEN");
        System.err.println(
            tokenFile == null
                ? "Open this link in a browser. Ctrl-C ends the server."
                : "Open this link in a browser, with the content of " + tokenFile + " as TOKEN.");
        while (true) {
          latest.set(watch.next());
          TimeUnit.SECONDS.sleep(interval);
        }
      }
    }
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
