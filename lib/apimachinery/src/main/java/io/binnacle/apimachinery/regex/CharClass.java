package io.binnacle.apimachinery.regex;

import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.LongStream;

/// A character class such as `[^a-z\pL]`. Unicode properties and case folding are evaluated during
/// matching instead of being expanded into ranges, so a class takes memory in proportion to its
/// source text. Immutable.
final class CharClass {
  private static final int ASCII = 128;

  /// Sorted boundaries of disjoint ranges: the first code point inside, the first outside, and so
  /// on.
  private final int[] boundaries;

  private final Member[] members;
  private final boolean negated;
  private final boolean ignoreCase;
  private final IntPredicate ranges = this::isInRanges;
  private final long[] asciiBits = new long[ASCII / Long.SIZE];

  /// A named class within a class, such as `\D`, `[:alpha:]` or `\p{Greek}`.
  private record Member(IntPredicate set, boolean negated) {}

  /// Collects the items of a class. Confined to one thread.
  static final class Builder {
    /// Each range has its start in the upper half, so that ranges sort as numbers.
    private final LongStream.Builder ranges = LongStream.builder();

    private final Set<Member> members = new LinkedHashSet<>();

    void addRange(int first, int last) {
      ranges.add(((long) first << Integer.SIZE) | last);
    }

    void addNamed(IntPredicate set, boolean negated) {
      members.add(new Member(set, negated));
    }

    CharClass build(boolean negated, boolean ignoreCase) {
      int[] boundaries = merge(ranges.build().sorted().toArray());
      return new CharClass(boundaries, members.toArray(Member[]::new), negated, ignoreCase);
    }

    private static int[] merge(long[] sortedRanges) {
      int[] boundaries = new int[2 * sortedRanges.length];
      int count = 0;
      for (long range : sortedRanges) {
        int start = (int) (range >> Integer.SIZE);
        int end = (int) range + 1;
        if (count > 0 && start <= boundaries[count - 1]) {
          boundaries[count - 1] = Math.max(boundaries[count - 1], end);
        } else {
          boundaries[count++] = start;
          boundaries[count++] = end;
        }
      }
      return Arrays.copyOf(boundaries, count);
    }
  }

  private CharClass(int[] boundaries, Member[] members, boolean negated, boolean ignoreCase) {
    this.boundaries = boundaries;
    this.members = members;
    this.negated = negated;
    this.ignoreCase = ignoreCase;
    for (int c = 0; c < ASCII; c++) {
      if (evaluate(c)) {
        asciiBits[c / Long.SIZE] |= 1L << c;
      }
    }
  }

  boolean contains(int c) {
    return c < ASCII ? (asciiBits[c / Long.SIZE] & (1L << c)) != 0 : evaluate(c);
  }

  private boolean evaluate(int c) {
    boolean found = isIn(ranges, c);
    for (int i = 0; !found && i < members.length; i++) {
      found = isIn(members[i].set(), c) != members[i].negated();
    }
    return found != negated;
  }

  private boolean isIn(IntPredicate set, int c) {
    return ignoreCase ? CaseFolding.containsAnyCase(set, c) : set.test(c);
  }

  private boolean isInRanges(int c) {
    int index = Arrays.binarySearch(boundaries, c);
    int boundariesPassed = index >= 0 ? index + 1 : -index - 1;
    return boundariesPassed % 2 == 1;
  }
}
