package io.cairn.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.app.ManageAlerts;
import io.cairn.app.WatchCluster;
import io.cairn.app.file.DrillReportFiles;
import io.cairn.cli.PlanCasesTest;
import io.cairn.contract.Context;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;

/** A server on a free loopback port that shows recorded cases, with a clock that the test moves. */
public final class Served implements AutoCloseable {
  static final String LOG = "db1 cairn-stack: <b>restarting</b> db.service";
  static final Path CASES = Path.of("src/test/resources/cases/plan");
  static final Instant START = Instant.parse("2026-12-01T12:00:00Z");

  static final DrillReportFiles.Listing NO_DRILLS =
      new DrillReportFiles.Listing(Path.of("/etc/cairn"), true, List.of());

  final AccessToken token = AccessToken.random();
  private final AtomicReference<Instant> now = new AtomicReference<>(START);
  private final LatestSurvey latest =
      new LatestSurvey(
          Duration.ofSeconds(5),
          false,
          () -> Objects.requireNonNull(now.get()),
          () -> "node1, 2 s ago: quorum.");
  private final List<RuntimeException> bugs = new CopyOnWriteArrayList<>();
  final WebServer server;
  private DrillReportFiles.Listing drills = NO_DRILLS;

  Served() {
    this(ListenAddress.plain("127.0.0.1:0"));
  }

  Served(ListenAddress address) {
    this(address, Optional.empty());
  }

  Served(ListenAddress address, Optional<ChangeRoutes> changes) {
    server =
        new WebServer(address, new Routes(address, token, latest, () -> LOG, changes), bugs::add);
  }

  static WatchCluster.Survey survey(Context context, Instant time) {
    return new WatchCluster.Survey(context, time, Optional.empty(), Optional.empty());
  }

  void show(String name) throws IOException {
    show(PlanCasesTest.context(CASES.resolve(name)));
  }

  void show(Context context) {
    latest.set(survey(context, latest.now()), drills);
  }

  void show(String name, ManageAlerts.Timeline timeline) throws IOException {
    Context context = PlanCasesTest.context(CASES.resolve(name));
    latest.set(
        new WatchCluster.Survey(context, latest.now(), Optional.of(timeline), Optional.empty()),
        drills);
  }

  /** Takes effect with the next survey. */
  void setDrills(DrillReportFiles.Listing listing) {
    drills = listing;
  }

  String link() {
    return server.link(token);
  }

  void pass(Duration time) {
    now.set(latest.now().plus(time));
  }

  /** A port of loopback that was free a moment ago. */
  public static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  int port() {
    return URI.create(server.url()).getPort();
  }

  @Override
  public void close() {
    server.close();
    assertThat(bugs).isEmpty();
  }
}
