package io.cairn.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.app.session.Invocation;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whether a checkout has seen the last revision. */
final class StaleCheckoutTest extends Checkouts {
  StaleCheckoutTest(@TempDir Path folder) throws IOException {
    super(folder);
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
