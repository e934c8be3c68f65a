package io.binnacle.apimachinery.error;

/// Functions of Go's package `unicode`. Pure.
public final class GoUnicode {
  private GoUnicode() {}

  /// Accepts letters, marks, numbers, punctuation, symbols and the ASCII space.
  public static boolean isPrint(int c) {
    return switch (Character.getType(c)) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.SURROGATE,
          Character.PRIVATE_USE,
          Character.UNASSIGNED,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR ->
          false;
      case Character.SPACE_SEPARATOR -> c == ' ';
      default -> true;
    };
  }
}
