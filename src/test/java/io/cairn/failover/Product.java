package io.cairn.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Context;
import io.cairn.contract.fact.Observed;
import io.cairn.engine.drbd.command.NodeScript;
import io.cairn.engine.pacemaker.InstalledFiles;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * The version of Cairn under test.
 *
 * @param scripts by their file names on a node
 * @param cib changes the generated CIB
 * @param survey changes each reply that a command gets, to hide the facts that one of its checks
 *     needs
 * @param context changes what a command plans from
 */
record Product(
    Map<String, String> scripts,
    UnaryOperator<String> cib,
    UnaryOperator<String> survey,
    UnaryOperator<Context> context) {
  static Product today() throws IOException {
    Map<String, String> scripts = new HashMap<>();
    scripts.put("drbd.sh", NodeScript.file().text());
    InstalledFiles.scripts(Design.WATCHDOGS.cluster())
        .forEach(file -> scripts.put(file.path().replaceFirst(".*/", ""), file.text()));
    return new Product(scripts, text -> text, text -> text, seen -> seen);
  }

  /**
   * The scripts and CIB of commit e40a9e18. Its commands read neither disk changes in the log, nor
   * the membership of a move's target.
   */
  static Product format3() throws IOException {
    Product today = today();
    Map<String, String> scripts = new HashMap<>();
    for (String name : today.scripts.keySet()) {
      scripts.put(
          name, Files.readString(Path.of("src/test/resources/failover/format-3", name + ".txt")));
    }
    return new Product(scripts, today.cib, today.survey, today.context)
        .withCib("suicide", "freeze")
        .withoutKernelLog()
        .withoutMembershipCheck();
  }

  Product withoutKernelLog() {
    return withSurvey("(?s)\\A0\n.*", "");
  }

  Product withoutMembershipCheck() {
    return withSurvey("\\Adecides\n\\z", "");
  }

  Product withoutRevocation() {
    return withSurvey(".* alone 1\n", "");
  }

  Product withoutProofForRebuild() {
    return new Product(
        scripts, cib, survey, seen -> seen.acceptingLoss(Set.of(new LayerName("r0"))));
  }

  Product withoutWitnessBlock() {
    return new Product(
        scripts,
        cib,
        survey,
        seen -> {
          SequencedMap<NodeName, Observed.NodeSurvey> nodes =
              new LinkedHashMap<>(seen.observed().nodes());
          nodes.put(Design.WITNESS, new Observed.NodeSurvey.Unreachable("No route to host"));
          return Context.of(seen.cluster(), new Observed(nodes), seen.engines());
        });
  }

  Product withScript(String name, String from, String to) {
    Map<String, String> changed = new HashMap<>(scripts);
    assertThat(changed.get(name)).contains(from);
    changed.computeIfPresent(name, (_, text) -> text.replace(from, to));
    return new Product(changed, cib, survey, context);
  }

  Product withCib(String from, String to) {
    return new Product(scripts, text -> cib.apply(text).replace(from, to), survey, context);
  }

  private Product withSurvey(String regex, String to) {
    return new Product(scripts, cib, text -> survey.apply(text).replaceAll(regex, to), context);
  }
}
