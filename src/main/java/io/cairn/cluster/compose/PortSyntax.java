package io.cairn.cluster.compose;

import io.cairn.cluster.compose.Element.Scalar;
import io.cairn.cluster.yaml.Problems;
import io.cairn.diagnostic.ProblemCode;
import io.cairn.graph.ComposeProject;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The entries of {@code ports}; the short syntax is that of ParsePortSpec in go-connections. */
record PortSyntax(Consumer<Remark> remarks) {
  private static final Pattern SHORT =
      Pattern.compile("(?:(?:(.*):)?([^:]*):)?([^:/]+)(?:/(\\w*))?");
  private static final Pattern RANGE = Pattern.compile("(\\d{1,5})(?:-(\\d{1,5}))?");
  private static final String LOOPBACK = "127.0.0.1";
  private static final Set<String> ADDRESSES = Set.of("", "0.0.0.0", "::", "[::]", LOOPBACK);

  private record Range(int first, int last) {
    int size() {
      return last - first + 1;
    }
  }

  Optional<ComposeFile.Port> read(Element entry) {
    if (!(entry instanceof Scalar word)) {
      String place =
          "line "
              + entry.line()
              + ": "
              + Problems.quote(
                  entry
                      .word("published")
                      .or(() -> entry.word("target"))
                      .map(Scalar::written)
                      .orElse(""));
      return port(
          place,
          entry.textOf("host_ip"),
          range(entry.textOf("published"), place),
          entry.textOf("protocol"));
    }
    String place = word.toString();
    Matcher parts = SHORT.matcher(word.text());
    if (!parts.matches()) {
      throw invalid(place);
    }
    Range published = range(part(parts, 2), place);
    Range target = range(part(parts, 3), place);
    if (published.first() > 0 && target.size() > 1 && target.size() != published.size()) {
      throw invalid(place);
    }
    return port(place, part(parts, 1), published, part(parts, 4));
  }

  private Optional<ComposeFile.Port> port(
      String place, String address, Range range, String protocol) {
    if (!ADDRESSES.contains(address)) {
      return skip(
          new Remark(
              ProblemCode.COMPOSE_UNSUPPORTED,
              place + " is published on a specific address",
              "Cairn publishes the ports on the layer's floating IP.",
              "leave the address out, or use 127.0.0.1 for a port that only the node reaches"));
    }
    if (!protocol.matches("(?i)|tcp|udp")) {
      return skip(
          new Remark(
              ProblemCode.COMPOSE_UNSUPPORTED,
              place + " is neither TCP nor UDP",
              "Cairn forwards only these protocols.",
              "remove the port"));
    }
    if (range.first() == 0) {
      return skip(
          new Remark(
              ProblemCode.COMPOSE_RANDOM_PORT,
              place + " has no published number",
              "Docker chooses another one at each start, so Cairn does not forward it.",
              "if clients need it, name both ports, as in 8080:80"));
    }
    return Optional.of(
        new ComposeFile.Port(
            place,
            new ComposeProject.Published(
                range.first(),
                range.last(),
                protocol.equalsIgnoreCase("udp"),
                address.equals(LOOPBACK))));
  }

  private Optional<ComposeFile.Port> skip(Remark remark) {
    remarks.accept(remark);
    return Optional.empty();
  }

  private static Range range(String text, String place) {
    Matcher range = RANGE.matcher(text.isEmpty() ? "0" : text);
    if (!range.matches()) {
      throw invalid(place);
    }
    int first = Integer.parseInt(range.group(1));
    int last = range.group(2) == null ? first : Integer.parseInt(range.group(2));
    if (first > last || last > 65535) {
      throw invalid(place);
    }
    return new Range(first, last);
  }

  private static String part(Matcher parts, int group) {
    return Objects.requireNonNullElse(parts.group(group), "");
  }

  private static ReadFailure invalid(String place) {
    return ReadFailure.invalid(place + " is not a valid port mapping");
  }
}
