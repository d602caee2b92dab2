package io.cairn.engine.raid;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.Golden;
import io.cairn.contract.Context;
import io.cairn.contract.Health;
import io.cairn.contract.Stack;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.Raid;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Size;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Arrays of 20 GiB of each member, whose members become larger or more. */
class ArrayGrowthTest {
  private static final RaidEngine ENGINE = new RaidEngine();
  private static final NodeName N1 = new NodeName("n1");
  private static final String UUID = "1111aaaa:2222bbbb:3333cccc:4444dddd";
  private static final String SUPERBLOCK =
      "UUID=1111aaaa-2222-bbbb-3333-cccc4444dddd\nLABEL=n1:hdd\nTYPE=linux_raid_member\nexit 0\n";
  private static final String BLANK = "exit 2\n";

  /** Where the data begin on 20 GiB: 17 MiB, in sectors. */
  private static final long OFFSET = 34816;

  private static final long EACH = Size.parse("20G").orElseThrow().bytes() - OFFSET * 512;

  private static final Size USED = new Size(EACH);

  private String level = "raid1";
  private String above = "";
  private int wanted = 2;

  /** As sysfs has it behind the number of members while they are becoming more. */
  private String previousCount = "";

  private long offset = OFFSET;
  private int missing;
  private String bitmap = "+8";
  private String lastState = "in_sync";

  private Stack of(List<String> sizes, int inArray, String lastContent) {
    String paths =
        String.join(", ", IntStream.range(0, sizes.size()).mapToObj(this::disk).toList());
    Stack stack =
        Stack.of(
                "hdd: { type: %s, over: [%s], nodes: [%s] }%n%s"
                    .formatted(level, paths, above.isEmpty() ? "n1" : "n1, n2", above))
            .with(ENGINE);
    StringBuilder array =
        new StringBuilder(
            """
            array /dev/md127
            level %s
            array_state clean
            raid_disks %d%s
            degraded %d
            sync_action idle
            resync_start none
            component_size %d
            chunk_size %d
            bitmap/location %s
            """
                .formatted(
                    level,
                    wanted,
                    previousCount,
                    missing,
                    USED.bytes() >> 10,
                    level.equals("raid1") ? 0 : 524288,
                    bitmap));
    StringBuilder members = new StringBuilder();
    Stack.NodeFactsBuilder node = stack.node("n1");
    for (int i = 0; i < sizes.size(); i++) {
      boolean isLast = i == sizes.size() - 1;
      node.disk(kernel(i), sizes.get(i)).link(disk(i), kernel(i));
      if (i < inArray) {
        array.append("member %s %s%n".formatted(kernel(i), isLast ? lastState : "in_sync"));
        array.append("offset %d %s%n".formatted(offset, kernel(i)));
      }
      members
          .append("member ")
          .append(disk(i))
          .append('\n')
          .append(isLast ? lastContent : SUPERBLOCK);
    }
    node.reply(RaidProbes.ARRAYS, array + "MD_UUID=" + UUID + "\nMD_NAME=n1:hdd\n")
        .reply(RaidProbes.MEMBERS, members.toString())
        .noFile("/var/lib/cairn/raid/hdd.making")
        .noFile("/var/lib/cairn/raid/hdd.wiping")
        .file(
            RaidProbes.CONFIG,
            "# BEGIN Cairn array hdd\nARRAY /dev/md/hdd metadata=1.2 UUID=%s\n# END Cairn array hdd\n"
                .formatted(UUID));
    DegradedStart.files().forEach(file -> node.file(file.path(), file.text()));
    return stack;
  }

  static Step grow() {
    Stack stack = new ArrayGrowthTest().of(List.of("40G", "40G"), 2, SUPERBLOCK);
    return ENGINE.plan(stack.context()).getFirst();
  }

  /** From three members to four. */
  static Step reshape() {
    Stack stack =
        new ArrayGrowthTest().parity("raid5", List.of("20G", "20G", "20G", "20G"), 3, BLANK);
    return ENGINE.plan(stack.context()).getFirst();
  }

  private String disk(int i) {
    return "/dev/disk/by-id/virtio-hdd" + (i + 1);
  }

  private static String kernel(int i) {
    return "/dev/vd" + (char) ('b' + i);
  }

  private static List<String> codes(Stack stack) {
    return ENGINE.check(stack.context()).stream().map(Finding::code).toList();
  }

  private static List<String> ids(Stack stack) {
    return Stack.ids(ENGINE.plan(stack.context()));
  }

  private static Optional<Size> grown(Stack stack) {
    Context context = stack.context();
    return ENGINE.sizeGrown(stack.layer("hdd"), N1, context);
  }

  @Test
  void takesWhatAllItsMembersHave() {
    Stack stack = of(List.of("40G", "40G"), 2, SUPERBLOCK);
    List<Step> plan = ENGINE.plan(stack.context());
    Golden.check("raid/grow.txt", Stack.text(plan));
    assertThat(grown(stack))
        .contains(new Size(Size.parse("40G").orElseThrow().bytes() - OFFSET * 512));
    assertThat(codes(stack)).isEmpty();
  }

