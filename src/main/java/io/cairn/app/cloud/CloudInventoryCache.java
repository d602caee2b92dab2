package io.cairn.app.cloud;

import static io.cairn.shell.Jackson.JSON;

import io.cairn.app.port.Reporter;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.node.Fence;
import io.cairn.graph.node.InstanceNic;
import io.cairn.graph.node.ProvisionedNode;
import io.cairn.provider.lab.LabPaths;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The cloud's last answer about a cluster's instances, for a failover while its API is down. */
final class CloudInventoryCache {

  private final Path file;

  CloudInventoryCache(Cluster cluster) {
    this.file =
        LabPaths.ofUser(System.getenv())
            .state()
            .resolve("clouds")
            .resolve(cluster.name().text() + ".json");
  }

  /** Writes the cache; a failure is only a warning. */
  void keep(Map<NodeName, ProvisionedNode> made, Reporter reporter) {
    ObjectNode all = JSON.createObjectNode();
    made.forEach(
        (node, machine) -> {
          ObjectNode each = all.putObject(node.text());
          each.put("login", machine.login()).put("address", machine.address().toString());
          ObjectNode disks = each.putObject("disks");
          machine.disks().forEach((name, path) -> disks.put(name, path.text()));
          machine.fence().ifPresent(fence -> keep(fence, each.putObject("fence")));
          ArrayNode nics = each.putArray("nics");
          machine.nics().forEach(nic -> keep(nic, nics.addObject()));
        });
    try {
      Files.createDirectories(file.getParent());
      Files.writeString(file, all.toString());
    } catch (IOException e) {
      reporter.warn(file + " cannot be written: " + e.getMessage());
    }
  }

  private static void keep(InstanceNic nic, ObjectNode into) {
    into.put("address", nic.address().toString()).put("mac", nic.mac()).put("mtu", nic.mtu());
  }

  private static List<InstanceNic> nics(JsonNode kept) {
    List<InstanceNic> nics = new ArrayList<>();
    for (JsonNode nic : kept) {
      IpAddress address = IpAddress.parse(nic.path("address").asString("")).orElseThrow();
      nics.add(new InstanceNic(address, nic.path("mac").asString(""), nic.path("mtu").asInt(0)));
    }
    return nics;
  }

  private static void keep(Fence fence, ObjectNode into) {
    if (fence.protocol()
        instanceof
        Fence.Protocol.OpenStack(String project, String domain, String userDomain, String server)) {
      into.put("url", fence.address()).put("user", fence.user()).put("project", project);
      into.put("domain", domain).put("userDomain", userDomain).put("server", server);
    }
  }

  private static Optional<Fence> fence(JsonNode kept) {
    return kept.has("url")
        ? Optional.of(
            new Fence(
                kept.path("url").asString(""),
                kept.path("user").asString(""),
                new Fence.Protocol.OpenStack(
                    kept.path("project").asString(""),
                    kept.path("domain").asString(""),
                    kept.path("userDomain").asString(""),
                    kept.path("server").asString(""))))
        : Optional.empty();
  }

  /** The cached answer; empty if there is none. */
  Optional<Map<NodeName, ProvisionedNode>> read() {
    try {
      Map<NodeName, ProvisionedNode> made = new LinkedHashMap<>();
      for (Map.Entry<String, JsonNode> each : JSON.readTree(file.toFile()).properties()) {
        Map<String, DevicePath> disks = new LinkedHashMap<>();
        each.getValue()
            .path("disks")
            .properties()
            .forEach(
                disk -> disks.put(disk.getKey(), new DevicePath(disk.getValue().asString(""))));
        made.put(
            new NodeName(each.getKey()),
            new ProvisionedNode(
                each.getValue().path("login").asString(""),
                IpAddress.parse(each.getValue().path("address").asString("")).orElseThrow(),
                disks,
                Optional.of(each.getValue().path("fence")).flatMap(CloudInventoryCache::fence),
                nics(each.getValue().path("nics"))));
      }
      return made.isEmpty() ? Optional.empty() : Optional.of(made);
    } catch (JacksonException _) {
      return Optional.empty();
    }
  }
}
