package io.binnacle.kernel.file;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/// Parses paths in flags, environment variables and configuration files.
public final class PathParser {
  private static final String HOME = "~";

  /// Java's replacement for characters that the locale's encoding lacks.
  private static final char REPLACEMENT = '\uFFFD';

  private PathParser() {}

  /// Returns the path, with a leading `~/` expanded to the user's home directory. Shells do not
  /// expand it in `--data-dir=~/x`, for example.
  ///
  /// @throws IllegalArgumentException with the reason why no file can have that name
  public static Path parse(String text) {
    if (text.isEmpty()) {
      throw new IllegalArgumentException("the path is empty");
    }
    try {
      Path path = Path.of(text);
      if (Files.exists(path)) {
        // An existing file is used whatever its name is, since it may hold data.
        return path;
      }
      if (text.indexOf(REPLACEMENT) >= 0) {
        throw notEncodable(text);
      }
      boolean isBelowHome = text.equals(HOME) || text.startsWith(HOME + "/");
      return isBelowHome
          ? Path.of(System.getProperty("user.home", HOME) + text.substring(1))
          : path;
    } catch (InvalidPathException e) {
      throw text.chars().allMatch(letter -> letter < 0x80)
          ? new IllegalArgumentException("\"" + text + "\" cannot be a file's name", e)
          : notEncodable(text);
    }
  }

  private static IllegalArgumentException notEncodable(String text) {
    return new IllegalArgumentException(
        "\"" + text + "\" has characters that this locale lacks; start with LC_ALL=C.UTF-8");
  }
}
