package io.binnacle.apimachinery.name;

/// Accepts the same names as the regular expressions in the messages of [NameRules]. Every write
/// checks several names, and a `Matcher` takes many times as long. Pure.
final class NameSyntax {
  private NameSyntax() {}

  static boolean isDnsLabel(String name) {
    return name.indexOf('.') < 0 && isSubdomain(name);
  }

  static boolean isSubdomain(String name) {
    char previous = '.';
    for (int i = 0; i < name.length(); i++) {
      char c = name.charAt(i);
      boolean isAllowed =
          switch (c) {
            case '.' -> isLowercaseOrDigit(previous);
            case '-' -> previous != '.';
            default -> isLowercaseOrDigit(c);
          };
      if (!isAllowed) {
        return false;
      }
      previous = c;
    }
    return isLowercaseOrDigit(previous);
  }

  /// Whether this is a label key without a prefix, or a label value that is not empty.
  static boolean isNamePart(String name) {
    for (int i = 0; i < name.length(); i++) {
      char c = name.charAt(i);
      boolean isAlphanumeric = isLowercaseOrDigit(c) || (c >= 'A' && c <= 'Z');
      if (!isAlphanumeric && (i == 0 || i == name.length() - 1 || "-_.".indexOf(c) < 0)) {
        return false;
      }
    }
    return !name.isEmpty();
  }

  private static boolean isLowercaseOrDigit(char c) {
    return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9');
  }
}
