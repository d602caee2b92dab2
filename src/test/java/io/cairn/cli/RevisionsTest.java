package io.cairn.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.cairn.app.revision.Inputs;
import io.cairn.app.revision.PulledFiles;
import io.cairn.app.session.Invocation;
import io.cairn.cli.Desk.CommandResult;
import io.cairn.shell.Jackson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Revisions, pull, history and stale checkouts, with real shells as nodes, and the real git. */
@Timeout(120)
class RevisionsTest {
  private static final String NOT_SEEN = "has not seen";

  private static final String WITH_FILES =
      """
      cluster: erp
      nodes:
        node1: { ssh: root@10.1.0.5 }
        node2: { ssh: root@10.1.0.6 }
      networks:
        lan: { subnet: 10.1.0.0/24, interface: eth0 }
      layers:
        data: { type: btrfs, over: /dev/disk/by-id/virtio-data, nodes: [node1], mount: /srv/data }
        wiki: { type: compose, file: wiki/compose.yaml, over: data, address: 10.1.0.31, ready: 80 }
        proxy:
          type: service
          nodes: [node2]
          unit: nginx.service
          files:
            /etc/nginx/site.conf: { from: conf/site.conf }
            /etc/nginx/key: { from: key, secret: true }
      """;

  private static final String COMPOSE =
      """
      services:
        wiki:
          image: wiki:1
          ports: ["80:80"]
          env_file: app.env
          secrets: [token]
          environment: { A: "${PASSWORD}", B: hush-inline }
      secrets:
        token: { file: token.txt }
      """;

  private final Path folder;
  private final Desk desk;

  RevisionsTest(@TempDir Path folder) throws IOException {
    this.folder = folder;
    this.desk = new Desk(folder);
    sh("mkdir ann; cp cluster.yaml ann");
  }

  private void sh(String script) throws IOException {
    String prelude =
        """
        export GIT_CONFIG_GLOBAL=/dev/null GIT_AUTHOR_NAME=a GIT_AUTHOR_EMAIL=a@example.com
        export GIT_COMMITTER_NAME=a GIT_COMMITTER_EMAIL=a@example.com
        commit() { git -C "$1" commit -qam change; }
        edit() { echo "# $2" >> "$1/cluster.yaml"; }
        """;
    Process shell =
        new ProcessBuilder("sh", "-euc", prelude + script)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(shell.onExit().join().exitValue()).as(script + "\n" + output).isZero();
  }

  /** Runs the command in that checkout, expects the exit code, and returns both outputs. */
  private String cairn(int exit, String checkout, String command) {
    CommandResult said =
        desk.run((command + " -f " + folder.resolve(checkout + "/cluster.yaml")).split(" ", -1));
    assertThat(said.exit()).as("%s", said).isEqualTo(exit);
    return said.out() + said.err();
  }

  private String apply(String checkout) {
    return cairn(0, checkout, "apply --yes");
  }

  private Path record(String node, int number) {
    return desk.records(node).resolve("erp/" + number + ".json");
  }

  private JsonNode revision(int number) throws IOException {
    return Jackson.JSON.readTree(record("node1", number).toFile());
  }

  /** Ann has applied revision 2, and committed it; Bob's clone is from before that. */
  private void team() throws IOException {
    sh(
        "cd ann; git init -q; echo '*.journal' > .gitignore; git add .; commit .; git clone -q . ../bob");
    assertThat(apply("ann")).doesNotContain(NOT_SEEN);
    sh("edit ann second; commit ann");
    assertThat(apply("ann")).doesNotContain(NOT_SEEN);
  }

  private void declareFiles() throws IOException {
    Files.writeString(folder.resolve("ann/cluster.yaml"), WITH_FILES);
    sh("cd ann; mkdir conf wiki; echo 'listen 80;' > conf/site.conf; echo hush-key > key");
    Files.writeString(folder.resolve("ann/wiki/compose.yaml"), COMPOSE);
    sh(
        "cd ann/wiki; echo PASSWORD=hush-env > .env; echo C=hush-file > app.env; echo hush > token.txt");
  }

