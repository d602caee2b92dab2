package io.cairn.engine.drbd;

import io.cairn.contract.Stack;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.Step;
import io.cairn.engine.drbd.state.DrbdFacts;
import io.cairn.shell.Reply;
import java.util.List;
import java.util.stream.Collectors;

/** Two nodes with one resource, in the states that matter. */
public final class Nodes {
  static final String LAYERS =
      """
      r0: { type: drbd, over: /dev/disk/by-id/virtio-store1, nodes: [n1, n2], prefer: n1 }
      store1: { type: btrfs, over: r0, mount: /srv/store1 }
      """;

  public static final String BLANK = "device /dev/vdb 1073741824\nzero 1073741824 2000\n";
  public static final String JUST_CREATED =
      """
      device /dev/vdb 1073741824
      signature drbd 21cee9185251c620
      ids 0000000000000004:0000000000000000:0000000000000000:0000000000000000:0:0:0:0:0:0:0
      zero 1073672192 2000
      """;
  static final String ENABLED =
      """
      unit cairn-drbd-r0.service enabled active
      unit cairn-boot-r0.service enabled inactive
      """;

  private static final String UTILS = "utils 9.22.0\nstock disabled\nlink eth1 10000\n";
  private static final String STOCK =
      """
      file aa11 /etc/drbd.conf
      | include "drbd.d/global_common.conf";
      | include "drbd.d/*.res";
      """;

  private Nodes() {}

  static Stack stack() {
    return Stack.of(LAYERS).with(new DrbdEngine());
  }

  /** Nothing of Cairn's there; both disks were read as zeros. */
  public static Stack blank() {
    return blank(stack());
  }

  private static Stack blank(Stack stack) {
    for (String node : List.of("n1", "n2")) {
      stack
          .node(node)
          .disk("/dev/vdb", "1G")
          .link("/dev/disk/by-id/virtio-store1", "/dev/vdb")
          .reply(DrbdFacts.PROC_PROBE, new Reply(3, "", ""))
          .reply(DrbdFacts.NODE_PROBE, "module 8.4.11\n" + UTILS)
          .reply(DrbdFacts.FILES_PROBE, STOCK)
          .reply("drbd:r0", BLANK);
    }
    return stack;
  }

  /**
   * Everything as declared: primary on n1, in sync.
   *
   * @param first the steps that a first plan had
   */
  public static Stack built(List<Step> first) {
    return built(first, stack());
  }

  /** Likewise, in a cluster from another file. */
  public static Stack built(List<Step> first, Stack declared) {
    Stack stack = blank(declared);
    String same = "944251C7D134723E:0000000000000000:0000000000000000:0000000000000000";
    set(stack, first, "n1", "Primary/Secondary", same);
    set(stack, first, "n2", "Secondary/Primary", same);
    stack
        .node("n1")
        .reply(
            "drbd:r0",
            resource(same)
                + "text /var/lib/cairn/holder/r0 since 2026-11-20T14:00:00Z\n"
                + "unit cairn-primary-r0.service static active\n");
    return stack;
  }

  /**
   * Built, and then n2 replaced by a new server: n1 goes on alone, by an operator's word.
   *
   * @param first the steps that a first plan had
   */
  public static Stack replaced(List<Step> first) {
    Stack stack = blank();
    String ids = "944251C7D134723F:6F0A9D30B1C4A1B2:0000000000000000:0000000000000000";
    set(stack, first, "n1", "Primary/Unknown", ids);
    stack
        .node("n1")
        .reply(
            DrbdFacts.PROC_PROBE,
            proc("cs:WFConnection ro:Primary/Unknown ds:UpToDate/DUnknown", 64))
        .reply(
            "drbd:r0",
            resource(ids)
                + "text /var/lib/cairn/holder/r0 since x\ntext /var/lib/cairn/holder/r0 alone\n"
                + "unit cairn-primary-r0.service static active\n");
    return stack;
  }

  private static void set(Stack stack, List<Step> first, String node, String roles, String ids) {
    stack
        .node(node)
        .filesOf(first, node)
        .reply(DrbdFacts.PROC_PROBE, proc("cs:Connected ro:" + roles + " ds:UpToDate/UpToDate"))
        .reply(DrbdFacts.FILES_PROBE, STOCK + listed(first, node))
        .reply("drbd:r0", resource(ids));
  }

  public static String resource(String ids) {
    return "device /dev/vdb 1073741824\nsignature drbd 21cee9185251c620\nsecret 5e5e\nids "
        + ids
        + ":1:1:0:1:0:0:0\n"
        + ENABLED;
  }

  public static String proc(String state) {
    return proc(state, 0);
  }

  public static String proc(String state, long outOfSync) {
    return """
    version: 8.4.11 (api:1/proto:86-101)
    srcversion: B536C32A3EADA868561EFD9\s
     0: %s C r-----
        ns:0 nr:0 dw:0 dr:0 al:8 bm:0 lo:0 pe:0 ua:0 ap:0 ep:1 wo:f oos:%d
    """
        .formatted(state, outOfSync);
  }

  /** The configuration files that these steps write on the node, as the survey lists them. */
  public static String listed(List<Step> steps, String node) {
    return steps.stream()
        .filter(step -> step.node().text().equals(node))
        .flatMap(step -> step.commands().stream())
        .filter(Command.Put.class::isInstance)
        .map(command -> ((Command.Put) command).file())
        .filter(file -> file.path().startsWith("/etc/drbd.d/"))
        .map(Nodes::listed)
        .collect(Collectors.joining());
  }

  private static String listed(ManagedFile file) {
    return "file abc123 "
        + file.path()
        + "\n"
        + file.text().replaceAll("(?m)^", "| ").replaceAll("\\| $", "");
  }
}
