package io.binnacle.apimachinery.codec;

import java.util.Comparator;

/// Orders mapping keys as `go-yaml` writes them (`keyList.Less`): numbers within keys by value,
/// letters after other characters. The order is not transitive, so do not pass it to `List.sort`,
/// which may throw then. Pure.
final class YamlKeyOrder {
  static final Comparator<String> ORDER =
      (a, b) ->
          a.equals(b) ? 0 : isLess(a.codePoints().toArray(), b.codePoints().toArray()) ? -1 : 1;

  private YamlKeyOrder() {}

  private static boolean isLess(int[] a, int[] b) {
    for (int i = 0; i < a.length && i < b.length; i++) {
      if (a[i] == b[i]) {
        continue;
      }
      boolean aLetter = Character.isLetter(a[i]);
      boolean bLetter = Character.isLetter(b[i]);
      if (aLetter && bLetter) {
        return a[i] < b[i];
      }
      if (aLetter || bLetter) {
        return bLetter;
      }
      return isLessFrom(a, b, i);
    }
    return a.length < b.length;
  }

  /// Compares two keys from their first difference, where neither has a letter: by the numbers that
  /// begin there. If the difference is a zero within a longer number, both are compared with a 1 in
  /// front, so that leading zeros count.
  private static boolean isLessFrom(int[] a, int[] b, int from) {
    long initial = (a[from] == '0' || b[from] == '0') && isWithinNumber(a, from) ? 1 : 0;
    int aEnd = endOfDigits(a, from);
    int bEnd = endOfDigits(b, from);
    long aNumber = parseDigits(initial, a, from, aEnd);
    long bNumber = parseDigits(initial, b, from, bEnd);
    if (aNumber != bNumber) {
      return aNumber < bNumber;
    }
    return aEnd == bEnd ? a[from] < b[from] : aEnd < bEnd;
  }

  /// Returns whether digits that are not all zero precede a position.
  private static boolean isWithinNumber(int[] text, int before) {
    for (int i = before - 1; i >= 0 && Character.isDigit(text[i]); i--) {
      if (text[i] != '0') {
        return true;
      }
    }
    return false;
  }

  private static int endOfDigits(int[] text, int from) {
    int end = from;
    while (end < text.length && Character.isDigit(text[end])) {
      end++;
    }
    return end;
  }

  private static long parseDigits(long initial, int[] text, int from, int end) {
    long number = initial;
    for (int i = from; i < end; i++) {
      number = number * 10 + text[i] - '0';
    }
    return number;
  }
}
