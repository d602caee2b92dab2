package io.cairn.engine.drbd.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Context;
import io.cairn.contract.Stack;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import io.cairn.engine.drbd.DrbdEngine;
import io.cairn.engine.drbd.Nodes;
import io.cairn.engine.drbd.state.DrbdFacts;
import io.cairn.engine.filesystem.FileSystemEngine;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.plan.Plan;
import io.cairn.shell.Reply;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * A third copy comes to a resource that is in use, at each point at which that can have stopped.
 */
class StackedResourceInsertionTest {
  private static final String CLUSTER =
      """
      cluster: three
      nodes:
        near1: { ssh: root@10.1.0.5, address: 10.0.254.1 }
        near2: { ssh: root@10.1.0.6, address: 10.0.254.2 }
        far:   { ssh: root@10.1.0.7, address: 10.0.254.3 }
      networks:
        replication: { subnet: 10.0.254.0/24, interface: eth1 }
        lan: { subnet: 10.1.0.0/24, interface: eth0 }
      layers:
        r0:    { type: drbd, over: /dev/disk/by-id/virtio-store, nodes: [near1, near2], prefer: near1 }
      """;
  private static final String BEFORE = "  files: { type: ext4, over: r0, mount: /srv/files }\n";
  private static final String AFTER =
      """
        r3:    { type: drbd, over: { near1: r0, near2: r0, far: /dev/disk/by-id/virtio-store }, PREFER address: 10.0.254.9 }
        files: { type: ext4, over: r3, mount: /srv/files }
      """;
  private static final String IDS =
      "944251C7D134723E:0000000000000000:0000000000000000:0000000000000000:1:1:0:1:0:0:0";
  private static final String NEW =
      "0000000000000004:0000000000000000:0000000000000000:0000000000000000:0:0:0:0:0:0:0";

  /** What differs from the pair being whole, in use on near1, and the third node blank. */
  private static final class Pair {
    private String file = CLUSTER + AFTER.replace("PREFER", "prefer: near1,");
    private String here = "signature ext4 5e0c\n";
    private String there = "device /dev/vdb 1073741824\nzero 1073741824 2000\n";
    private String roles = "Primary/Secondary";
    private String point = "mounted\nsize 1073676288\nleast 20000000\n";
    private String extra = "";
    private boolean isFarThere = true;

    private Context context() {
      List<Step> first = first();
      Stack stack = stack(file);
      for (String node : List.of("near1", "near2", "far")) {
        if (node.equals("far") && !isFarThere) {
          continue;
        }
        var facts = node(stack, node);
        if (!node.equals("far")) {
          facts
              .filesOf(first, node)
              .disk("/dev/drbd0", "1048540K")
              .reply(DrbdFacts.FILES_PROBE, Nodes.listed(first, node) + extra)
              .reply(DrbdFacts.PROC_PROBE, proc(node.equals("near1") ? roles : turned(roles)))
              .reply(
                  "drbd:r0",
                  "device /dev/vdb 1073741824\nsecret 5e5e\nsignature ext4 5e0c\nids "
                      + IDS
                      + "\nunit cairn-drbd-r0.service enabled active\nunit cairn-boot-r0.service enabled inactive\nunit cairn-primary-r0.service static active\n"
                      + "text /var/lib/cairn/holder/r0 since 2026-11-20T14:00:00Z\n");
        }
      }
      stack
          .node("near1")
          .reply("filesystem:point:files", point)
          .reply("drbd:r3", "device /dev/drbd0 1073704960\n" + here);
      if (point.startsWith("mounted")) {
        stack.node("near1").mount("/srv/files", "/dev/drbd0", "ext4", "rw");
      }
      stack
          .node("near2")
          .reply("filesystem:point:files", "directory ----i---------e-------\n")
          .reply("drbd:r3", "device /dev/drbd0 0\nunreadable it is secondary\n");
      if (isFarThere) {
        stack.node("far").reply("drbd:r3", there).reply("filesystem:point:files", "absent\n");
      }
      return stack.context();
    }

    private static Stack stack(String file) {
      return Stack.file(file).with(new DrbdEngine()).with(new FileSystemEngine());
    }

    private static Stack.NodeFactsBuilder node(Stack stack, String node) {
      return stack
          .node(node)
          .hostName(node)
          .disk("/dev/vdb", "1G")
          .link("/dev/disk/by-id/virtio-store", "/dev/vdb")
          .reply(DrbdFacts.PROC_PROBE, new Reply(3, "", ""))
          .reply(DrbdFacts.NODE_PROBE, "module 8.4.11\nutils 9.22.0\nstock disabled\n")
          .reply(DrbdFacts.FILES_PROBE, "");
    }

