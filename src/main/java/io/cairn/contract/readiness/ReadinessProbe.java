package io.cairn.contract.readiness;

import io.cairn.contract.systemd.Units;
import io.cairn.contract.timeout.TimeLimits;
import io.cairn.graph.Application;
import io.cairn.graph.Cluster;
import io.cairn.graph.Readiness;
import io.cairn.graph.Timed;
import io.cairn.graph.TopLayer;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.Endpoint;
import io.cairn.graph.net.IpAddress;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The shell test for {@code ready}: whether a client gets an answer.
 *
 * <p>Each test is one simple command, installs nothing, and is ended after ten seconds. Its exit
 * status is 0 if the server answers, even with a refusal; {@link #STARTING} if it is alive but
 * still starting or replaying its log; anything else if it does not answer. For a port or a URL the
 * reason is one line on stderr, and the protocols are in the resource {@code ready.sh}. A command
 * has its own exit status and output.
 */
public final class ReadinessProbe {
  /** EX_TEMPFAIL of sysexits.h(3head). */
  public static final int STARTING = 75;

  private static final String SCRIPT =
      Shell.resource(ReadinessProbe.class, "ready.sh").replaceAll("(?m)^ *(?:#.*)?\\n", "");

  private ReadinessProbe() {}

  /** The test on the host on which the server runs. */
  public static String test(Readiness ready) {
    return local(ready, "");
  }

  /** The test of a service on that node; empty where it declares none. */
  public static Optional<String> test(Application service, NodeName node, Cluster cluster) {
    String floatingIp = cluster.floatingIp(service, node).map(IpAddress::toString).orElse("");
    return service.ready().map(ready -> local(ready, floatingIp));
  }

  /** The same where all nodes have one floating IP, or the service runs without it. */
  public static Optional<String> test(Application service, Cluster cluster) {
    String floatingIp = cluster.floatingIp(service).map(IpAddress::toString).orElse("");
    return service.ready().map(ready -> local(ready, floatingIp));
  }

  private static String local(Readiness ready, String floatingIp) {
    return ready
        .endpoint()
        .map(endpoint -> ask(endpoint, endpoint.host().orElse(""), floatingIp))
        .orElseGet(() -> "timeout 10 sh -c " + Shell.quote(ready.text()));
  }

  /**
   * The test inside a container. If its image has no bash, like Alpine's, the test only checks for
   * a listening port (proc(5), /proc/net/tcp; state 0A is TCP_LISTEN).
   */
  public static String inContainer(Readiness ready) {
    return ready
        .endpoint()
        .map(
            endpoint ->
                """
                if command -v bash > /dev/null; then exec "$@"; fi
                grep -s -q -E "^ *[0-9]+: [0-9A-F]+:%1$04X [0-9A-F]+:0000 0A " /proc/net/tcp /proc/net/tcp6 ||
                  { echo "port %1$d: nothing listens" >&2; exit 1; }"""
                    .formatted(endpoint.port()))
        .map(fallback -> "sh -c " + Shell.quote(fallback) + " ready " + test(ready))
        .orElseGet(() -> test(ready));
  }

  /**
   * The test from another host, against that address; empty for a command. The host of a URL is
   * only sent as HTTP's Host header. Remotely, a silent server of another protocol cannot be told
   * from a stopped one: on a well-known port both fail, and on any other both pass.
   */
  public static Optional<String> remote(Readiness ready, IpAddress address) {
    return ready.endpoint().map(endpoint -> ask(endpoint, address.toString(), ""));
  }

  // without --norc, bash reads ~/.bashrc when sshd is its ancestor (bash(1), INVOCATION)
  private static String ask(Endpoint endpoint, String host, String floatingIp) {
    String protocol = endpoint.protocol().scheme();
    return "timeout -k 1 10 bash --norc -c "
        + Shell.join(
            List.of(
                script(protocol),
                "ready",
                protocol,
                endpoint.isGuessed() ? "guess" : "strict",
                host,
                String.valueOf(endpoint.port()),
                floatingIp,
                endpoint.authority().orElse(""),
                endpoint.path()));
  }

  /** Without the functions for other protocols, since plans and runbooks print it. */
  private static String script(String protocol) {
    String needed =
        switch (protocol) {
          case "tcp", "mysql" -> "mysql_";
          case "http", "https" -> "http_";
          default -> "ask_" + protocol;
        };
    return Pattern.compile(
            "(?ms)^(?!ask_%s\\(|%s)(?:ask|mysql|http)_\\w+\\(\\) \\{$.*?^}\\n"
                .formatted(protocol, needed))
        .matcher(SCRIPT)
        .replaceAll("");
  }

  /**
   * Shell for a step that waits until the test succeeds, and fails with its last reason. The time
   * in which the server reports that it is starting does not count, up to an hour or the limit.
   */
  public static String await(Timed layer, String test) {
    return await(layer, test, Duration.ofSeconds(TimeLimits.of(layer).firstAnswer()));
  }

  /** Like {@link #await(Timed, String)}, with that limit for the time without an answer. */
  public static String await(TopLayer layer, String test, Duration limit) {
    return Script.of(
            """
            IFS=. read -r began _ < /proc/uptime
            alive=$began reported=$began
            until why=$(@test@ 2>&1 > /dev/null); do
              status=$?
              IFS=. read -r now _ < /proc/uptime
              [ $status != @startingStatus@ ] || alive=$now
              if [ $((now - alive)) -ge @startTimeout@ ] || [ $((now - began)) -ge @recoveryTimeout@ ]; then
                printf '%s\\n' "@layer@ runs and does not answer${why:+: $why}" >&2
                exit 1
              fi
              [ $((now - reported)) -lt 10 ] || { reported=$now; progress 'waiting until it answers'; }
              sleep 1
            done""")
        .withShell("test", test)
        .withShell("startingStatus", STARTING)
        .withShell("startTimeout", limit.toSeconds())
        .withShell("recoveryTimeout", Math.max(TimeLimits.RECOVERY, limit.toSeconds()))
        .withShell("layer", layer.name())
        .text();
  }

  /** The health check that runs the test, for a layer that declares {@code ready}. */
  public static HealthCheck healthCheck(TopLayer layer, String test, Cluster cluster) {
    return new HealthCheck(
        Units.active(layer, cluster).orElseThrow(), test, layer.ready().orElseThrow().timeout());
  }
}
