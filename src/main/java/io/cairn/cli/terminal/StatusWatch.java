package io.cairn.cli.terminal;

import io.cairn.app.InspectCluster;
import io.cairn.app.port.Pausable;
import io.cairn.app.session.Session;
import io.cairn.view.status.Status;
import io.cairn.view.status.StatusJson;
import io.cairn.view.status.StatusText;
import io.cairn.view.terminal.Screen;
import io.cairn.view.terminal.ScreenFrame;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.TimeUnit;

/** The status, refreshed until Ctrl-C. */
public final class StatusWatch {
  private final InspectCluster.Watch source;
  private final Session session;
  private final int interval;

  /** The interval is the pause between two surveys, in seconds. */
  public StatusWatch(InspectCluster.Watch source, int interval) {
    this.source = source;
    this.session = source.session();
    this.interval = interval;
  }

  /** Prints one line of JSON per survey. */
  public void json() throws InterruptedException {
    session.onInterruption(() -> {});
    while (true) {
      System.out.print(StatusJson.line(source.status(), Instant.now()));
      System.out.flush();
      TimeUnit.SECONDS.sleep(interval);
    }
  }

  /** Prints one status after the other, for a log. */
  public void text() throws InterruptedException {
    session.onInterruption(() -> {});
    while (true) {
      String text = StatusText.of(source.status(), Terminal.screen());
      System.out.println("--- " + Instant.now().truncatedTo(ChronoUnit.SECONDS));
      System.out.println(text);
      System.out.flush();
      TimeUnit.SECONDS.sleep(interval);
    }
  }

  /** Redraws the status in place, on the terminal's alternate screen. */
  public void onScreen() throws InterruptedException {
    try (Dashboard dashboard = new Dashboard()) {
      session.onInterruption(dashboard::close);
      session.pauseForPrompts(dashboard);
      while (true) {
        dashboard.asks();
        Status status = source.status();
        dashboard.shows(status);
        TimeUnit.SECONDS.sleep(interval);
      }
    }
  }

  /** The full-screen view: the last status, and the time since the survey began. */
  private final class Dashboard implements AutoCloseable, Pausable {
    private final Ticker ticker;
    private String text = "";
    private LocalTime seen = LocalTime.now(ZoneId.systemDefault());
    private long asked = System.nanoTime();
    private boolean answered;
    private boolean closed;
    private boolean paused;

    Dashboard() {
      System.out.print(ScreenFrame.ENTER);
      ticker = new Ticker(this::draw);
    }

    synchronized void asks() {
      asked = System.nanoTime();
      answered = false;
    }

    synchronized void shows(Status status) {
      answered = true;
      seen = LocalTime.now(ZoneId.systemDefault());
      text = StatusText.of(status, narrowed(Terminal.screen()));
      draw();
    }

    @Override
    public synchronized void pause() {
      paused = true;
      System.out.print(ScreenFrame.LEAVE);
      System.out.flush();
    }

    @Override
    public synchronized void resume() {
      paused = false;
      System.out.print(ScreenFrame.ENTER);
      draw();
    }

    private synchronized void draw() {
      if (!closed && !paused) {
        System.out.print(
            ScreenFrame.of(head(), text, Terminal.height(), narrowed(Terminal.screen())));
        System.out.flush();
      }
    }

    /**
     * One column narrower: without line wrapping, erasing after a full line removes its last
     * character.
     */
    private static Screen narrowed(Screen screen) {
      return new Screen(screen.style(), screen.glyphs(), screen.width() - 1);
    }

    private String head() {
      long waiting = Duration.ofNanos(System.nanoTime() - asked).toSeconds();
      String asking = answered || waiting < interval ? "" : "; waiting for " + waiting + " s";
      String at = text.isEmpty() ? "" : "; updated at " + seen.truncatedTo(ChronoUnit.SECONDS);
      return "every " + interval + " s, Ctrl-C ends" + at + asking;
    }

    /** Restores the normal screen, and prints the last status on it. */
    @Override
    public synchronized void close() {
      if (!closed) {
        closed = true;
        ticker.close();
        System.out.print(ScreenFrame.LEAVE + text);
        System.out.flush();
      }
    }
  }
}
