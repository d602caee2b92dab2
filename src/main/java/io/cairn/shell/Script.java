package io.cairn.shell;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A shell template with named parameters, written {@code @name@}.
 *
 * <p>All parameters are replaced in one pass, so a value is never read as a template. Lines that
 * begin with {@code ##} or {@code # shellcheck} are for the source alone, and reach no node.
 */
public record Script(String template, Map<String, String> values) {
  private static final Pattern PARAMETER = Pattern.compile("@([a-z][a-zA-Z0-9]*)@");
  private static final Pattern SOURCE_COMMENT = Pattern.compile("(?m)^ *(?:##|# shellcheck ).*\n");
  private static final Map<String, Script> RESOURCES = new ConcurrentHashMap<>();

  public Script {
    values = Map.copyOf(values);
  }

  /** A template of a few lines; a longer one is a {@link #resource}. */
  public static Script of(String template) {
    return new Script(template, Map.of());
  }

  /** The template that is a resource in the package of that class. */
  public static Script resource(Class<?> owner, String name) {
    return RESOURCES.computeIfAbsent(
        owner.getPackageName() + "/" + name,
        _ -> of(SOURCE_COMMENT.matcher(Shell.resource(owner, name)).replaceAll("")));
  }

  /** The template without the newline that ends its file, for use inside a longer script. */
  public Script withoutFinalNewline() {
    return new Script(
        template.endsWith("\n") ? template.substring(0, template.length() - 1) : template, values);
  }

  /** Sets a parameter to one shell word, quoted if necessary. */
  public Script with(String name, Object value) {
    return withShell(name, Shell.quote(value.toString()));
  }

  /** Sets a parameter to shell code, or to a value that its type proves to need no quoting. */
  public Script withShell(String name, Object code) {
    Map<String, String> more = new HashMap<>(values);
    more.put(name, code.toString());
    return new Script(template, more);
  }

  /** The script; exactly the template's parameters must be set. */
  public String text() {
    Set<String> parameters = new HashSet<>();
    StringBuilder text = new StringBuilder();
    Matcher parameter = PARAMETER.matcher(template);
    int copied = 0;
    // indexOf is many times faster than the matcher's own search
    for (int at = template.indexOf('@');
        at >= 0;
        at = template.indexOf('@', Math.max(at + 1, copied))) {
      if (parameter.region(at, template.length()).lookingAt()) {
        parameters.add(parameter.group(1));
        text.append(template, copied, at).append(values.get(parameter.group(1)));
        copied = parameter.end();
      }
    }
    if (!parameters.equals(values.keySet())) {
      throw new IllegalStateException(
          "This is a bug in Cairn: a script takes " + parameters + ", and got " + values.keySet());
    }
    return text.append(template, copied, template.length()).toString();
  }
}