  @Test
  void isAsLargeAsItsSmallestMemberLetsIt() {
    assertThat(ids(of(List.of("40G", "20G"), 2, SUPERBLOCK))).isEmpty();
    assertThat(ids(of(List.of("20484M", "20484M"), 2, SUPERBLOCK))).as("4 MiB").isEmpty();
    assertThat(ids(of(List.of("20G", "20G"), 2, SUPERBLOCK))).isEmpty();
  }

  @Test
  void endsAGrowthThatWasCutOff() {
    bitmap = "none";
    List<Step> plan = ENGINE.plan(of(List.of("20G", "20G"), 2, SUPERBLOCK).context());
    Golden.check("raid/bitmap.txt", Stack.text(plan));
    assertThat(ids(of(List.of("40G", "40G"), 2, SUPERBLOCK))).containsExactly("hdd/grow@n1");
    missing = 1;
    assertThat(ids(of(List.of("20G", "20G"), 1, SUPERBLOCK))).as("not while one is lost").isEmpty();
  }

  @Test
  void countsWholeChunksOfEachMemberThatHoldsData() {
    level = "raid5";
    wanted = 3;
    Stack stack = of(List.of("40G", "40G", "40G"), 3, SUPERBLOCK);
    assertThat(ids(stack)).containsExactly("hdd/grow@n1");
    assertThat(grown(stack))
        .contains(new Size(2 * (Size.parse("40G").orElseThrow().bytes() - OFFSET * 512)));
  }

  @Test
  void growsWhenTheLastSmallDiskIsReplaced() {
    missing = 1;
    Stack stack = of(List.of("40G", "40G"), 1, BLANK);
    List<Step> plan = ENGINE.plan(stack.context());
    assertThat(Stack.ids(plan)).containsExactly("hdd/add-2@n1", "hdd/rebuild@n1", "hdd/grow@n1");
    assertThat(plan.get(2).needs()).containsAll(plan.get(1).provides());
  }

  @Test
  void waitsWhileAMemberIsLost() {
    missing = 1;
    assertThat(ids(of(List.of("40G", "40G"), 1, SUPERBLOCK))).isEmpty();
  }

  @Test
  void growsBelowDrbdToo() {
    above = "r0: { type: drbd, over: hdd, nodes: [n1, n2], prefer: n1 }\n";
    Stack stack = of(List.of("40G", "40G"), 2, SUPERBLOCK).withDrbd(Map.of("r0", "n1"));
    assertThat(ids(stack)).containsExactly("hdd/grow@n1");
    assertThat(codes(stack)).isEmpty();
  }

  @Test
  void aMirrorGetsAFurtherCopy() {
    Stack stack = of(List.of("20G", "20G", "20G"), 2, BLANK);
    Golden.check("raid/copies.txt", Stack.text(ENGINE.plan(stack.context())));
    assertThat(codes(stack)).isEmpty();
  }

  @Test
  void goesOnWhereTheNewDiskIsASpareByNow() {
    lastState = "spare";
    Stack stack = of(List.of("20G", "20G", "20G"), 3, SUPERBLOCK);
    List<Step> plan = ENGINE.plan(stack.context());
    assertThat(Stack.ids(plan)).containsExactly("hdd/copies@n1");
    assertThat(Stack.text(plan)).doesNotContain("--add").contains("--raid-devices=3");
  }

  @Test
  void aCopyAndLargerMembersAtOnce() {
    assertThat(ids(of(List.of("40G", "40G", "40G"), 2, BLANK)))
        .containsExactly("hdd/copies@n1", "hdd/grow@n1");
  }

  @Test
  void anArrayThatLacksAMemberGetsNoFurtherCopy() {
    missing = 1;
    Stack stack = of(List.of("20G", "20G", "20G"), 1, BLANK);
    assertThat(codes(stack)).contains("RAID-03");
    assertThat(ids(stack)).doesNotContain("hdd/copies@n1");
  }

  @Test
  void anArrayWithParityTakesMoreMembers() {
    Stack stack = parity("raid5", List.of("20G", "20G", "20G", "20G"), 3, BLANK);
    Golden.check("raid/reshape.txt", Stack.text(ENGINE.plan(stack.context())));
    assertThat(grown(stack)).contains(new Size(3 * EACH));
    assertThat(codes(stack)).isEmpty();
  }

  @Test
  void goesOnWithAReshapeThatWasBegun() {
    previousCount = " (3)";
    Stack stack = parity("raid5", List.of("20G", "20G", "20G", "20G"), 4, SUPERBLOCK);
    Golden.check("raid/reshape-again.txt", Stack.text(ENGINE.plan(stack.context())));
    assertThat(grown(stack)).contains(new Size(3 * EACH));
    assertThat(codes(stack)).isEmpty();
    assertThat(ENGINE.states(stack.context()).getFirst())
        .satisfies(state -> assertThat(state.health()).isEqualTo(Health.BUSY))
        .satisfies(state -> assertThat(state.role()).isEqualTo("reshape"))
        .satisfies(
            state ->
                assertThat(state.detail())
                    .isEqualTo(
                        "/dev/md127, 4 of 4 members, reshape pending until the first write"));
  }

