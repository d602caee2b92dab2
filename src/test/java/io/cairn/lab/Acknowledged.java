package io.cairn.lab;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What a client on the lab VM {@code client} was told is written: on each line of a file the number
 * of a record, and when that was, in seconds since the epoch.
 */
final class Acknowledged {
  static final String FILE = "/root/acknowledged";

  /**
   * Appends the number of each record that was acknowledged, with the seconds since the epoch.
   * Without its pause it leaves an emulated node no time to ask a board.
   */
  private static final String WRITE =
      """
      cat > /root/write <<'SCRIPT'
      n=0
      while [ ! -e /root/stop ]; do
        timeout 2 bash -c 'exec 3<> /dev/tcp/10.1.0.30/7000 && echo '$((n + 1))' >&3 && read -t 2 said <&3 && [ "$said" = '$((n + 1))' ]' 2> /dev/null &&
          echo "$((n + 1)) $(date +%s.%N)" >> /root/acknowledged
        n=$((n + 1))
        sleep 0.5
      done
      SCRIPT
      rm -f /root/stop /root/acknowledged
      setsid -f bash /root/write > /dev/null 2>&1 < /dev/null""";

  private Acknowledged() {}

  /** Has the client write to the service of bench/support/log-service.sh, at 10.1.0.30. */
  static void begin(Program program) {
    program.on("client", WRITE).exits(0);
  }

  /** Ends that client; every record that it was told of must be in the log on that node. */
  static void areKeptOn(Program program, String node) {
    program.on("client", "touch /root/stop").exits(0);
    String told = program.on("client", "cut -d ' ' -f 1 " + FILE).exits(0).text();
    assertThat(program.on(node, "cat /srv/data/log").exits(0).text().lines().toList())
        .containsAll(told.lines().toList());
  }

  /** Waits until there are so many more than now. */
  static void await(Program program, int more) {
    program
        .on(
            "client",
            """
            count() { wc -l < %1$s 2> /dev/null || echo 0; }
            begun=$(count) waited=0
            until [ "$(count)" -ge $((begun + %2$d)) ]; do
              [ $waited -lt 600 ] || { tail -n 3 %1$s; exit 1; }
              waited=$((waited + 1)); sleep 1
            done"""
                .formatted(FILE, more))
        .exits(0);
  }

  /** The longest time between two of them, in seconds. */
  static String silence(Program program) {
    return program
        .on(
            "client",
            "awk 'NR > 1 && $2 - last > most { most = $2 - last } { last = $2 } END { printf \"%.1f\", most }' "
                + FILE)
        .exits(0)
        .text();
  }
}
