package io.cairn.web.page;

import io.cairn.contract.Health;
import io.cairn.view.format.Json;
import io.cairn.view.status.Verdict;
import io.cairn.view.terminal.Glyphs;

/**
 * A state as a symbol and words, so that colour is never the only cue.
 *
 * @param tone the suffix of its CSS class
 */
record Badge(String tone, String mark, String text) {
  static Badge of(Health health, String text) {
    return new Badge(Json.word(health), Glyphs.UNICODE.mark(health), text);
  }

  static Badge of(Health health) {
    return of(health, Verdict.word(health));
  }
}
