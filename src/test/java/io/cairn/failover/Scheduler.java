package io.cairn.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.engine.pacemaker.CibElement;
import io.cairn.graph.name.NodeName;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Pacemaker's own scheduler on Cairn's CIB (crm_simulate(8)), asked once for each distinct input.
 */
final class Scheduler {
  private static final String RUNNING =
      """
  <lrm_resource id="cairn-r0" class="ocf" provider="cairn" type="stack">
  <lrm_rsc_op id="cairn-r0_last_0" operation_key="cairn-r0_start_0" operation="start" call-id="1" rc-code="0" op-status="0" interval="0"
    crm_feature_set="3.1.0" transition-key="1:1:0:%1$s" transition-magic="0:0;1:1:0:%1$s"/>
  </lrm_resource>"""
          .formatted("00000000-0000-0000-0000-000000000000");

  private final String configuration;
  private final Map<String, Integer> byCib;
  private final Map<Long, Integer> byState = new HashMap<>();

  Scheduler(String configuration, Map<String, Integer> byCib) {
    this.configuration = configuration;
    this.byCib = byCib;
  }

  /** The index of the node that is to run the resource, or {@link ModelWorld#NOBODY}. */
  int place(List<ModelNode> members) {
    StateKey.Bits key = new StateKey.Bits();
    for (ModelNode node : members) {
      key.add(node.index + 1, 2)
          .add(node.cib.bits(), 6)
          .add(node.verdict, 3)
          .add(node.isAvoided)
          .add(acceptsFailback(node))
          .add(node.hasFailedStart)
          .add(node.runsStack);
    }
    return byState.computeIfAbsent(
        key.value(), _ -> byCib.computeIfAbsent(cib(members), Scheduler::simulate));
  }

  /**
   * Nodes in standby or at their migration-threshold are left out: no rule of Cairn's applies to
   * them.
   */
  private String cib(List<ModelNode> members) {
    StringBuilder nodes = new StringBuilder();
    StringBuilder status = new StringBuilder();
    for (ModelNode node : members) {
      if (node.hasFailedStart || node.cib.hasInStandby(node)) {
        continue;
      }
      String attributes =
          attribute(node, "behind", node.cib.bans(node) ? "yes" : "no")
              + attribute(node, "replica", node.verdict.name().toLowerCase(Locale.ROOT))
              + attribute(node, "avoid", node.isAvoided ? "yes" : "no")
              + attribute(node, "trouble", "0")
              + attribute(node, "failback", acceptsFailback(node) ? "yes" : "no");
      nodes.append(
          "<node id='%1$s' uname='%1$s'><instance_attributes id='of-%1$s'>%2$s</instance_attributes></node>"
              .formatted(node.name(), attributes));
      status.append(
          "<node_state id='%1$s' uname='%1$s' in_ccm='true' crmd='online' join='member' expected='member'><lrm id='%1$s'><lrm_resources>%2$s</lrm_resources></lrm></node_state>"
              .formatted(node.name(), node.runsStack ? RUNNING : ""));
    }
    return "<cib crm_feature_set='3.1.0' validate-with='pacemaker-3.0' epoch='1' num_updates='0' admin_epoch='0' have-quorum='1'>%s<status>%s</status></cib>"
        .formatted(
            configuration
                .replace("<resources>", "<nodes>" + nodes + "</nodes><resources>")
                .replace(
                    "<cluster_property_set id=\"cairn-options\">",
                    "<cluster_property_set id='cairn-options'><nvpair id='sbd' name='have-watchdog' value='true'/>"),
            status);
  }

  private static boolean acceptsFailback(ModelNode node) {
    return node.files.failback().equals("yes");
  }

  /** A value that no rule names acts like a missing attribute. */
  private String attribute(ModelNode node, String name, String value) {
    return configuration.contains("cairn-" + name + "-r0")
            && configuration.contains("value=\"" + value + "\"")
        ? "<nvpair id='%1$s-%2$s' name='cairn-%2$s-r0' value='%3$s'/>"
            .formatted(node.name(), name, value)
        : "";
  }

  private static int simulate(String cib) {
    try {
      Process process =
          new ProcessBuilder(
                  "/usr/sbin/crm_simulate", "--simulate", "--output-as=xml", "--xml-pipe")
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      try (Writer input = process.outputWriter(StandardCharsets.UTF_8)) {
        input.write(cib);
      }
      String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertThat(process.onExit().join().exitValue()).as(said).isZero();
      return CibElement.parse(said)
          .orElseThrow()
          .all("revised_cluster_status")
          .getFirst()
          .all("resource")
          .stream()
          .filter(resource -> "cairn-r0".equals(resource.attributes().get("id")))
          .flatMap(resource -> resource.inner().stream())
          .map(
              node ->
                  Design.NODES.indexOf(new NodeName(node.attributes().getOrDefault("name", ""))))
          .findFirst()
          .orElse(ModelWorld.NOBODY);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
