package io.cairn.manual;

import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import io.cairn.diagnostic.Code;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A finding that the product can make, as its source says it.
 *
 * @param severity {@code error}, {@code warning} or {@code note}
 */
record PossibleFinding(Code kind, String severity, String why, String correction) {
  private static final String CODE = "Code\\.[A-Z0-9_]+";
  private static final String BEGINNING = "(Finding\\.)?(error|warning|note)";

  String code() {
    return kind.id();
  }

  String title() {
    return kind.title();
  }

  /** Those of all engines; one code can have several. */
  static List<PossibleFinding> all() throws IOException {
    List<SourceMethod> methods = SourceMethod.all();
    return methods.stream().flatMap(method -> in(method, methods)).distinct().toList();
  }

  private static Stream<PossibleFinding> in(SourceMethod method, List<SourceMethod> all) {
    return method.calls().stream()
        .filter(call -> call.getArguments().size() == 2)
        .filter(call -> call.getMethodSelect().toString().endsWith(".because"))
        .flatMap(
            because ->
                begun(because, method).stream()
                    .flatMap(begun -> completed(begun, because, method, all)));
  }

  /** The call of {@code Finding.error} or the like that the chain begins with. */
  private static List<MethodInvocationTree> begun(ExpressionTree end, SourceMethod method) {
    ExpressionTree from = end;
    for (int names = 0; names < 4; names++) {
      List<MethodInvocationTree> begun =
          SourceMethod.calls(from).stream()
              .filter(call -> call.getArguments().size() == 1)
              .filter(call -> call.getMethodSelect().toString().matches(BEGINNING))
              .toList();
      ExpressionTree behind = method.text(Map.of()).tree(root(from));
      if (!begun.isEmpty() || behind == null) {
        return begun;
      }
      from = behind;
    }
    return List.of();
  }

  private static String root(ExpressionTree chain) {
    return switch (chain) {
      case MethodInvocationTree call
          when call.getMethodSelect() instanceof MemberSelectTree select ->
          root(select.getExpression());
      case MethodInvocationTree call -> call.getMethodSelect() + "()";
      default -> chain.toString();
    };
  }

  private static Stream<PossibleFinding> completed(
      MethodInvocationTree begun,
      MethodInvocationTree because,
      SourceMethod method,
      List<SourceMethod> all) {
    List<ExpressionTree> parts =
        Stream.concat(begun.getArguments().stream(), because.getArguments().stream())
            .<ExpressionTree>map(part -> part)
            .toList();
    String select = begun.getMethodSelect().toString();
    return given(method, parts, all, 3).stream()
        .map(given -> parts.stream().map(method.text(given)::of).toList())
        .filter(texts -> texts.getFirst().matches(CODE))
        .map(
            texts ->
                new PossibleFinding(
                    Code.valueOf(texts.get(0).substring("Code.".length())),
                    select.substring(select.indexOf('.') + 1),
                    texts.get(1),
                    texts.get(2)));
  }

  /** Where parts of it are parameters of the method: what each of its callers hands over. */
  private static List<Map<String, String>> given(
      SourceMethod method, List<ExpressionTree> parts, List<SourceMethod> all, int depth) {
    List<String> parameters = method.parameters();
    boolean isHandedOver =
        parts.stream()
            .anyMatch(
                part -> part instanceof IdentifierTree && parameters.contains(part.toString()));
    List<Map<String, String>> given = new ArrayList<>();
    for (SourceMethod caller : isHandedOver && depth > 0 ? all : List.<SourceMethod>of()) {
      boolean isOwn = caller.type().equals(method.type());
      String name = isOwn ? method.name() : method.shortName();
      caller.calls().stream()
          .filter(call -> call.getMethodSelect().toString().equals(name))
          .filter(call -> call.getArguments().size() == parameters.size())
          .map(call -> List.<ExpressionTree>copyOf(call.getArguments()))
          .forEach(
              values ->
                  given(caller, values, all, depth - 1)
                      .forEach(outer -> given.add(bound(parameters, values, caller.text(outer)))));
    }
    return given.isEmpty() ? List.of(Map.of()) : given;
  }

  /** Codes and sentences; a name says less than the parameter's own. */
  private static Map<String, String> bound(
      List<String> parameters, List<ExpressionTree> values, SourceText caller) {
    Map<String, String> bound = new HashMap<>();
    for (int i = 0; i < parameters.size(); i++) {
      String said = caller.of(values.get(i));
      if (said.contains(" ") || said.matches(CODE)) {
        bound.put(parameters.get(i), said);
      }
    }
    return bound;
  }
}