  @Test
  void addsNoneThatIsASpareByNow() {
    lastState = "spare";
    Stack stack = parity("raid6", List.of("20G", "20G", "20G", "20G", "20G"), 5, SUPERBLOCK);
    assertThat(ids(stack)).containsExactly("hdd/reshape@n1");
    assertThat(Stack.text(ENGINE.plan(stack.context())))
        .doesNotContain("--add")
        .contains("--raid-devices=5");
  }

  @Test
  void fillsNoMemberWhileItIsReshaped() {
    previousCount = " (3)";
    missing = 1;
    Stack stack = parity("raid5", List.of("20G", "20G", "20G", "20G"), 3, BLANK);
    assertThat(ids(stack)).containsExactly("hdd/reshape@n1");
    assertThat(codes(stack)).containsExactly("RAID-05");
  }

  @Test
  void growsByLargerMembersWhenItIsReshaped() {
    Stack stack = parity("raid5", List.of("40G", "40G", "40G", "40G"), 3, BLANK);
    List<Step> plan = ENGINE.plan(stack.context());
    assertThat(Stack.ids(plan)).containsExactly("hdd/reshape@n1", "hdd/grow@n1");
    assertThat(plan.getLast().needs()).contains(Reshape.reshaped(layer(stack), N1));
    // their data begin three chunks earlier by then
    assertThat(grown(stack))
        .contains(
            new Size(
                3 * (Size.parse("40G").orElseThrow().bytes() - OFFSET * 512 + 3 * (512L << 10))));
  }

  private static Raid layer(Stack stack) {
    return (Raid) stack.layer("hdd");
  }

  @Test
  void leavesARaid10AsItIs() {
    Stack stack = parity("raid10", List.of("20G", "20G", "20G", "20G", "20G"), 4, BLANK);
    isRefused(stack, "reads and writes at wrong offsets");
  }

  @Test
  void nothingIsDoneWhileARaid10IsMisread() {
    previousCount = " (3)";
    Stack stack = parity("raid10", List.of("20G", "20G", "20G", "20G"), 4, SUPERBLOCK);
    assertThat(ENGINE.check(stack.context()))
        .singleElement()
        .satisfies(finding -> assertThat(finding.code()).isEqualTo("RAID-14"))
        .satisfies(finding -> assertThat(finding.severity()).isEqualTo(Finding.Severity.ERROR))
        .satisfies(
            finding -> assertThat(finding.correction()).contains("echo idle > /sys/block/md127/"));
  }

  @Test
  void isNotReshapedBelowDrbd() {
    above = "r0: { type: drbd, over: hdd, nodes: [n1, n2], prefer: n1 }\n";
    Stack stack =
        parity("raid5", List.of("20G", "20G", "20G", "20G"), 3, BLANK).withDrbd(Map.of("r0", "n1"));
    isRefused(stack, "DRBD keeps its metadata at the end of the array");
  }

  @Test
  void isNotReshapedWithoutRoomBeforeTheData() {
    offset = 2048;
    isRefused(
        parity("raid5", List.of("20G", "20G", "20G", "20G"), 3, BLANK),
        "less than 1.5 MiB free before the data offset");
  }

  @Test
  void doesNotLoseMembers() {
    wanted = 4;
    level = "raid5";
    isRefused(of(List.of("20G", "20G", "20G"), 3, SUPERBLOCK), "With fewer members");
  }

  @Test
  void tellsOfAFurtherDiskThatIsNotThere() {
    Stack stack = parity("raid5", List.of("20G", "20G", "20G", "20G"), 3, "absent\n");
    assertThat(ids(stack)).isEmpty();
    assertThat(codes(stack)).containsExactly("RAID-07");
  }

  private static void isRefused(Stack stack, String why) {
    assertThat(ids(stack)).isEmpty();
    assertThat(ENGINE.check(stack.context()))
        .singleElement()
        .satisfies(finding -> assertThat(finding.code()).isEqualTo("RAID-03"))
        .satisfies(finding -> assertThat(finding.why()).contains(why));
  }

  /** All but the last were its members before. */
  private Stack parity(String type, List<String> sizes, int inArray, String lastContent) {
    level = type;
    wanted = previousCount.isEmpty() ? sizes.size() - 1 : sizes.size();
    return of(sizes, inArray, lastContent);
  }

  @Test
  void refusesADiskThatCannotHoldItsPart() {
    Stack stack = of(List.of("20G", "20G", "19G"), 2, BLANK);
    assertThat(codes(stack)).contains("RAID-11");
  }
}
