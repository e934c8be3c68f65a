package io.binnacle.apimachinery.codec;

import java.util.Comparator;

/// The order in which Kubernetes writes the keys of a mapping: `_`, `B`, `a`, `a-b`, `a2`, `a10`.
/// Two keys are ranked by what each has at their first difference.
///
/// The order is not transitive (`a2`, `a10`, `a1b`, `a2`), so do not pass it to `List.sort`, which
/// may throw then. Pure.
final class YamlKeyOrder {
  static final Comparator<String> ORDER = YamlKeyOrder::compare;

  private static final Comparator<Rank> RANKS =
      Comparator.comparing(Rank::isLetter)
          .thenComparingInt(rank -> rank.number().length())
          .thenComparing(Rank::number)
          .thenComparingInt(Rank::digits)
          .thenComparingInt(Rank::character);

  private YamlKeyOrder() {}

  /// @param number the number that contains the position or ends there, without leading zeros;
  ///   empty at a letter
  /// @param digits the length of that number with leading zeros
  private record Rank(boolean isLetter, String number, int digits, int character) {
    static Rank at(String key, int position) {
      int character = key.codePointAt(position);
      if (Character.isLetter(character)) {
        return new Rank(true, "", 0, character);
      }
      int start = position;
      int end = position;
      while (start > 0 && Character.isDigit(key.charAt(start - 1))) {
        start--;
      }
      while (end < key.length() && Character.isDigit(key.charAt(end))) {
        end++;
      }
      int digits = end - start;
      while (start < end && key.charAt(start) == '0') {
        start++;
      }
      return new Rank(false, key.substring(start, end), digits, character);
    }
  }

  private static int compare(String first, String second) {
    int position = 0;
    while (position < Math.min(first.length(), second.length())) {
      int character = first.codePointAt(position);
      if (character != second.codePointAt(position)) {
        return RANKS.compare(Rank.at(first, position), Rank.at(second, position));
      }
      position += Character.charCount(character);
    }
    return Integer.compare(first.length(), second.length());
  }
}
