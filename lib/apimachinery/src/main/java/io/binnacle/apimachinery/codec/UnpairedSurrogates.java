package io.binnacle.apimachinery.codec;

/// Replaces unpaired surrogates, which Java strings can hold and UTF-8 cannot. Pure.
final class UnpairedSurrogates {
  private static final char REPLACEMENT = '\uFFFD';

  private UnpairedSurrogates() {}

  /// Replaces each unpaired surrogate by U+FFFD.
  static String replace(String text) {
    int position = indexOfFirst(text);
    if (position < 0) {
      return text;
    }
    StringBuilder result = new StringBuilder(text);
    for (int i = position; i < result.length(); i++) {
      if (isPair(result, i)) {
        i++;
      } else if (Character.isSurrogate(result.charAt(i))) {
        result.setCharAt(i, REPLACEMENT);
      }
    }
    return result.toString();
  }

  private static int indexOfFirst(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (isPair(text, i)) {
        i++;
      } else if (Character.isSurrogate(text.charAt(i))) {
        return i;
      }
    }
    return -1;
  }

  private static boolean isPair(CharSequence text, int position) {
    return position + 1 < text.length()
        && Character.isSurrogatePair(text.charAt(position), text.charAt(position + 1));
  }
}
