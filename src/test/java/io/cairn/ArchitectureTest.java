package io.cairn;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.library.GeneralCodingRules;
import io.cairn.graph.Lxc;
import io.cairn.graph.Manual;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The allowed dependencies between packages; docs/dev/architecture.md has the same table. */
class ArchitectureTest {
  private static final String ROOT = "io.cairn.";

  /** Every engine, as one row of the table. {@code engine} itself has no row, and so no class. */
  private static final String ANY_ENGINE = "engine.*";

  /** The packages that every other one may use. */
  private static final Set<String> BASE = Set.of("graph", "shell", "diagnostic");

  /** The further packages that each package may use; any other dependency fails. */
  private static final Map<String, Set<String>> MAY_USE =
      Map.ofEntries(
          entry("graph", Set.of()),
          entry("shell", Set.of()),
          entry("diagnostic", Set.of()),
          entry("cluster", Set.of()),
          entry("contract", Set.of()),
          entry(ANY_ENGINE, Set.of("contract")),
          entry("drill", Set.of("contract")),
          entry("load", Set.of("contract")),
          entry("host", Set.of()),
          entry("survey", Set.of("contract", "host")),
          entry("plan", Set.of("contract")),
          entry("run", Set.of("plan", "contract", "host")),
          entry(
              "operate", Set.of("drill", "plan", "run", "survey", "contract", ANY_ENGINE, "host")),
          entry("view", Set.of("drill", "load", "plan", "contract")),
          entry("provider", Set.of("host")),
          entry("proposal", Set.of("contract", ANY_ENGINE)),
          entry("handover", Set.of("proposal", "contract", ANY_ENGINE)),
          entry("protect", Set.of("proposal", "contract", ANY_ENGINE)),
          entry("web", Set.of("app", "view", "plan", "contract")),
          entry(
              "cli",
              Set.of(
                  "web",
                  "app",
                  "cluster",
                  "drill",
                  "load",
                  "view",
                  "run",
                  "plan",
                  "contract",
                  "provider",
                  "proposal")),
          entry(
              "app",
              Set.of(
                  "operate",
                  "drill",
                  "load",
                  "view",
                  "run",
                  "plan",
                  "survey",
                  "cluster",
                  "contract",
                  ANY_ENGINE,
                  "host",
                  "provider",
                  "proposal",
                  "handover",
                  "protect")));

  /**
   * An arrow that the table forbids and a reason allows.
   *
   * @param to one class
   */
  private record Exemption(String from, String to, String reason) {}

  private static final List<Exemption> EXEMPTIONS =
      List.of(
          new Exemption(
              "view", "io.cairn.run.RunEvent", "the progress of a run is a value to be rendered"),
          new Exemption("view", "io.cairn.run.StepResult", "so is the result of each of its steps"),
          new Exemption("view", "io.cairn.run.Runner$Report", "so is what came of it as a whole"));

  private static final String[] PURE = {
    "io.cairn.graph..",
    "io.cairn.cluster..",
    "io.cairn.contract..",
    "io.cairn.engine..",
    "io.cairn.shell..",
    "io.cairn.diagnostic..",
    "io.cairn.plan..",
    "io.cairn.drill..",
    "io.cairn.load..",
    "io.cairn.proposal..",
    "io.cairn.handover..",
    "io.cairn.protect..",
    "io.cairn.view.."
  };

  static final JavaClasses CAIRN =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .importPackages("io.cairn");

  @Test
  void packagesUseOnlyWhatTheTableAllows() {
    List<String> forbidden =
        arrows()
            .filter(arrow -> !isAllowed(arrow))
            .filter(arrow -> EXEMPTIONS.stream().noneMatch(exemption -> fits(exemption, arrow)))
            .map(Dependency::getDescription)
            .distinct()
            .sorted()
            .toList();
    assertThat(forbidden).isEmpty();
  }

  @Test
  void everyExemptionIsNeeded() {
    assertThat(EXEMPTIONS)
        .allSatisfy(exemption -> assertThat(arrows()).anyMatch(arrow -> fits(exemption, arrow)));
  }

  @Test
  void everyPackageHasARowInTheTable() {
    Set<String> packages = new TreeSet<>();
    CAIRN.forEach(type -> packages.add(row(type)));
    assertThat(MAY_USE.keySet()).containsAll(packages);
  }

  @Test
  void packagesHaveNoCycles() {
    slices().matching("io.cairn.(**)").should().beFreeOfCycles().check(CAIRN);
  }

