package io.binnacle.apis.validation;

import io.binnacle.apimachinery.validation.ValidatedField;

/// Validates paths in volumes and mounts.
public final class PathRules {
  private PathRules() {}

  /// Checks that a path has no `..` (`validatePathNoBacksteps`).
  public static void checkNoBacksteps(ValidatedField path) {
    if (hasBacksteps(path.text())) {
      path.reportInvalid("must not contain '..'");
    }
  }

  public static boolean hasBacksteps(String path) {
    return path.equals("..")
        || path.startsWith("../")
        || path.endsWith("/..")
        || path.contains("/../");
  }

  /// Checks that a path is relative and has no `..` (`validateLocalDescendingPath`).
  public static void checkDescending(ValidatedField path) {
    if (path.text().startsWith("/")) {
      path.reportInvalid("must be a relative path");
    }
    checkNoBacksteps(path);
  }

  /// Checks that the path of a file in a volume is relative, has no `..` and does not begin with
  /// `..`, as reserved names do (`ValidateLocalNonReservedPath`).
  public static void checkNotReserved(ValidatedField path) {
    checkDescending(path);
    if (path.text().startsWith("..") && !path.text().startsWith("../")) {
      path.reportInvalid("must not start with '..'");
    }
  }

  /// Validates the permission bits of a file, if they are set.
  public static void checkMode(ValidatedField mode) {
    long bits = mode.integer().orElse(0);
    if (bits < 0 || bits > 0777) {
      mode.reportInvalid("must be a number between 0 and 0777 (octal), both inclusive");
    }
  }

  /// Validates a key and the path of its file (`validateKeyToPath`).
  public static void checkKeyToPath(ValidatedField item) {
    item.field("key").requireNonEmpty();
    item.field("path").requireNonEmpty();
    checkNotReserved(item.field("path"));
    checkMode(item.field("mode"));
    checkOwner(item.field("user"));
  }

  /// Validates the user who owns a file.
  public static void checkOwner(ValidatedField user) {
    user.requireBetween(0, Integer.MAX_VALUE);
  }
}
