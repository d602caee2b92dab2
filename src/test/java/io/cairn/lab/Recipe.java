package io.cairn.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A page of docs/recipes, whose code blocks the lab tests use as a reader would. */
record Recipe(String name) {
  /** The code block with that fence and that beginning. */
  String block(String fence, String beginning) throws IOException {
    String page = Files.readString(Path.of("docs/recipes", name + ".md"));
    assertThat(page).contains(fence + beginning);
    int start = page.indexOf(fence + beginning) + fence.length();
    return page.substring(start, page.indexOf("```", start));
  }
}
