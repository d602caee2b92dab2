package io.cairn.manual;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.Tree.Kind;
import io.cairn.graph.Manual;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What an expression of the source says, as far as that is known before it runs. What is not is
 * named in capitals after what gives it, as {@code NODE} for {@code on.node()}, or an ellipsis.
 *
 * @param type the class in which the expression stands
 * @param members what stands behind {@code Type.CONSTANT} and {@code Type.method()}
 * @param variables what stands behind the variables of the method
 * @param given what its callers hand over to the method, as text
 */
record SourceText(
    String type,
    Map<String, ExpressionTree> members,
    Map<String, ExpressionTree> variables,
    Map<String, String> given) {
  private static final Pattern PLACE = Pattern.compile("%(?:(\\d+)\\$)?([sd%])");
  private static final String SOMETHING = "…";

  /** Names in the source that are words to a reader, too. */
  private static final Set<String> NOUNS =
      Set.of(
          "ADDRESS", "ARRAY", "DEVICE", "DISK", "FILE", "GROUP", "HOST", "IMAGE", "LAYER", "LINE",
          "MEMBER", "MOUNT", "NAME", "NODE", "PATH", "RULE", "SERVICE", "SIZE", "USER");

  String of(ExpressionTree tree) {
    return switch (tree) {
      case LiteralTree literal -> String.valueOf(literal.getValue());
      case ParenthesizedTree inner -> of(inner.getExpression());
      case BinaryTree sum when sum.getKind() == Kind.PLUS ->
          of(sum.getLeftOperand()) + of(sum.getRightOperand());
      case ConditionalExpressionTree either ->
          longer(of(either.getTrueExpression()), of(either.getFalseExpression()));
      case IdentifierTree name -> named(name.getName().toString());
      case MemberSelectTree field -> named(field.toString());
      case MethodInvocationTree call -> called(call);
      default -> SOMETHING;
    };
  }

  private static String longer(String one, String other) {
    return one.length() >= other.length() ? one : other;
  }

  private String named(String name) {
    if (name.startsWith("Code.")) {
      return name;
    }
    if (name.startsWith("Manual.")) {
      return Manual.valueOf(name.substring("Manual.".length())).toString();
    }
    return Optional.ofNullable(given.get(name))
        .or(() -> behind(name))
        .orElseGet(() -> placeholder(name));
  }

  /** What stands behind a variable, a constant or {@code method()} of this class, if anything. */
  @Nullable ExpressionTree tree(String name) {
    return variables.getOrDefault(name, members.get(type + "." + name));
  }

  /** What stands there is left out while it is read: it may name itself. */
  private Optional<String> behind(String name) {
    if (variables.containsKey(name)) {
      return Optional.of(
          new SourceText(type, members, without(name, variables), given).of(variables.get(name)));
    }
    String member = name.indexOf('.') < 0 ? type + "." + name : name;
    String owner = member.substring(0, member.lastIndexOf('.'));
    return Optional.ofNullable(members.get(member))
        .map(tree -> new SourceText(owner, without(member, members), Map.of(), Map.of()).of(tree));
  }

  private static Map<String, ExpressionTree> without(
      String name, Map<String, ExpressionTree> trees) {
    Map<String, ExpressionTree> others = new HashMap<>(trees);
    others.remove(name);
    return others;
  }

  private String called(MethodInvocationTree call) {
    String name = call.getMethodSelect().toString();
    if (!(call.getMethodSelect() instanceof MemberSelectTree select)) {
      return sentence(name).orElseGet(() -> placeholder(name));
    }
    return switch (select.getIdentifier().toString()) {
      case "formatted" -> formatted(of(select.getExpression()), call.getArguments());
      case "text", "toString", "path" -> of(select.getExpression());
      case "orElse", "orElseGet" -> otherwise(call.getArguments().getFirst());
      case "join", "collect", "map", "get", "getFirst", "getLast", "orElseThrow" -> SOMETHING;
      default -> sentence(name).orElseGet(() -> placeholder(name));
    };
  }

  private String otherwise(ExpressionTree tree) {
    String text =
        tree instanceof LambdaExpressionTree lambda
                && lambda.getBody() instanceof ExpressionTree body
            ? of(body)
            : of(tree);
    return text.contains(" ") ? text : SOMETHING;
  }

  /** What the method returns, where that is more than a name. */
  private Optional<String> sentence(String method) {
    return method.matches("[\\w.]+")
        ? behind(method + "()").filter(text -> text.contains(" "))
        : Optional.empty();
  }

  private String formatted(String text, List<? extends ExpressionTree> arguments) {
    int[] next = {0};
    return PLACE
        .matcher(text)
        .replaceAll(
            place -> {
              if (place.group(2).equals("%")) {
                return "%";
              }
              int index = place.group(1) == null ? next[0]++ : Integer.parseInt(place.group(1)) - 1;
              return Matcher.quoteReplacement(of(arguments.get(index)));
            });
  }

  private static String placeholder(String name) {
    String noun = name.substring(name.lastIndexOf('.') + 1).toUpperCase(Locale.ROOT);
    return NOUNS.contains(noun) ? noun : SOMETHING;
  }
}
