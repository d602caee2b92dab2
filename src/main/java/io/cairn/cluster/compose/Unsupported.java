package io.cairn.cluster.compose;

import io.cairn.cluster.compose.Element.Mapping;
import io.cairn.cluster.compose.Element.Scalar;
import io.cairn.diagnostic.ProblemCode;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The Compose features that do not work with one Docker daemon for each application. */
record Unsupported(Element root, Consumer<Remark> remarks) {
  static Remark merging(int line, String what) {
    return merging("line " + line + ": " + what);
  }

  static Remark merging(String seen) {
    return new Remark(
        ProblemCode.COMPOSE_UNSUPPORTED,
        seen,
        "Cairn reads a single Compose file.",
        "move those settings into the services of this file");
  }

  void service(Element service) {
    if (service.textOf("network_mode").equals("host")) {
      refuse(
          service.get("network_mode"),
          "the host's network as 'network_mode'",
          "The application has its own network namespace; clients reach only its published ports.",
          "replace 'network_mode' with 'ports'");
    }
    service
        .word("cgroup_parent")
        .ifPresent(
            parent ->
                refuse(
                    parent,
                    "'cgroup_parent'",
                    "A container outside the application's control group could keep running after a stop.",
                    "remove 'cgroup_parent'"));
    networks(service).forEach(name -> network(root.get("networks").get(name)));
  }

  private static Stream<String> networks(Element service) {
    List<Element> named = service.get("networks").items();
    if (named.isEmpty() && service.word("network_mode").isEmpty()) {
      return Stream.of("default");
    }
    return named.stream()
        .flatMap(
            each ->
                each instanceof Scalar name
                    ? Stream.of(name.text())
                    : each.entries().keySet().stream());
  }

  private void network(Element network) {
    external(
        network,
        "network",
        "remove 'external'; reach other applications through their published ports");
    if (Set.of("macvlan", "ipvlan").contains(network.textOf("driver"))) {
      refuse(
          network.get("driver"),
          "a macvlan or ipvlan network",
          "The application's network namespace has none of the node's interfaces.",
          "use a bridge network with 'ports', and give the layer an 'address'");
    }
  }

  void external(Element resource, String kind, String correction) {
    if (resource.get("external") instanceof Mapping || resource.isTrue("external")) {
      refuse(
          resource.get("external"),
          "an external " + kind,
          "The application has its own Docker daemon, in which nothing else creates it.",
          correction);
    }
  }

  private void refuse(Element at, String what, String why, String correction) {
    remarks.accept(
        new Remark(
            ProblemCode.COMPOSE_UNSUPPORTED, "line " + at.line() + ": " + what, why, correction));
  }
}