    /** What the two-node file had written. */
    private static List<Step> first() {
      Stack stack = stack(CLUSTER + BEFORE);
      for (String node : List.of("near1", "near2")) {
        node(stack, node).reply("drbd:r0", Nodes.BLANK);
      }
      node(stack, "far");
      Context context = stack.context();
      List<Step> steps = new ArrayList<>(new DrbdEngine().plan(context));
      steps.addAll(new FileSystemEngine().plan(context));
      return steps;
    }

    private static String turned(String roles) {
      return roles.replaceAll("(.*)/(.*)", "$2/$1");
    }

    private static String proc(String roles) {
      return "version: 8.4.11 (api:1/proto:86-101)\n 0: cs:Connected ro:"
          + roles
          + " ds:UpToDate/UpToDate C r-----\n    ns:0 nr:0 dw:0 dr:0 al:8 bm:0 lo:0 pe:0 ua:0 ap:0 ep:1 wo:f oos:0\n";
    }
  }

  private static Plan plan(Context context) {
    List<Step> steps = new ArrayList<>(new DrbdEngine().plan(context));
    steps.addAll(new FileSystemEngine().plan(context));
    return Plan.of(steps);
  }

  private static List<Finding> errors(Context context) {
    List<Finding> findings = new ArrayList<>(new DrbdEngine().check(context));
    findings.addAll(new FileSystemEngine().check(context));
    return findings.stream().filter(f -> f.severity() == Finding.Severity.ERROR).toList();
  }

  private static Step step(Plan plan, String id) {
    return plan.steps().stream().filter(one -> one.id().equals(id)).findFirst().orElseThrow();
  }

  private static final NodeName NEAR1 = new NodeName("near1");
  private static final NodeName NEAR2 = new NodeName("near2");
  private static final LayerName FILES = new LayerName("files");

  private static List<String> ids(Context context, String... but) {
    return plan(context).steps().stream()
        .map(Step::id)
        .filter(id -> !id.startsWith("drbd/") && !List.of(but).contains(id))
        .toList();
  }

  @Test
  void comesBetweenWhatIsThereAndNothingChangesItsName() {
    Context context = new Pair().context();
    assertThat(errors(context)).isEmpty();
    assertThat(ids(context, "r0/unmark@near2", "files/prepare@far"))
        .containsExactly(
            "r3/secret@near1",
            "r3/secret@far",
            "r3/secret@near2",
            "r3/configure@near1",
            "r3/configure@far",
            "r3/create-metadata@far",
            "r3/configure@near2",
            "r3/up@far",
            "files/hold@near1",
            "files/hold@near2",
            "files/unmount@near1",
            "files/shrink@near1",
            "r3/put-in@near1",
            "r0/configure@near1",
            "r0/configure@near2",
            "r3/up@near1",
            "r3/connect@near1",
            "r3/promote@near1",
            "files/release@near1",
            "files/release@near2",
            "files/mount@near1",
            "r3/await-sync@far");
  }

  @Test
  void metadataComeOnlyWhenNeitherNodeCanMountBelowThem() {
    Plan plan = plan(new Pair().context());
    Step putIn = step(plan, "r3/put-in@near1");
    assertThat(putIn.needs())
        .contains(
            Condition.held(FILES, NEAR1),
            Condition.held(FILES, NEAR2),
            Condition.stopped(FILES, NEAR1),
            Condition.shrunk(FILES, NEAR1));
    assertThat(plan.after("r3/put-in@near1"))
        .contains("files/hold@near1", "files/hold@near2", "files/unmount@near1");
    assertThat(putIn.guards())
        .extracting(guard -> guard.what())
        .anyMatch(what -> what.contains("ext4 file system labelled files, which uses at most"))
        .contains("r3 was never primary on /dev/drbd0", "r0 is primary on this node");
  }

  @Test
  void whatIsInUseIsNotStoppedBeforeTheThirdNodeIsReady() {
    Plan plan = plan(new Pair().context());
    assertThat(plan.after("files/hold@near1")).contains("r3/up@far");
    assertThat(plan.after("files/unmount@near1")).contains("files/hold@near1");
  }

  @Test
  void leavesAFileSystemAloneThatLeavesRoomAlready() {
    Pair pair = new Pair();
    pair.point = "mounted\nsize 1069547520\nleast 1069547520\n";
    assertThat(ids(pair.context()))
        .contains("r3/put-in@near1")
        .doesNotContain("files/shrink@near1");
  }

