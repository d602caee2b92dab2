package io.cairn.engine.service;

import io.cairn.contract.fact.Probe;
import io.cairn.contract.fact.SharedQuery;
import io.cairn.contract.readiness.ReadinessProbe;
import io.cairn.contract.readiness.ReadyState;
import io.cairn.contract.systemd.MemberUnits;
import io.cairn.contract.systemd.UnitProperties;
import io.cairn.contract.systemd.Units;
import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.graph.Service;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;

/** The probes for services. */
final class ServiceProbes {
  private ServiceProbes() {}

  static String service(Service layer) {
    return "service:" + layer.name();
  }

  static List<Probe> of(Cluster cluster, NodeName node) {
    List<Probe> probes = new ArrayList<>();
    for (Service layer : only(cluster.bottomUpOn(node))) {
      probes.add(Probe.file(ServiceUnit.path(layer)));
      probes.add(
          new Probe(service(layer), script(layer, node, cluster), List.of(layer.unit()))
              .sharing(shared(layer, cluster))
              .withPreview(ReadyState.preview(layer.name().text(), layer.unit())));
      MariadbGuard.script(layer, cluster).ifPresent(file -> probes.add(file.probe()));
      if (!layer.files().isEmpty()) {
        probes.add(FileChanges.probe(layer));
      }
    }
    if (ServiceRestoreCheck.isOn(node, cluster)) {
      probes.add(ServiceRestoreCheck.file().probe());
    }
    if (DpkgWrapper.isOn(node, cluster)) {
      DpkgWrapper.FILES.forEach(file -> probes.add(file.probe()));
    }
    if (PostgresqlGuard.isOn(node, cluster)) {
      PostgresqlGuard.files(node, cluster).forEach(file -> probes.add(file.probe()));
    }
    return List.copyOf(probes);
  }

  private static List<SharedQuery> shared(Service layer, Cluster cluster) {
    List<SharedQuery> queries = new ArrayList<>(Ids.shared(layer));
    if (!Units.startsAtBoot(layer, cluster)) {
      queries.add(UnitProperties.of(layer.unit()));
    }
    if (PortConflict.port(layer, cluster).isPresent()) {
      queries.add(Listeners.SOCKETS);
    }
    return queries;
  }

  private static String script(Service layer, NodeName node, Cluster cluster) {
    StringBuilder script =
        new StringBuilder(
            """
            unit %s; printf 'unit %%s\\nenabled %%s\\nresult %%s\\n' "$active" "$enabled" "$result"
            """
                .formatted(Shell.quote(layer.unit())));
    script.append(UnitProperties.lookUp(layer.unit()));
    // a unit that consists of no others has no members
    script.append(
        ReadinessProbe.test(layer, node, cluster)
            .map(ReadyState::probe)
            .orElseGet(
                () ->
                    "[ \"$active\" != active ] || is_described ConsistsOf= || { %s; } > /dev/null 2>&1 || echo 'silent yes'\n"
                        .formatted(MemberUnits.work(Shell.quote(layer.unit())))));
    if (!Units.startsAtBoot(layer, cluster)) {
      script.append(new ServiceTriggers(layer, cluster).probe());
    }
    script.append(new Listeners(layer, cluster).probe());
    script.append(PortConflict.inSurvey(layer, cluster));
    script.append(Drift.probe(layer));
    script.append(Certificates.probe(layer));
    script.append(PostgresqlClusters.probe(layer, cluster));
    script.append(PostgresqlLocales.probe(layer, cluster));
    DataSurvey.of(layer, cluster).map(DataSurvey::probe).ifPresent(script::append);
    script.append(Ids.probe(layer, ServiceUnit.mounts(layer, cluster)));
    return script.toString();
  }

  static List<Service> only(List<Layer> layers) {
    return layers.stream().filter(Service.class::isInstance).map(Service.class::cast).toList();
  }
}
