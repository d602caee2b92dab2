package io.cairn.provider.openstack;

import io.cairn.diagnostic.Finding;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.node.Node;
import io.cairn.graph.node.Provider;
import io.cairn.graph.node.ProvisionedNode;
import io.cairn.provider.openstack.CloudStep.Until;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The cluster's instances in the cloud that its file names, at one point in time. */
public final class OpenStackCloud {
  private static final Duration LONGEST = Duration.ofMinutes(15);

  private final Cluster cluster;
  private final Provider.OpenStack cloud;
  private final Client client;
  private final CloudFacts facts;

  /** Queried on first use: most commands create no instance. */
  private Optional<BootSource> boot = Optional.empty();

  private OpenStackCloud(Cluster cluster, Provider.OpenStack cloud, CloudFacts facts) {
    this.cluster = cluster;
    this.cloud = cloud;
    this.client = new Client(cloud.cloud());
    this.facts = facts;
  }

  /** Queries the cloud; empty if the file declares none. */
  public static Optional<OpenStackCloud> ask(Cluster cluster) {
    return cluster
        .provider()
        .map(
            provider ->
                switch (provider) {
                  case Provider.OpenStack cloud ->
                      new OpenStackCloud(
                          cluster,
                          cloud,
                          CloudFacts.ask(new Client(cloud.cloud()), new ResourceNames(cluster)));
                });
  }

  /**
   * An operation in the cloud, with its description and command.
   *
   * @param mark the plan symbol: {@code +} creates, {@code ~} changes, {@code -} deletes
   * @param line the command as text for bash
   */
  public record Task(String mark, String says, List<String> command, String line) {
    public Task {
      command = List.copyOf(command);
    }
  }

  /** A listener for the progress of tasks. */
  @FunctionalInterface
  public interface Listener {
    void begins(Task task);

    /** Called when a task ends; {@code failure} is empty on success. */
    default void ends(Task task, Duration took, Optional<String> failure) {}
  }

  /**
   * The tasks to do; throws {@link CloudFailure} if the file asks for something that the cloud
   * cannot do.
   */
  public List<Task> missing() {
    return Stream.of(steps(), ports().attach(client), obsolete())
        .flatMap(List::stream)
        .map(this::task)
        .toList();
  }

  /** Queries the cloud again. */
  public OpenStackCloud again() {
    return new OpenStackCloud(cluster, cloud, CloudFacts.ask(client, new ResourceNames(cluster)));
  }

  /** The warnings and notes about the existing resources. */
  public List<Finding> findings() {
    return Stream.of(
            new Networks(cluster, cloud, facts).findings(),
            ports().findings(),
            Placement.ask(cluster, facts, client).findings(),
            ResourceDrift.ask(cluster, cloud, facts, client).findings(declaredKey()))
        .flatMap(List::stream)
        .toList();
  }

  private InstancePorts ports() {
    return new InstancePorts(cluster, cloud, facts);
  }

  private List<CloudStep> obsolete() {
    return new FloatingIpPorts(cluster, cloud, facts).release();
  }

  /** The tasks that delete all of the cluster's resources. */
  public List<Task> removal() {
    return planner().removal().stream().map(this::task).toList();
  }

  private Task task(CloudStep step) {
    return new Task(
        step.mark(),
        step.says(),
        Client.shown(client.argv(step.command())),
        client.line(step.command()));
  }

  private CloudPlanner planner() {
    return new CloudPlanner(cluster, cloud, facts, client);
  }

  private List<CloudStep> steps() {
    CloudPlanner planner = planner();
    List<String> larger = new Volumes(cluster, facts).tooLarge();
    if (!larger.isEmpty()) {
      throw new CloudFailure(
          String.join(", ", larger)
              + ", and a cloud volume cannot shrink. Declare its current size.");
    }
    mustBeSound(CloudFacts.Kind.SERVER);
    mustBeSound(CloudFacts.Kind.VOLUME);
    return planner.steps(publicKey(), boot());
  }

  private BootSource boot() {
    if (boot.isEmpty()) {
      boot =
          Optional.of(BootSource.ask(client, cloud, absent().stream().map(cluster::node).toList()));
    }
    return boot.orElseThrow();
  }

