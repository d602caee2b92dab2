package io.cairn.cluster.grammar;

import io.cairn.cluster.grammar.LayerType.ProvidedKind;
import io.cairn.graph.ComposeApp;
import io.cairn.graph.ComposeProject;
import io.cairn.graph.Layer;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The grammar of Compose applications. */
public final class ComposeGrammar {
  public static final String FILE = "file";
  public static final String JOBS = "jobs";

  static final LayerType COMPOSE =
      new LayerType(
          "compose",
          ProvidedKind.SERVICE,
          List.of(ProvidedKind.FILE_SYSTEM, ProvidedKind.ADDRESS, ProvidedKind.SERVICE),
          "Docker keeps its images and volumes on a file system that one node mounts at a time.",
          Form.of(
                  LayerGrammar.typeKey("compose"),
                  Key.required(
                      FILE,
                      new Shape.Text(TextRule.LOCAL_FILE),
                      "The Compose file, relative to the cluster file. Its variables come from the `.env` beside it.",
                      "wiki/compose.yaml"),
                  LayerGrammar.overSeveral(
                      "The file system for its images and volumes, at most one floating IP, and the services or applications that start before it.",
                      "[data, ip]"),
                  ShortFormGrammar.fileStorage(),
                  ShortFormGrammar.address(),
                  ReadyGrammar.ready(
                      "ready as soon as its containers run and are healthy",
                      "The check runs on the node; without a host it connects to a published port.",
                      "\"http://:80/\""),
                  ReadyGrammar.timeout(),
                  TimeoutGrammar.start("1h, then 5m"),
                  TimeoutGrammar.stop("each container's `stop_grace_period`"),
                  Key.optional(
                      JOBS,
                      new Shape.ListOf(TextRule.COMPOSE_SERVICE),
                      "none",
                      "The Compose services that may exit with status 0, such as a database migration.",
                      "[migrate]"),
                  Key.optional(
                      "revision",
                      new Shape.Text(TextRule.REVISION),
                      "none",
                      "Any text. After it changes, `apply` pulls all tags again, such as `latest`.",
                      "2026-05-01"),
                  BackupGrammar.trial(),
                  RehearsalGrammar.key(
                      "on the standby, where `cairn-compose-NAME` reaches the copy"))
              .instead("over", ShortFormGrammar.STORAGE),
          new LayerPage(
              "Compose application",
              """
          An application from an unmodified Compose file. It runs in its own Docker daemon, on the node
          where its file system is mounted.""",
              List.of(
                  "Copies the Compose file, `.env`, and the files that it refers to: `env_file`, configs, secrets, build contexts, and the sources of relative bind mounts that exist on the workstation.",
                  "Keeps images, named volumes and relative bind mounts on the file system. `check` names each mount outside it.",
                  "Forwards the published ports from the floating IP; a port on 127.0.0.1 answers only on the node. With a `provider`, the security group admits only those in `ready` and `firewall`.",
                  "Leaves the application as it is if a file cannot be read, so that a failover works from any workstation."),
              List.of(
                  "Several Compose files: `include`, `extends` with `file`, an override file.",
                  "`network_mode: host`, macvlan and ipvlan networks, anything `external`, `cgroup_parent`, and a port on a specific address other than 127.0.0.1.",
                  "A relative path or a symbolic link that leaves the Compose file's directory.",
                  "More than 500 files or 4 MiB."),
              """
          r0:   { type: drbd, over: /dev/disk/by-id/virtio-store1, nodes: [node1, node2], prefer: node1 }
          data: { type: ext4, over: r0, mount: /srv/wiki }
          wiki: { type: compose, file: wiki/compose.yaml, over: data, address: 10.1.0.30, ready: "http://:80/" }
          """),
          (name, over, layer) ->
              new ComposeApp(
                  name,
                  over,
                  FieldValues.text(layer, FILE),
                  Optional.empty(),
                  FieldValues.texts(layer, JOBS),
                  layer.word("revision").map(word -> word.text().strip()),
                  ReadyGrammar.read(layer),
                  TimeoutGrammar.read(layer),
                  RehearsalGrammar.read(layer)));

  private ComposeGrammar() {}

  /** The names of the draft's Compose applications. */
  public static List<String> layers(Draft draft) {
    return draft.layers().keySet().stream()
        .filter(name -> Draft.type(draft.layer(name)).word().equals("compose"))
        .toList();
  }

  static Layer withProject(Layer layer, Map<String, ComposeProject> projects) {
    return layer instanceof ComposeApp app
        ? new ComposeApp(
            app.name(),
            app.over(),
            app.file(),
            Optional.ofNullable(projects.get(app.name().toString())),
            app.jobs(),
            app.revision(),
            app.ready(),
            app.timeouts(),
            app.rehearsal())
        : layer;
  }
}
