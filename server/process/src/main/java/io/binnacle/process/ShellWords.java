package io.binnacle.process;

import java.nio.file.Path;
import java.util.regex.Pattern;

/// Writes values as single words of a POSIX shell, for scripts and for lines that users paste.
public final class ShellWords {
  private static final Pattern NEEDS_NO_QUOTES = Pattern.compile("[\\w@%+=:,./-]+");

  private ShellWords() {}

  public static String quoted(Path path) {
    return quoted(path.toString());
  }

  public static String quoted(String text) {
    return "'" + text.replace("'", "'\\''") + "'";
  }

  public static String quotedIfNeeded(Path path) {
    return quotedIfNeeded(path.toString());
  }

  public static String quotedIfNeeded(String text) {
    return NEEDS_NO_QUOTES.matcher(text).matches() ? text : quoted(text);
  }
}