  /** Rejects a resource in the error state: it still exists, and blocks its own recreation. */
  private void mustBeSound(CloudFacts.Kind kind) {
    for (JsonNode row : facts.all(kind)) {
      if (CloudFacts.text(row, "Status").equals("error_extending")) {
        throw new CloudFailure(
            "the cloud could not enlarge %s, which keeps its data. Ask the cloud's operator to reset the volume's state."
                .formatted(CloudFacts.text(row, "Name")));
      }
      if (CloudFacts.text(row, "Status").equalsIgnoreCase("error")) {
        String name = CloudFacts.text(row, "Name");
        String command = String.join(" ", client.argv(kind.words()));
        throw new CloudFailure(
            """
            %1$s is in the state %2$s. See why: %3$s show %1$s
            If its data is not needed, recreate it: %3$s delete %1$s, then cairn apply\
            """
                .formatted(name, CloudFacts.text(row, "Status"), command));
      }
    }
  }

  /**
   * Checks that the cloud has the declared flavors and volume types, and enough quota for the
   * missing resources; throws {@link CloudFailure} if not.
   */
  public void requireQuota() {
    List<CloudStep> steps = steps();
    CloudCatalog.require(steps, client);
    QuotaDemand needs = QuotaDemand.of(steps, new Volumes(cluster, facts).growth(), boot()::flavor);
    List<String> lacking =
        needs.all().isEmpty() ? List.of() : ProjectQuota.ask(client, needs).lacking(needs.all());
    if (!lacking.isEmpty()) {
      throw new CloudFailure(
          """
          this would exceed the project's quota in the cloud '%s':
            %s
          Request a higher quota, or release unused resources. Nothing was changed.\
          """
              .formatted(cloud.cloud(), String.join("\n  ", lacking)));
    }
  }

  /** Whether an existing volume will be enlarged. */
  public boolean enlarges() {
    return new Volumes(cluster, facts).growth() > 0;
  }

  /** The nodes whose instances do not exist yet. */
  public List<NodeName> absent() {
    return CloudPlanner.missing(cluster, facts);
  }

  /** Creates and updates the missing resources, without releasing former addresses. */
  public void make(Listener listener) {
    List<CloudStep> steps = steps();
    facts.unfinished().forEach(this::await);
    run(steps, listener);
  }

  /** Whether an instance lacks its port in a secondary network. */
  public boolean lacksPorts() {
    return !ports().attach(client).isEmpty();
  }

  /** Attaches the ports in secondary networks, after {@link #make} and the first logins. */
  public void attachPorts(Listener listener) {
    run(ports().attach(client), listener);
  }

  /** Releases the addresses that the file no longer declares, once no instance uses them. */
  public void giveBack(Listener listener) {
    run(obsolete(), listener);
  }

  /** Deletes all of the cluster's resources. */
  public void remove(Listener listener) {
    run(planner().removal(), listener);
  }

  /** Runs the steps. Instances start in parallel, and are awaited when a step needs one. */
  private void run(List<CloudStep> steps, Listener listener) {
    List<Until.Status> starting = new ArrayList<>();
    for (CloudStep step : steps) {
      if (step.needsMachine()) {
        starting.forEach(this::await);
        starting.clear();
      }
      Task task = task(step);
      listener.begins(task);
      long start = System.nanoTime();
      String output;
      try {
        output = client.run(step.command());
      } catch (CloudFailure e) {
        listener.ends(task, since(start), Optional.ofNullable(e.getMessage()));
        throw e;
      }
      listener.ends(task, since(start), Optional.empty());
      if (step.until() instanceof Until.Status wanted) {
        if (wanted.kind() == CloudFacts.Kind.SERVER) {
          starting.add(new Until.Status(wanted.kind(), output.strip(), wanted.status()));
        } else {
          await(wanted);
        }
      }
    }
    starting.forEach(this::await);
  }

  private static Duration since(long start) {
    return Duration.ofNanos(System.nanoTime() - start);
  }

