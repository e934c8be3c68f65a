package io.binnacle.apimachinery.value;

/// Searches in linear time, for cases where clients choose both strings.
///
/// `String.indexOf` can take the product of their lengths, in an intrinsic that reaches no
/// safepoint. The next garbage collection then stops all other threads until the search ends.
public final class TextSearch {
  /// The JDK is faster for a part up to this length, and its worst case is harmless.
  private static final int MAX_SHORT_LENGTH = 32;

  private TextSearch() {}

  public static boolean contains(String text, String part) {
    return indexOf(text, part, 0) >= 0;
  }

  /// Returns the same as [String#indexOf(String, int)].
  public static int indexOf(String text, String part, int from) {
    if (part.length() <= MAX_SHORT_LENGTH) {
      return text.indexOf(part, from);
    }
    int start = Math.max(0, from);
    int found =
        search(i -> text.charAt(start + i), text.length() - start, part::charAt, part.length());
    return found < 0 ? -1 : start + found;
  }

  /// Returns the same as [String#lastIndexOf(String, int)].
  public static int lastIndexOf(String text, String part, int from) {
    int length = part.length();
    if (length <= MAX_SHORT_LENGTH) {
      return text.lastIndexOf(part, from);
    }
    int end = Math.min(from, text.length() - length) + length;
    int found =
        search(i -> text.charAt(end - 1 - i), end, i -> part.charAt(length - 1 - i), length);
    return found < 0 ? -1 : end - found - length;
  }

  /// A string that is read in either direction.
  @FunctionalInterface
  private interface Characters {
    char at(int index);
  }

  /// The Knuth-Morris-Pratt algorithm.
  private static int search(Characters text, int textLength, Characters part, int partLength) {
    if (textLength < partLength) {
      return -1;
    }
    // For each prefix of the part, the length of the longest shorter prefix that it ends with.
    int[] borders = new int[partLength];
    for (int i = 1; i < partLength; i++) {
      borders[i] = extend(part, borders, borders[i - 1], part.at(i));
    }
    int matched = 0;
    for (int i = 0; i < textLength; i++) {
      matched = extend(part, borders, matched, text.at(i));
      if (matched == partLength) {
        return i + 1 - partLength;
      }
    }
    return -1;
  }

  /// Returns how many characters of the part match after one more character of the text.
  private static int extend(Characters part, int[] borders, int matched, char next) {
    int length = matched;
    while (length > 0 && part.at(length) != next) {
      length = borders[length - 1];
    }
    return part.at(length) == next ? length + 1 : 0;
  }
}
