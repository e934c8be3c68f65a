package io.binnacle.apimachinery.diff;

/// Cuts text from objects. A response can quote hundreds of objects, and each could fill a field
/// with a megabyte.
public final class Excerpt {
  private Excerpt() {}

  /// Returns the text, or its first characters and an ellipsis.
  public static String of(String text, int maxLength) {
    if (text.length() <= maxLength) {
      return text;
    }
    boolean splitsCharacter = Character.isHighSurrogate(text.charAt(maxLength - 1));
    return text.substring(0, splitsCharacter ? maxLength - 1 : maxLength) + "…";
  }
}
