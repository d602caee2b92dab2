package io.cairn.view.terminal;

/**
 * The output device that a text is rendered for.
 *
 * @param width columns; text is wrapped to it, commands and file contents never are
 */
public record Screen(Style style, Glyphs glyphs, int width) {
  /** The minimum readable width; smaller widths are raised to it. */
  public static final int NARROWEST = 40;

  public Screen {
    width = Math.max(width, NARROWEST);
  }

  /** A screen without colours, with Unicode glyphs. */
  public static Screen plain(int width) {
    return new Screen(Style.PLAIN, Glyphs.UNICODE, width);
  }

  public String paint(Color ink, String text) {
    return switch (style) {
      case PLAIN -> text;
      case COLOUR -> ink.on(text);
    };
  }
}
