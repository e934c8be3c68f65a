package io.binnacle.files;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;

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
          ? new IllegalArgumentException("\"" + text + "\" is not a valid file name", e)
          : notEncodable(text);
    }
  }

  /// Returns the path as it is written; empty if no file can have that name, such as one with a
  /// null character, or with one that the locale lacks.
  public static Optional<Path> literal(String text) {
    try {
      return Optional.of(Path.of(text));
    } catch (InvalidPathException e) {
      return Optional.empty();
    }
  }

  private static IllegalArgumentException notEncodable(String text) {
    return new IllegalArgumentException(
        "\""
            + text
            + "\" has characters that the current locale cannot encode; set LC_ALL=C.UTF-8");
  }
}
