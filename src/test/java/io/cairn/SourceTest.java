package io.cairn;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;

/** Sizes and names in the source itself. */
class SourceTest {
  private static final int LONGEST_FILE = 600;
  private static final int LONGEST_METHOD = 80;
  private static final int LONGEST_SHELL_BLOCK = 15;
  private static final Path MAIN = Path.of("src/main/java");
  private static final Path TESTS = Path.of("src/test/java");
  private static final Pattern KIND_INSTEAD_OF_CONCERN =
      Pattern.compile(".*(Util|Utils|Manager|Impl|Helper|Helpers)");

  /** Syntax that tells shell from prose, unit files and other configuration. */
  private static final Pattern SHELL_SYNTAX =
      Pattern.compile("(?m)\\$\\(|\"\\$[\\w{@]| \\|\\| | && |^ *(fi|done|esac|set -[eu]+)$");

  private static final Pattern RUNS_CONCURRENTLY = Pattern.compile("^ *@Execution\\(.*CONCURRENT");

  /** Scenario.type captures both streams, and its callers need not name the result's class. */
  private static final Pattern USES_STANDARD_STREAMS =
      Pattern.compile("\\b(Typed|Desk|System\\.(out|err|setOut|setErr))\\b|\\.type\\((?!\\))");

  private static final List<Declared> DECLARED = declared();

  /**
   * A class, method or string literal of the source.
   *
   * @param name of a literal, its value
   * @param place as in {@code src/main/java/io/cairn/graph/Size.java:20}
   */
  private record Declared(Tree.Kind kind, String name, String place, long lines) {}

  @Test
  void filesStayShort() {
    assertThat(sources().filter(file -> lines(file).size() > LONGEST_FILE)).isEmpty();
  }

  @Test
  void methodsStayShort() {
    assertThat(DECLARED)
        .filteredOn(declared -> declared.kind() == Tree.Kind.METHOD)
        .hasSizeGreaterThan(100)
        .allSatisfy(method -> assertThat(method.lines()).isLessThanOrEqualTo(LONGEST_METHOD));
  }

  @Test
  void typesAreNamedForWhatTheyAre() {
    assertThat(DECLARED)
        .filteredOn(declared -> declared.kind().asInterface() == ClassTree.class)
        .hasSizeGreaterThan(50)
        .noneMatch(type -> KIND_INSTEAD_OF_CONCERN.matcher(type.name()).matches());
  }

  /** A longer script belongs in a {@code .sh} resource, where ShellCheck sees it. */
  @Test
  void shellTextBlocksStayShort() {
    List<Declared> shell =
        DECLARED.stream()
            .filter(declared -> declared.kind() == Tree.Kind.STRING_LITERAL)
            .filter(literal -> literal.place().startsWith(MAIN.toString()))
            .filter(literal -> SHELL_SYNTAX.matcher(literal.name()).find())
            .toList();
    assertThat(shell).hasSizeGreaterThan(50);
    assertThat(
            shell.stream()
                .filter(literal -> literal.name().lines().count() > LONGEST_SHELL_BLOCK)
                .map(Declared::place))
        .isEmpty();
  }

  @Test
  void topLevelClassNamesAreUnique() {
    Map<Path, List<Path>> filesByName =
        walk(MAIN)
            .filter(file -> !file.endsWith("package-info.java"))
            .collect(Collectors.groupingBy(Path::getFileName));
    assertThat(filesByName.values().stream().filter(files -> files.size() > 1)).isEmpty();
  }

  @Test
  void everyPackageSaysWhatItIsAndTakesNoNull() {
    List<Path> silent =
        sources()
            .filter(file -> file.startsWith(MAIN))
            .map(file -> file.resolveSibling("package-info.java"))
            .distinct()
            .filter(
                file ->
                    !Files.exists(file)
                        || !String.join("\n", lines(file)).matches("(?s)/\\*\\*.*@NullMarked.*"))
            .toList();
    assertThat(silent).isEmpty();
  }

  /** A test that captures System.out also captures the output of a test that runs beside it. */
  @Test
  void concurrentTestsNeitherPrintNorCaptureOutput() {
    assertThat(walk(TESTS).filter(file -> contains(file, RUNS_CONCURRENTLY)))
        .isNotEmpty()
        .filteredOn(file -> contains(file, USES_STANDARD_STREAMS))
        .isEmpty();
  }

  private static boolean contains(Path file, Pattern pattern) {
    return lines(file).stream().anyMatch(pattern.asPredicate());
  }

  private static Stream<Path> sources() {
    return Stream.of(MAIN, TESTS).flatMap(SourceTest::walk);
  }

  private static Stream<Path> walk(Path root) {
    try (Stream<Path> files = Files.walk(root)) {
      return files.filter(file -> file.toString().endsWith(".java")).toList().stream();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<String> lines(Path file) {
    try {
      return Files.readAllLines(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<Declared> declared() {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    List<Declared> found = new ArrayList<>();
    try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
      JavacTask task =
          (JavacTask)
              compiler.getTask(
                  null,
                  files,
                  null,
                  List.of("-proc:none"),
                  null,
                  files.getJavaFileObjectsFromPaths(sources().toList()));
      SourcePositions positions = Trees.instance(task).getSourcePositions();
      for (CompilationUnitTree unit : task.parse()) {
        unit.accept(new Collector(positions, unit, found), null);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return List.copyOf(found);
  }

  private static final class Collector extends TreeScanner<Void, Void> {
    private final SourcePositions positions;
    private final CompilationUnitTree unit;
    private final List<Declared> found;

    Collector(SourcePositions positions, CompilationUnitTree unit, List<Declared> found) {
      this.positions = positions;
      this.unit = unit;
      this.found = found;
    }

    @Override
    public Void visitMethod(MethodTree method, Void unused) {
      add(method, method.getName().toString());
      return super.visitMethod(method, null);
    }

    @Override
    public Void visitClass(ClassTree type, Void unused) {
      add(type, type.getSimpleName().toString());
      return super.visitClass(type, null);
    }

    @Override
    public Void visitLiteral(LiteralTree literal, Void unused) {
      if (literal.getValue() instanceof String value) {
        add(literal, value);
      }
      return super.visitLiteral(literal, null);
    }

    private void add(Tree tree, String name) {
      long first = unit.getLineMap().getLineNumber(positions.getStartPosition(unit, tree));
      long last = unit.getLineMap().getLineNumber(positions.getEndPosition(unit, tree));
      String place = unit.getSourceFile().getName() + ":" + first;
      found.add(new Declared(tree.getKind(), name, place, last - first + 1));
    }
  }
}