  @Test
  void onlyTheCommandLineKnowsPicocli() {
    noClasses()
        .that()
        .resideOutsideOfPackage("io.cairn.cli..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("picocli..")
        .check(CAIRN);
  }

  /** No other command may pay for loading the web server. */
  @Test
  void onlyServeKnowsTheWebServer() {
    noClasses()
        .that(resideOutsideOfPackages("io.cairn.web.."))
        .and()
        .doNotHaveSimpleName("ServeCommand")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("io.cairn.web..", "org.eclipse.jetty..", "com.samskivert..")
        .check(CAIRN);
  }

  @Test
  void theApplicationUsesNoStandardStream() {
    noClasses()
        .that()
        .resideInAPackage("io.cairn.app..")
        .should(GeneralCodingRules.ACCESS_STANDARD_STREAMS)
        .check(CAIRN);
  }

  @Test
  void theManualHasTheSameTable() throws IOException {
    Map<String, Set<String>> documented = new HashMap<>();
    Matcher row =
        Pattern.compile("(?m)^\\| `([a-z.*]+)` \\|.*\\| ([a-z.*, ]*?) ?\\|$")
            .matcher(Files.readString(Path.of("docs/dev/architecture.md")));
    while (row.find()) {
      documented.put(
          row.group(1), row.group(2).isEmpty() ? Set.of() : Set.of(row.group(2).split(", ")));
    }
    assertThat(documented).isEqualTo(MAY_USE);
  }

  /** What runs on top of a stack comes and goes with its engine: nothing else asks for its type. */
  @Test
  void onlyTheirEngineKnowsContainers() {
    noClasses()
        .that(
            resideOutsideOfPackages("io.cairn.graph", "io.cairn.cluster..", "io.cairn.engine.lxc"))
        .should()
        .dependOnClassesThat()
        .areAssignableTo(Lxc.class)
        .check(CAIRN);
  }

  @Test
  void purePackagesDoNotTouchTheWorld() {
    noClasses()
        .that(resideInAnyPackage(PURE))
        .should()
        .dependOnClassesThat()
        .haveNameMatching(
            "java\\.lang\\.(Process|ProcessBuilder|ProcessHandle|Runtime|Thread)"
                + "|java\\.net\\.(Socket|ServerSocket|DatagramSocket|URL|URLConnection|http\\..*)"
                + "|java\\.nio\\.channels\\..*|java\\.nio\\.file\\.Files"
                + "|java\\.io\\.File(InputStream|OutputStream|Reader|Writer)?"
                + "|java\\.util\\.(Random|SplittableRandom|Timer)|java\\.util\\.random\\..*"
                + "|java\\.util\\.concurrent\\.ThreadLocalRandom|java\\.security\\.SecureRandom")
        .because("the world enters through host, and is handed to survey, run and operate")
        .check(CAIRN);
  }

  @Test
  void purePackagesAskNeitherClockNorEnvironment() {
    List<String> asked =
        CAIRN.stream()
            .filter(resideInAnyPackage(PURE))
            .filter(
                type -> !type.isEquivalentTo(Manual.class)) // where it lies is fixed at the start
            .flatMap(type -> type.getAccessesFromSelf().stream())
            .filter(ArchitectureTest::asksTheWorld)
            .map(JavaAccess::getDescription)
            .sorted()
            .toList();
    assertThat(asked).isEmpty();
  }

  /**
   * A virtual thread that reads from a process keeps its carrier (seen with JDK 25.0.3). As many of
   * them as there are processors, and none other ever runs: a survey hung for good.
   */
  @Test
  void noThreadIsVirtual() {
    assertThat(
            CAIRN.stream()
                .flatMap(type -> type.getAccessesFromSelf().stream())
                .filter(access -> access.getTarget().getName().matches("(of|new|start)Virtual.*"))
                .map(JavaAccess::getDescription))
        .isEmpty();
  }

  private static boolean asksTheWorld(JavaAccess<?> access) {
    String owner = access.getTargetOwner().getName();
    String member = access.getTarget().getName();
    return switch (owner) {
      case "java.lang.System" -> !Set.of("arraycopy", "identityHashCode").contains(member);
      case "java.lang.Math" -> member.equals("random");
      case "java.util.UUID" -> member.equals("randomUUID");
      case "java.time.Clock" -> member.startsWith("system");
      case "java.time.Instant",
          "java.time.LocalDate",
          "java.time.LocalDateTime",
          "java.time.OffsetDateTime",
          "java.time.ZonedDateTime" ->
          member.equals("now");
      default -> false;
    };
  }

  private static Stream<Dependency> arrows() {
    return CAIRN.stream()
        .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
        .filter(arrow -> arrow.getTargetClass().getName().startsWith(ROOT))
        .filter(
            arrow ->
                !arrow
                    .getOriginClass()
                    .getPackageName()
                    .equals(arrow.getTargetClass().getPackageName()));
  }

  private static boolean isAllowed(Dependency arrow) {
    String from = row(arrow.getOriginClass());
    String to = row(arrow.getTargetClass());
    boolean withinOneConcern =
        concern(arrow.getOriginClass()).equals(concern(arrow.getTargetClass()));
    return withinOneConcern
        || BASE.contains(to)
        || MAY_USE.getOrDefault(from, Set.of()).contains(to);
  }

  private static boolean fits(Exemption exemption, Dependency arrow) {
    String to = arrow.getTargetClass().getName();
    return row(arrow.getOriginClass()).equals(exemption.from())
        && (to.equals(exemption.to()) || to.startsWith(exemption.to() + "$"));
  }

  /** The row of the table that a class belongs to. */
  private static String row(JavaClass type) {
    String concern = concern(type);
    return concern.startsWith("engine.") ? ANY_ENGINE : concern;
  }

  /** The top-level package of a class, or its engine, as in {@code engine.lvm}. */
  private static String concern(JavaClass type) {
    String[] names = type.getPackageName().substring(ROOT.length()).split("\\.", -1);
    boolean isEngine = names[0].equals("engine") && names.length > 1;
    return isEngine ? "engine." + names[1] : names[0];
  }
}