  private void await(Until.Status wanted) {
    long end = System.nanoTime() + LONGEST.toNanos();
    String status = "";
    while (System.nanoTime() < end) {
      List<String> show =
          Stream.of(
                  wanted.kind().words(),
                  List.of("show", "-f", "value", "-c", "status", wanted.name()))
              .flatMap(List::stream)
              .toList();
      status = client.run(show).strip();
      if (status.equals(wanted.status())) {
        return;
      }
      // such as error_extending (cinder/volume/manager.py)
      if (status.toLowerCase(Locale.ROOT).startsWith("error")) {
        throw new CloudFailure(
            "%s is in the state %s. For the cause, run: openstack --os-cloud %s %s show %s"
                .formatted(
                    wanted.name(),
                    status,
                    cloud.cloud(),
                    String.join(" ", wanted.kind().words()),
                    wanted.name()));
      }
      try {
        Thread.sleep(Duration.ofSeconds(2));
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new CloudFailure("interrupted while waiting for the cloud", e);
      }
    }
    throw new CloudFailure(
        "%s is %s after %d minutes, not %s"
            .formatted(wanted.name(), status, LONGEST.toMinutes(), wanted.status()));
  }

  /** The connection details of the existing instances. */
  public Map<NodeName, ProvisionedNode> made() {
    Map<NodeName, ProvisionedNode> made = new LinkedHashMap<>();
    ResourceNames names = new ResourceNames(cluster);
    Optional<Account> account = cloud.fence().map(_ -> Account.ask(client));
    for (Node node : CloudPlanner.machines(cluster)) {
      String port = names.port(node.name());
      facts
          .address(port)
          .filter(_ -> facts.has(CloudFacts.Kind.SERVER, node.name().text()))
          .flatMap(IpAddress::parse)
          .ifPresent(
              address ->
                  made.put(
                      node.name(),
                      new ProvisionedNode(
                          cloud.user() + "@" + facts.floating(port).orElse(address.toString()),
                          address,
                          disks(node, names),
                          account.map(
                              at -> at.fence(cloud.fence().orElseThrow(), server(node.name()))),
                          ports().nics(node))));
    }
    return made;
  }

  /** The console log of the node's instance; throws {@link CloudFailure} if it is unavailable. */
  public ConsoleLog console(NodeName node) {
    return new ConsoleLog(client.run(List.of("console", "log", "show", server(node))));
  }

  private String server(NodeName node) {
    return facts
        .row(CloudFacts.Kind.SERVER, node.text())
        .map(row -> CloudFacts.text(row, "ID"))
        .orElse("");
  }

  private Map<String, DevicePath> disks(Node node, ResourceNames names) {
    DiskBus bus =
        DiskBus.ofInstance(facts.row(CloudFacts.Kind.SERVER, node.name().text()).orElseThrow());
    Map<String, DevicePath> disks = new LinkedHashMap<>();
    for (String disk : node.machine().orElseThrow().disks().keySet()) {
      facts
          .row(CloudFacts.Kind.VOLUME, names.volume(node.name(), disk))
          .map(row -> CloudFacts.text(row, "ID"))
          .ifPresent(id -> disks.put(disk, bus.path(id)));
    }
    return disks;
  }

  /** The public addresses of the layers that have one. */
  public Map<LayerName, String> outside() {
    return new FloatingIpPorts(cluster, cloud, facts).outside();
  }

  /** The text of the declared public key. The default key differs between administrators. */
  private String declaredKey() {
    try {
      return cloud.key().isPresent()
          ? Files.readString(Path.of(publicKey()), StandardCharsets.ISO_8859_1)
          : "";
    } catch (IOException e) {
      throw new CloudFailure(publicKey() + " cannot be read: " + e.getMessage(), e);
    }
  }

  /** The declared public key file, or else the user's default one. */
  private String publicKey() {
    Path home = Path.of(System.getProperty("user.home"));
    Path directory = home.resolve(".ssh");
    return cloud
        .key()
        .map(file -> Stream.of(file.startsWith("~") ? home + file.substring(1) : file))
        .orElseGet(
            () ->
                Stream.of("id_ed25519.pub", "id_ecdsa.pub", "id_rsa.pub")
                    .map(name -> directory.resolve(name).toString()))
        .map(Path::of)
        .filter(Files::isReadable)
        .map(Path::toString)
        .findFirst()
        .orElseThrow(
            () ->
                new CloudFailure(
                    "there is no SSH public key for the instances: %s. To create one: ssh-keygen"
                        .formatted(cloud.key().orElse(directory + "/id_ed25519.pub"))));
  }
}
