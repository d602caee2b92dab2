package io.cairn.engine.filesystem;

import io.cairn.graph.FileSystem;

/**
 * The pages that the postinst scripts of Debian's nginx-common and apache2 copy into /var/www/html.
 */
final class WelcomePages {
  private WelcomePages() {}

  static boolean mayBeIn(FileSystem layer) {
    return layer.mount().matches("/var/www(?:/html)?");
  }

  /**
   * Shell that succeeds if the directory {@code $path} has nothing but unchanged copies, which a
   * mount may hide.
   */
  static final String ONLY =
      """
      [ -z "$(find "$path" -mindepth 1 ! \\( -path /var/www/html -type d \\) ! \\( -type f \\( \
      -exec cmp -s {} /usr/share/nginx/html/index.html \\; -o -exec cmp -s {} /usr/share/apache2/default-site/index.html \\; \
      \\) \\) -print -quit 2>&1)" ]""";

  /**
   * A line of shell that deletes such copies from the unmounted directory; empty for other mount
   * points.
   */
  static String deletion(FileSystem layer) {
    return mayBeIn(layer)
        ? "path=%s; if ! mountpoint --quiet -- \"$path\" && %s; then find \"$path\" -xdev -mindepth 1 -delete; fi\n"
            .formatted(layer.mount(), ONLY)
        : "";
  }
}
