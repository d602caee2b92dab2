package io.cairn.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.engine.drbd.command.NodeScript;
import io.cairn.engine.pacemaker.InstalledFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * The version of Cairn under test.
 *
 * @param scripts by their file names on a node
 * @param cib changes the generated CIB
 * @param survey changes each reply that a command gets, to hide the facts that one of its checks
 *     needs
 */
record Product(
    Map<String, String> scripts, UnaryOperator<String> cib, UnaryOperator<String> survey) {
  static Product today() throws IOException {
    Map<String, String> scripts = new HashMap<>();
    scripts.put("drbd.sh", NodeScript.file().text());
    InstalledFiles.scripts(Design.WATCHDOGS.cluster())
        .forEach(file -> scripts.put(file.path().replaceFirst(".*/", ""), file.text()));
    return new Product(scripts, text -> text, text -> text);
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
    return new Product(scripts, today.cib, today.survey)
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

  Product withScript(String name, String from, String to) {
    Map<String, String> changed = new HashMap<>(scripts);
    assertThat(changed.get(name)).contains(from);
    changed.computeIfPresent(name, (_, text) -> text.replace(from, to));
    return new Product(changed, cib, survey);
  }

  Product withCib(String from, String to) {
    return new Product(scripts, text -> cib.apply(text).replace(from, to), survey);
  }

  private Product withSurvey(String regex, String to) {
    return new Product(scripts, cib, text -> survey.apply(text).replaceAll(regex, to));
  }
}
