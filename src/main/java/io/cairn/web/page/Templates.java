package io.cairn.web.page;

import com.samskivert.mustache.Mustache;
import com.samskivert.mustache.Template;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * The templates beside this class. {@code {{name}}} escapes its value; a missing one is an error.
 */
final class Templates {
  private static final Mustache.Compiler COMPILER =
      Mustache.compiler().emptyStringIsFalse(true).withLoader(Templates::open);

  private final Map<String, Template> compiled = new HashMap<>();

  String render(String name, Object content) {
    return compiled.computeIfAbsent(name, Templates::compile).execute(content);
  }

  private static Template compile(String name) {
    try (Reader source = open(name)) {
      return COMPILER.compile(source);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Reader open(String name) {
    return new InputStreamReader(
        Objects.requireNonNull(Templates.class.getResourceAsStream(name + ".mustache"), name),
        StandardCharsets.UTF_8);
  }
}
