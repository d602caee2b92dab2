package io.cairn;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import io.cairn.graph.Drbd;
import io.cairn.graph.Layer;
import io.cairn.graph.Lxc;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LookupSwitchInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.lang.constant.ClassDesc;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A new type of layer must not compile until every rule that concerns it has been decided. */
class ArchitectureOfLayersTest {
  private static final List<ClassDesc> LAYER_TYPES =
      ArchitectureTest.CAIRN.get(Layer.class).getAllSubclasses().stream()
          .map(type -> ClassDesc.of(type.getName()))
          .toList();

  @Test
  void noSwitchOverLayersHasACatchAll() {
    assertThat(LAYER_TYPES).contains(ClassDesc.of(Lxc.class.getName()));
    assertThat(
            ArchitectureTest.CAIRN.stream()
                .filter(ArchitectureOfLayersTest::hasCatchAll)
                .map(JavaClass::getName))
        .as("list the types in place of 'default' or 'case Layer _', or ask LayerTraits")
        .isEmpty();
  }

  /** DRBD's own engine may: a stacked resource is directly over its lower one. */
  @Test
  void noRuleLooksForDrbdDirectlyAbove() {
    assertThat(
            ArchitectureTest.CAIRN.stream()
                .filter(type -> !type.getPackageName().startsWith("io.cairn.engine.drbd"))
                .flatMap(type -> type.getCodeUnits().stream())
                .filter(method -> looksDirectlyAbove(method) && testsForDrbd(method))
                .map(method -> method.getOwner().getSimpleName() + "." + method.getName()))
        .as("ask Neighbors, which looks through intermediate layers")
        // the first finds a stacked resource; the second draws each layer
        .containsOnly("Cluster.thirdCopyOf", "Towers.block");
  }

  private static boolean looksDirectlyAbove(JavaCodeUnit method) {
    return method.getAccessesFromSelf().stream()
        .map(access -> access.getTargetOwner().getSimpleName() + "." + access.getName())
        .anyMatch(Set.of("Cluster.above", "Context.above")::contains);
  }

  private static boolean testsForDrbd(JavaCodeUnit method) {
    return Stream.concat(
            method.getInstanceofChecks().stream().map(check -> check.getRawType()),
            method.getReferencedClassObjects().stream().map(literal -> literal.getRawType()))
        .anyMatch(type -> type.isEquivalentTo(Drbd.class));
  }

  private static boolean hasCatchAll(JavaClass type) {
    try (InputStream in = type.getSource().orElseThrow().getUri().toURL().openStream()) {
      return ClassFile.of().parse(in.readAllBytes()).methods().stream()
          .flatMap(method -> method.code().stream())
          .anyMatch(code -> hasCatchAll(code.elementList()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** To a switch without a catch-all, javac adds a default that throws a MatchException. */
  private static boolean hasCatchAll(List<CodeElement> code) {
    return IntStream.range(0, code.size())
        .filter(at -> selectsLayerType(code.get(at)))
        .anyMatch(at -> !throwsMatchException(code, defaultOf(code.get(at + 1))));
  }

  private static boolean selectsLayerType(CodeElement element) {
    return element instanceof InvokeDynamicInstruction call
        && call.name().equalsString("typeSwitch")
        && call.bootstrapArgs().stream()
            .anyMatch(label -> label instanceof ClassDesc type && LAYER_TYPES.contains(type));
  }

  private static Label defaultOf(CodeElement jump) {
    return jump instanceof TableSwitchInstruction table
        ? table.defaultTarget()
        : ((LookupSwitchInstruction) jump).defaultTarget();
  }

  private static boolean throwsMatchException(List<CodeElement> code, Label from) {
    return code.stream()
        .dropWhile(
            element -> !(element instanceof LabelTarget target && target.label().equals(from)))
        .filter(Instruction.class::isInstance)
        .limit(1)
        .anyMatch(
            first ->
                first instanceof NewObjectInstruction created
                    && created.className().name().equalsString("java/lang/MatchException"));
  }
}