  @Test
  void refusesAFullFileSystemAndSaysWhereRoomIsHad() {
    Pair pair = new Pair();
    pair.point = "mounted\nsize 1073676288\nleast 1073676288\n";
    assertThat(errors(pair.context()))
        .singleElement()
        .satisfies(
            finding -> {
              assertThat(finding.code()).isEqualTo("DRBD-38");
              assertThat(finding.why()).contains("files is completely full");
              assertThat(finding.correction()).contains("by 4M (8M for 100G and above)");
            });
  }

  @Test
  void stopsNothingWhileOneOfTheThreeIsAway() {
    Pair pair = new Pair();
    pair.isFarThere = false;
    // with an error nothing of a plan runs
    assertThat(errors(pair.context()))
        .singleElement()
        .satisfies(
            finding -> {
              assertThat(finding.code()).isEqualTo("DRBD-38");
              assertThat(finding.why()).startsWith("far does not answer");
            });
  }

  /** The power went between making the metadata and giving them a history. */
  @Test
  void metadataWithoutAHistoryAreNotTakenForABlankCopy() {
    for (String prefer : List.of("prefer: far,", "prefer: near1,")) {
      Pair pair = new Pair();
      pair.file = CLUSTER + AFTER.replace("PREFER", prefer);
      pair.here = "signature drbd 21ce\nsignature ext4 5e0c\nids " + NEW + "\n";
      pair.point = "directory ----i---------e-------\n";
      assertThat(errors(pair.context())).isEmpty();
      assertThat(ids(pair.context()))
          .contains("r3/put-in@near1", "r3/promote@near1")
          .doesNotContain("r3/first-sync@near1", "r3/first-sync@far", "r3/skip-sync@near1")
          .doesNotContain("files/create@near1");
    }
  }

  /** After a reboot, before the pair's resource is in use again: nobody can look at its device. */
  @Test
  void looksAgainWhereTheSurveyCouldNot() {
    Pair pair = new Pair();
    pair.roles = "Secondary/Secondary";
    pair.here = "unreadable it is secondary\n";
    pair.point = "directory ----i---------e-------\n";
    Plan plan = plan(pair.context());
    assertThat(errors(pair.context())).isEmpty();
    assertThat(plan.after("r3/put-in@near1")).contains("r0/promote@near1", "files/shrink@near1");
    assertThat(step(plan, "files/shrink@near1").guards())
        .singleElement()
        .satisfies(guard -> assertThat(guard.what()).endsWith("; or r3 exists"));
    assertThat(step(plan, "r3/put-in@near1").guards())
        .singleElement()
        .satisfies(guard -> assertThat(guard.what()).endsWith("; or r3 exists"));
  }

  /** A copy that comes from the far end has metadata without a history until it is whole. */
  @Test
  void aCopyOfTheFarEndIsNotTakenForTheDataToBeginWith() {
    Pair pair = new Pair();
    pair.here = "signature drbd 21ce\nsignature ext4 5e0c\nids " + NEW + "\n";
    pair.there = "device /dev/vdb 1073741824\nsignature ext4 5e0c\nids " + IDS + "\n";
    assertThat(ids(pair.context())).doesNotContain("r3/put-in@near1", "files/shrink@near1");
  }

  /** Somebody applies the file from before the third copy: it would write below the other two. */
  @Test
  void refusesAFileThatKnowsNothingOfTheResourceBetween() {
    Pair pair = new Pair();
    pair.file = CLUSTER + BEFORE;
    pair.point = "directory ----i---------e-------\n";
    pair.extra =
        """
        file aa11 /etc/drbd.d/r3.res
        | # Managed by Cairn. Changes here are overwritten; change the cluster file.
        | resource r3 {
        |   on near1 {
        |     device /dev/drbd1 minor 1;
        |     disk /dev/drbd0;
        |     meta-disk internal;
        |     address ipv4 10.0.254.9:7789;
        |   }
        | }
        """;
    assertThat(errors(pair.context()))
        .singleElement()
        .satisfies(
            finding -> {
              assertThat(finding.code()).isEqualTo("DRBD-39");
              assertThat(finding.place()).isEqualTo("r0 on near1");
              assertThat(finding.correction()).startsWith("Declare r3 in the cluster file again.");
            });
    assertThat(ids(pair.context())).noneMatch(id -> id.startsWith("r0/"));
  }
}
