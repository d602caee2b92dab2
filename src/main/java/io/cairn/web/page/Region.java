package io.cairn.web.page;

import io.cairn.graph.Sha256;

/** A part of the page that a browser replaces when its digest has changed. */
record Region(String id, String digest, String html) {
  /** Hexadecimal digits: enough to tell versions of a region apart. */
  private static final int DIGEST_LENGTH = 16;

  /** Renders the template that is named like the region. */
  static Region of(String id, Object content, Templates templates) {
    String html = templates.render(id, content);
    return new Region(id, Sha256.hex(id + html).substring(0, DIGEST_LENGTH), html);
  }
}
