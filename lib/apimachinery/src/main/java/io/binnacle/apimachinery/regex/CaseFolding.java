package io.binnacle.apimachinery.regex;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntPredicate;

/// Unicode simple case folding, equivalent to Go's `unicode.SimpleFold`.
final class CaseFolding {
  private static final int LAST_CASED_LETTER = 0x1e943;

  /// The Turkish letters that have a case mapping to ASCII but no simple case folding.
  private static final int DOTTED_CAPITAL_I = 0x130;

  private static final int DOTLESS_SMALL_I = 0x131;

  /// Maps a folded code point to the other code points that fold to it. Built on first use.
  private static final class Variants {
    static final Map<Integer, int[]> BY_FOLDED = collect();

    private static Map<Integer, int[]> collect() {
      Map<Integer, int[]> variants = new HashMap<>();
      for (int c = 0; c <= LAST_CASED_LETTER; c++) {
        if (fold(c) != c) {
          int[] known = variants.getOrDefault(fold(c), new int[0]);
          int[] extended = Arrays.copyOf(known, known.length + 1);
          extended[known.length] = c;
          variants.put(fold(c), extended);
        }
      }
      return variants;
    }
  }

  private CaseFolding() {}

  /// Returns the same value for all code points that differ only in case.
  static int fold(int c) {
    return c == DOTTED_CAPITAL_I || c == DOTLESS_SMALL_I
        ? c
        : Character.toLowerCase(Character.toUpperCase(c));
  }

  /// Returns whether the set contains the code point in any case.
  static boolean containsAnyCase(IntPredicate set, int c) {
    int folded = fold(c);
    if (set.test(folded)) {
      return true;
    }
    int[] variants = Variants.BY_FOLDED.get(folded);
    for (int i = 0; variants != null && i < variants.length; i++) {
      if (set.test(variants[i])) {
        return true;
      }
    }
    return false;
  }
}
