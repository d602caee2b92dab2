package io.cairn.load;

import static io.cairn.shell.Jackson.JSON;

import io.cairn.shell.Shell;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** A load generator that stresses a layer for a while, and parses the result. */
public sealed interface Load {
  /** The number of concurrent jobs or connections. */
  int AT_ONCE = 4;

  /** The name of the load generator, and of its package. */
  String tool();

  /** The script that runs the tool and prints the output that {@link #read} parses. */
  String script(Duration time);

  /** Parses the result; empty if the program printed none. */
  List<Figures> read(String out);

  /**
   * A file I/O load. Writes count only when they are durable, since that is the latency which
   * databases and users see; the files are created beforehand.
   *
   * @param folder the mount point of the file system
   */
  record Files(String folder) implements Load {

    @Override
    public String tool() {
      return "fio";
    }

    @Override
    public String script(Duration time) {
      return """
          mountpoint --quiet -- %1$s || { echo 'the file system is not mounted on this node' >&2; exit 1; }
          folder=$(mktemp --directory %1$s/.cairn-load-XXXXXX) || exit 1
          trap 'rm -rf -- "$folder"' EXIT
          run() {
            fio --name=load --directory="$folder" --rw=randrw --rwmixread=70 --size=8M --numjobs=%2$d \\
              --fallocate=none "$@"
          }
          run --bs=1M --create_only=1 > /dev/null || exit 1
          run --bs=4k --sync=1 --time_based --runtime=%3$d --group_reporting --output-format=json"""
          .formatted(Shell.quote(folder), AT_ONCE, time.toSeconds());
    }

    // fio writes notes before the JSON (fio(1), --output-format)
    @Override
    public List<Figures> read(String out) {
      try {
        JsonNode job =
            JSON.readTree(out.substring(Math.max(0, out.indexOf('{')))).path("jobs").path(0);
        return job.isMissingNode()
            ? List.of()
            : Stream.of("read", "write").map(way -> figures(job, way)).toList();
      } catch (JacksonException _) {
        return List.of();
      }
    }

    private static Figures figures(JsonNode job, String way) {
      JsonNode seen = job.path(way);
      JsonNode within = seen.path("clat_ns").path("percentile");
      return new Figures(
          way + "s",
          seen.path("iops").asDouble(0),
          within.path("50.000000").asDouble(0) / 1e6,
          within.path("95.000000").asDouble(0) / 1e6,
          within.path("99.000000").asDouble(0) / 1e6,
          seen.path("clat_ns").path("max").asDouble(0) / 1e6,
          job.path("error").asLong(0));
    }
  }

  /**
   * An HTTP load that requests one page repeatedly.
   *
   * @param url of the page
   */
  record Pages(String url) implements Load {
    private static final Pattern DONE =
        Pattern.compile("(?m)^figures ([0-9.]+) ([0-9.]+) ([0-9.]+) ([0-9.]+) ([0-9.]+) (\\d+)$");

    @Override
    public String tool() {
      return "wrk";
    }

    // wrk counts in microseconds (its SCRIPTING file)
    @Override
    public String script(Duration time) {
      return """
          told=$(mktemp) || exit 1
          trap 'rm -f -- "$told"' EXIT
          cat > "$told" <<'END'
          done = function(all, latency, requests)
            local e = all.errors
            io.write(string.format("figures %%.1f %%.3f %%.3f %%.3f %%.3f %%d\\n", all.requests / all.duration * 1e6,
              latency:percentile(50) / 1000, latency:percentile(95) / 1000, latency:percentile(99) / 1000,
              latency.max / 1000, e.connect + e.read + e.write + e.status + e.timeout))
          end
          END
          wrk --threads 2 --connections %1$d --duration %2$ds --script "$told" -- %3$s"""
          .formatted(AT_ONCE * 4, time.toSeconds(), Shell.quote(url));
    }

    @Override
    public List<Figures> read(String out) {
      Matcher found = DONE.matcher(out);
      return found.find()
          ? List.of(
              new Figures(
                  "requests",
                  Double.parseDouble(found.group(1)),
                  Double.parseDouble(found.group(2)),
                  Double.parseDouble(found.group(3)),
                  Double.parseDouble(found.group(4)),
                  Double.parseDouble(found.group(5)),
                  Long.parseLong(found.group(6))))
          : List.of();
    }
  }

  /**
   * The measured performance; times in milliseconds.
   *
   * @param what the unit that was counted
   * @param half the median latency; likewise for the 95th and 99th percentile
   * @param errors the number of failed requests
   */
  record Figures(
      String what,
      double perSecond,
      double half,
      double most,
      double nearlyAll,
      double slowest,
      long errors) {}

  /** Parses {@code 60s}, {@code 5m} or {@code 1h}; empty if invalid or longer than a day. */
  static Optional<Duration> time(String text) {
    Matcher said = Pattern.compile("([1-9]\\d{0,4})([smh])").matcher(text);
    return said.matches()
        ? Optional.of(Duration.parse("PT" + said.group(1) + said.group(2)))
            .filter(time -> time.compareTo(Duration.ofDays(1)) <= 0)
        : Optional.empty();
  }
}