  @Test
  void aRevisionIsBegunUntilItsApplyHasSucceeded() throws IOException {
    sh("touch nodes/node1/store1.broken");
    cairn(1, "ann", "apply --yes");
    sh("rm nodes/node1/store1.broken");
    cairn(0, "ann", "apply --yes --target mysql");
    apply("ann");
    apply("ann");

    assertThat(revision(1).path("state").asText()).isEqualTo("begun");
    assertThat(revision(2).path("selection")).hasToString("[\"mysql\"]");
    assertThat(revision(3).path("state").asText()).isEqualTo("complete");
    assertThat(desk.file()).content().isEqualTo(revision(3).path("text").asText());
    assertThat(record("node2", 3)).hasSameTextualContentAs(record("node1", 3));
    assertThat(record("node1", 4)).doesNotExist();
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(record("node1", 3))))
        .isEqualTo("rw-------");
    assertThat(cairn(0, "ann", "history"))
        .containsPattern(
            "(?s)incomplete +cairn apply \\(revision 1\\).* complete +cairn apply \\(revision 3\\)")
        .hasLineCount(3);
  }

  @Test
  void aPlanThatWasNotApprovedIsNotRecorded() {
    cairn(1, "ann", "apply");
    assertThat(desk.records("node1")).doesNotExist();
  }

  @Test
  void aLaggingNodeGetsTheLastRevision() throws IOException {
    apply("ann");
    Files.delete(record("node2", 1));
    apply("ann");
    assertThat(record("node2", 1)).hasSameTextualContentAs(record("node1", 1));
  }

  @Test
  void aDamagedRecordIsSupersededAndOldOnesExpire() throws IOException {
    apply("ann");
    Files.writeString(record("node1", 2), "{");
    Files.writeString(record("node1", 50), "{");
    assertThat(apply("ann")).contains("revision 50 is damaged");
    assertThat(record("node2", 51)).exists();
    assertThat(record("node1", 2)).exists();
    assertThat(record("node1", 1)).doesNotExist();
  }

  @Test
  void aNodeThatCannotRecordStopsNothing() throws IOException {
    sh("touch nodes/node2-state");
    assertThat(apply("ann")).contains("revision 1 is not recorded on node2");
    assertThat(cairn(0, "ann", "move mysql node2 --yes")).contains("not in the history on node2");
  }

  @Test
  void aRecordThatBlocksStopsNothing() throws IOException {
    apply("ann");
    sh("rm nodes/node2/tools; mkfifo " + record("node2", 2));
    assertThat(apply("ann")).contains("the last revision on node2 cannot be read", "Applied");
  }

  @Test
  void historyMergesTheNodesThatAnswer() throws IOException {
    apply("ann");
    cairn(0, "ann", "move mysql node2 --yes");
    cairn(0, "ann", "move mysql node2 --yes");
    sh("sed -i '$d' nodes/node1-state/revisions/erp/history");
    assertThat(cairn(0, "ann", "history"))
        .contains(Invocation.user(), "cairn move mysql node2")
        .hasLineCount(2);

    sh("touch nodes/node1/dead");
    CommandResult said = desk.cairn("history", "--json");
    JsonNode json = Jackson.JSON.readTree(said.out());
    assertThat(said.exit()).isEqualTo(2);
    assertThat(json.findValuesAsText("command"))
        .containsExactly("cairn apply", "cairn move mysql node2");
    assertThat(json.path("unread")).hasToString("[\"node1\"]");
  }

  @Test
  void pullNeedsOneNodeAndNoSecretIsStored() throws IOException {
    declareFiles();
    apply("ann");
    sh("! grep -r hush nodes ann/cluster.yaml.journal");
    assertThat(revision(1).path("files").fieldNames())
        .toIterable()
        .containsExactly("conf/site.conf", "wiki/compose.yaml");

    sh("touch nodes/node1/dead");
    cairn(1, "night", "pull root@node1");
    assertThat(cairn(0, "night", "pull root@node2"))
        .contains("revision 1", "Not pulled: wiki/compose.yaml");
    assertThat(folder.resolve("night/cluster.yaml")).hasContent(WITH_FILES);
    assertThat(folder.resolve("night/conf/site.conf")).hasContent("listen 80;");
    assertThat(cairn(0, "night", "status")).contains("node1 does not answer");

    sh("rm nodes/node1/dead; edit night more");
    assertThat(apply("night")).doesNotContain(NOT_SEEN);
    assertThat(revision(2).path("files")).isEqualTo(revision(1).path("files"));
  }

  @Test
  void pullOverwritesNothing() throws IOException {
    assertThat(cairn(1, "night", "pull node1")).contains("has no readable revision");
    declareFiles();
    apply("ann");
    cairn(0, "ann", "pull node1");
    sh("mkdir -p night/conf; echo mine > night/conf/site.conf");
    assertThat(cairn(1, "night", "pull node1")).contains("site.conf", "differ");
    assertThat(folder.resolve("night/conf/site.conf")).hasContent("mine");
    assertThat(folder.resolve("night/cluster.yaml")).doesNotExist();
  }

  @Test
  void pullStaysInItsDirectory() throws IOException {
    sh("mkdir night outside; ln -s ../outside night/link");
    List<String> unsafe =
        List.of(
            "../a",
            "b/../../a",
            folder + "/outside/a",
            "~/a",
            "link/a",
            ".git/config",
            "cluster.yaml",
            "./cluster.yaml.journal",
            "",
            ".");
    SortedMap<String, Inputs.Input> files = new TreeMap<>();
    unsafe.forEach(name -> files.put(name, new Inputs.Input("", Optional.of("text"))));
    files.put("./conf/a", new Inputs.Input("", Optional.of("text")));
    Path file = folder.resolve("night/cluster.yaml");

    PulledFiles pulled = PulledFiles.of(new Inputs("", files), file);

    assertThat(pulled.texts()).containsOnlyKeys(folder.resolve("night/conf/a"), file);
    assertThat(pulled.omitted()).containsExactlyInAnyOrderElementsOf(unsafe);
  }

  @Test
  void clustersThatShareANodeHaveTheirOwnRevisions() throws IOException {
    apply("ann");
    sh("mkdir bob; sed 's/^cluster: erp/cluster: shop/' cluster.yaml > bob/cluster.yaml");
    assertThat(apply("bob")).doesNotContain(NOT_SEEN);
    assertThat(cairn(1, "night", "pull node1")).contains("erp, shop");
    cairn(0, "night", "pull node1 --name shop");
    sh("cmp night/cluster.yaml bob/cluster.yaml");
  }

  @Test
  void anEditAfterAGitPullProceeds() throws IOException {
    team();
    sh("git -C bob pull -q; edit bob third");
    assertThat(apply("bob")).doesNotContain(NOT_SEEN);
  }

  @Test
  void aRevertProceeds() throws IOException {
    team();
    sh("git -C bob pull -q; git -C bob revert --no-edit HEAD");
    assertThat(apply("bob")).doesNotContain(NOT_SEEN);
  }

  @Test
  void aFullFreshCloneProceeds() throws IOException {
    team();
    sh("cd ann; edit . third; commit .; git clone -q -c core.autocrlf=true . ../ci");
    assertThat(apply("ci")).doesNotContain(NOT_SEEN);
  }

  @Test
  void anOldCheckoutIsShownAuthorAndDifference() throws IOException {
    team();
    assertThat(apply("bob")).contains(NOT_SEEN + " revision 2 (" + Invocation.user(), "-# second");
    assertThat(record("node1", 3)).exists();
  }

  @Test
  void anOldEditedCheckoutIsNotSeenAndUnattendedRecordsNothing() throws IOException {
    team();
    sh("edit bob mine; commit bob");
    assertThat(cairn(0, "bob", "plan -o " + folder.resolve("saved"))).contains(NOT_SEEN);
    assertThat(cairn(0, "bob", "apply")).contains(NOT_SEEN, "+# mine", "Nothing to do");
    assertThat(record("node1", 3)).doesNotExist();
    assertThat(apply("bob")).contains(NOT_SEEN);
  }

  @Test
  void aColleaguesUncommittedApplyIsNotSeen() throws IOException {
    team();
    sh("git -C bob pull -q; edit ann uncommitted");
    apply("ann");
    assertThat(apply("bob")).contains(NOT_SEEN, "-# uncommitted");
  }

  @Test
  void aChangedFileInAShallowCloneIsNotSeen() throws IOException {
    team();
    sh("edit ann third; commit ann; git clone -q --depth 1 \"file://$PWD/ann\" ci");
    assertThat(apply("ci")).contains(NOT_SEEN);
  }

  @Test
  void aChangedFileWithoutGitAndJournalIsNotSeen() throws IOException {
    apply("ann");
    sh("mkdir bob; cp cluster.yaml bob; edit bob mine");
    assertThat(apply("bob")).contains(NOT_SEEN);
  }

  @Test
  void aSecondEditAfterOnesOwnUncommittedApplyProceeds() throws IOException {
    team();
    sh("edit ann third");
    apply("ann");
    sh("edit ann fourth");
    assertThat(apply("ann")).doesNotContain(NOT_SEEN);
  }

  @Test
  void theJournalDoesNotCountAtAnotherHead() throws IOException {
    team();
    sh("git -C ann checkout -q HEAD^");
    assertThat(apply("ann")).contains(NOT_SEEN);
  }

  @Test
  void aNamedFileCountsToo() throws IOException {
    declareFiles();
    sh("mkdir repo; mv ann repo; cd repo; git init -q; git add .; commit .; git clone -q . ../old");
    sh("echo 'listen 81;' > repo/ann/conf/site.conf; commit repo");
    apply("repo/ann");
    assertThat(cairn(0, "old/ann", "apply"))
        .contains(NOT_SEEN, "conf/site.conf differs", "-listen 81;");
    sh("git -C old pull -q; echo 'listen 82;' > old/ann/conf/site.conf");
    assertThat(apply("old/ann")).doesNotContain(NOT_SEEN);
    sh("sed -i s/wiki:1/wiki:0/ repo/ann/wiki/compose.yaml");
    assertThat(apply("repo/ann"))
        .contains(NOT_SEEN, "wiki/compose.yaml differs")
        .doesNotContain("hush");
  }

  @Test
  void nodesThatDisagreeCountAsNotSeen() throws IOException {
    apply("ann");
    sh("sed -i 's/Two servers/Both servers/' " + record("node2", 1));
    assertThat(apply("ann")).contains("disagree about revision 1", NOT_SEEN);
    assertThat(apply("ann")).doesNotContain(NOT_SEEN);
  }

  @Test
  void theNodesCopyRefusesUnlessItsRevisionIsNamed() throws IOException {
    team();
    sh("echo 'stale: refuse' >> ann/cluster.yaml; rm nodes/node1/tools");
    apply("ann");
    sh("rm nodes/node1/tools");
    assertThat(cairn(1, "bob", "apply --yes")).contains("cairn apply --over 3");
    assertThat(cairn(1, "bob", "apply --yes --over 2")).contains("the last revision is 3");
    cairn(2, "bob", "plan -o " + folder.resolve("saved"));
    cairn(1, "bob", "apply " + folder.resolve("saved"));
    assertThat(desk.marks("node1")).doesNotContain("tools");
    cairn(0, "bob", "apply --yes --over 3");
    assertThat(desk.marks("node1")).contains("tools");
  }

  @Test
  void aSavedPlanPinsTheRevision() throws IOException {
    team();
    Path saved = folder.resolve("saved");
    cairn(0, "ann", "plan -o " + saved);
    sh("git -C bob pull -q; edit bob third");
    apply("bob");
    assertThat(cairn(1, "ann", "apply " + saved))
        .contains("revision 3", "after the plan was saved");

    sh("sed -i '/\"revision\"/d' saved");
    assertThat(cairn(0, "ann", "apply " + saved)).contains(NOT_SEEN);
  }

  @Test
  void checkNeedsNoSecretsButAllOtherFiles() throws IOException {
    declareFiles();
    cairn(0, "ann", "check");
    sh("cd ann; rm key wiki/app.env wiki/token.txt");
    cairn(2, "ann", "check");
    assertThat(cairn(0, "ann", "check --without-secrets")).doesNotContain("not checked");
    sh("rm ann/wiki/.env");
    assertThat(cairn(0, "ann", "check --without-secrets")).contains("not checked");
    sh("rm ann/conf/site.conf ann/wiki/compose.yaml");
    assertThat(cairn(2, "ann", "check --without-secrets")).contains("FILE-140", "FILE-210");
  }
}
