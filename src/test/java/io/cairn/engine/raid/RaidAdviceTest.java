package io.cairn.engine.raid;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.groups.Tuple.tuple;

import io.cairn.contract.Stack;
import io.cairn.contract.step.Effect;
import io.cairn.diagnostic.Finding;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What an array would suffer from later, and how one is started that lacks members. */
class RaidAdviceTest {
  private static final RaidEngine ENGINE = new RaidEngine();

  @Test
  void hasIncompleteArraysStartWhereAnEarlierVersionBuiltThem() {
    Stack stack = RaidEngineTest.built();
    DegradedStart.files().forEach(file -> stack.node("n1").noFile(file.path()));

    assertThat(ENGINE.plan(stack.context()))
        .singleElement()
        .satisfies(
            step -> {
              assertThat(step.id()).isEqualTo("arrays/start@n1");
              assertThat(step.effect()).isEqualTo(Effect.SAFE);
              assertThat(Stack.text(List.of(step)))
                  .contains("systemctl enable --quiet --root=/ -- cairn-arrays.service")
                  .doesNotContain("systemctl start", "mdadm --stop");
            });
  }

  @Test
  void refusesANewMemberWithLargerSectorsAndSaysWhatLiesOnTheArray() {
    Stack stack =
        RaidEngineTest.withSecondBlank(
            RaidEngineTest.CLEAN
                .replace("degraded 0", "degraded 1")
                .replace("member /dev/vdc in_sync\n", ""));
    stack.node("n1").disk("/dev/md127", "19G").sector("/dev/md127", 512);

    stack.node("n1").sector("/dev/vdb", 512).sector("/dev/vdc", 512);
    assertThat(ENGINE.check(stack.context())).extracting(Finding::code).containsExactly("RAID-05");
    stack.node("n1").sector("/dev/vdc", 4096);
    assertThat(ENGINE.check(stack.context()))
        .extracting(Finding::code)
        .containsExactly("RAID-05", "RAID-18");
  }

  @ParameterizedTest
  @CsvSource({
    "raid1,2,1,false",
    "raid1,3,1,true",
    "raid5,3,1,false",
    "raid6,4,1,true",
    "raid6,4,2,false",
    "raid10,4,1,false"
  })
  void knowsWhetherADegradedArraySurvivesAnotherFailure(
      String level, int members, int missing, boolean survives) {
    MdArray array =
        new MdArray(
            "/dev/md127",
            Optional.empty(),
            Optional.empty(),
            level,
            "clean",
            members,
            Optional.empty(),
            missing,
            List.of(),
            Optional.empty(),
            MdArray.Resync.DONE,
            Optional.empty());
    assertThat(array.survivesAnotherFailure()).isEqualTo(survives);
  }

  @Test
  void warnsOfAMemberWithLargerSectorsThatIsInTheArray() {
    Stack stack = RaidEngineTest.built();
    stack.node("n1").disk("/dev/md127", "19G").sector("/dev/md127", 512);
    stack.node("n1").sector("/dev/vdb", 512).sector("/dev/vdc", 4096);

    assertThat(ENGINE.check(stack.context()))
        .extracting(Finding::code, Finding::severity)
        .containsExactly(tuple("RAID-19", Finding.Severity.WARNING));
  }

  @Test
  void namesForParityTheCommandThatStartsWhatIsDirtyAsWell() {
    Stack stack =
        Stack.of("hdd: { type: raid5, over: [/dev/vdb, /dev/vdc, /dev/vdd], nodes: [n1] }")
            .with(ENGINE);
    String superblock = RaidEngineTest.superblock("1111aaaa:2222bbbb:3333cccc:4444dddd");
    stack
        .node("n1")
        .disk("/dev/vdb", "20G")
        .disk("/dev/vdc", "20G")
        .reply(RaidProbes.ARRAYS, "")
        .reply(
            RaidProbes.MEMBERS,
            "member /dev/vdb\n%smember /dev/vdc\n%smember /dev/vdd\nabsent\n"
                .formatted(superblock, superblock));

    assertThat(ENGINE.check(stack.context()).getFirst().correction())
        .contains(
            "mdadm --assemble --run /dev/md/hdd /dev/vdb /dev/vdc",
            "mdadm --assemble --force --run /dev/md/hdd /dev/vdb /dev/vdc");
  }
}
