package io.cairn.engine.compose;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.cluster.grammar.LocalFiles;
import io.cairn.contract.Context;
import io.cairn.contract.Health;
import io.cairn.contract.LayerState;
import io.cairn.contract.Stack;
import io.cairn.contract.snapshot.SnapshotName;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import io.cairn.engine.filesystem.FileSystemEngine;
import io.cairn.graph.ComposeApp;
import io.cairn.graph.FirewallPorts;
import io.cairn.graph.Sha256;
import io.cairn.graph.name.NodeName;
import io.cairn.plan.Plan;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ComposePlanTest {
  private static final String FILE = "services: { web: { image: 'web:1', ports: ['80:8080'] } }";
  private static final Map<String, String> PROJECT =
      Map.of("compose.yaml", FILE, ".env", "PASSWORD=swordfish\n");
  private static final Map<String, String> CHANGED =
      Map.of(
          "compose.yaml",
          FILE.replace(":1", ":2").replace("'80", "'81"),
          ".env",
          "PASSWORD=marlin\n");
  private static final NodeName ACTIVE = new NodeName("n1");
  private static final ComposeEngine ENGINE =
      new ComposeEngine(
          (storage, _) ->
              new UpdateSnapshot.Taken(
                  new SnapshotName("before"),
                  List.of(
                      Step.layer(storage.name(), "snapshot", ACTIVE)
                          .says("Snapshot", "requested")
                          .runs(Command.exec("true"))
                          .build())));

  static Stack blank(Map<String, String> files) {
    Stack stack =
        Stack.of(
                """
                r0:   { type: drbd, over: /dev/vdb, nodes: [n1, n2], prefer: n1 }
                data: { type: ext4, over: r0, mount: /srv/data }
                app:  { type: compose, over: data, file: compose.yaml }
                """,
                path ->
                    Optional.ofNullable(files.get(path))
                        .<LocalFiles.Result>map(
                            text ->
                                new LocalFiles.Bytes(
                                    ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8))))
                        .orElse(new LocalFiles.Unreadable("there is no such file")))
            .withDrbd(Map.of("r0", "n1"))
            .with(new FileSystemEngine())
            .with(ENGINE);
    List.of("n1", "n2").forEach(node -> stack.node(node).system("debian 13"));
    return stack;
  }

  /** n1 runs {@link #PROJECT}, and the workstation has these files. */
  private static Stack running(Map<String, String> files, String more) {
    Stack former = blank(PROJECT);
    Stack stack = blank(files);
    for (String node : List.of("n1", "n2")) {
      stack.node(node).filesOf(ENGINE.plan(former.context()), node);
      ComposeFiles.PACKAGES.forEach(name -> stack.node(node).installed(name, "1"));
    }
    List<String> lines = new ArrayList<>(List.of("unit active", "mounted", more));
    DeclaredVersion.of((ComposeApp) former.layer("app"), former.context().cluster())
        .orElseThrow()
        .settings()
        .forEach(line -> lines.add("setting " + line));
    PROJECT.forEach((path, text) -> lines.add("file " + Sha256.hex(text) + " 644 " + path));
    stack.node("n1").reply("compose:app", String.join("\n", lines));
    return stack;
  }

  private static List<String> ids(Context context) {
    return Stack.ids(Plan.of(ENGINE.plan(context)).steps());
  }

  @Test
  void theStandbyGetsOnlyThePackagesAndTheUnit() {
    assertThat(ids(blank(PROJECT).context()))
        .contains("app/deploy@n1")
        .filteredOn(id -> id.endsWith("@n2"))
        .containsExactly("docker/install@n2", "app/configure@n2");
  }

  @Test
  void aDockerOfTheAdministratorsIsNotMasked() {
    Stack stack = blank(PROJECT);
    assertThat(Stack.text(ENGINE.plan(stack.context()))).contains("systemctl mask");
    List.of("n1", "n2").forEach(node -> stack.node(node).installed("docker.io", "26"));
    assertThat(Stack.text(ENGINE.plan(stack.context()))).doesNotContain("systemctl mask");
  }

  @Test
  void anUnchangedOrUnreadableProjectNeedsNoStep() {
    assertThat(ids(running(PROJECT, "").context())).isEmpty();
    assertThat(ids(running(Map.of(), "").context())).isEmpty();
  }

  @Test
  void anUpdateFetchesThenTakesASnapshotAndShowsNoSecret() {
    Context context = running(CHANGED, "").context();

    assertThat(ids(context))
        .containsExactly(
            "app/prepare-files@n1", "app/prepare-images@n1", "data/snapshot@n1", "app/update@n1");
    assertThat(ENGINE.plan(context).toString())
        .contains(
            "-image web:1", "+image web:2", "+.env (changed)", "cairn snapshot restore app before")
        .doesNotContain("marlin", "UEFTU1dPUkQ9", Sha256.hex("PASSWORD=marlin\n"));
    assertThat(ENGINE.ports(ACTIVE, context))
        .extracting(FirewallPorts::first)
        .containsExactly(81, 80);
  }

  @Test
  void aRestoreDoesNotRepeatTheUpdate() {
    assertThat(ids(running(CHANGED, "").context().restoring())).isEmpty();
  }

  @Test
  void anInterruptedUpdateIsNotHealthy() {
    Context context = running(PROJECT, "unproven").context();

    assertThat(ENGINE.states(context))
        .extracting(LayerState::health)
        .containsExactly(Health.DEGRADED, Health.OK);
    assertThat(ids(context)).containsExactly("app/restart@n1");
  }

  @Test
  void aCheckoutWithoutItsVariablesIsRefused() {
    assertThat(ENGINE.check(running(Map.of("compose.yaml", FILE), "").context()))
        .extracting(Finding::code)
        .containsExactly("COMPOSE-02");
  }

  @Test
  void debian12IsRefused() {
    Stack stack = blank(PROJECT);
    stack.node("n2").system("debian 12");

    assertThat(ENGINE.check(stack.context()))
        .extracting(Finding::code)
        .containsExactly("COMPOSE-01");
  }
}
