package io.binnacle.apimachinery.regex;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.Allocations;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Compiling a pattern allocates memory in proportion to its length. The patterns are too long for
/// the cache, and each repeats a construct for which RE2/J copied or expanded data at every step.
class PatternAllocationTest {
  private static final int MAX_BYTES_PER_CHAR = 1000;

  record Case(String name, String pattern, boolean valid) {
    static Case valid(String prefix, String item, int times, String suffix) {
      return new Case(prefix + item + "..." + suffix, prefix + item.repeat(times) + suffix, true);
    }

    static Case invalid(String item, int times) {
      return new Case(item + "...", item.repeat(times), false);
    }

    @Override
    public String toString() {
      return name;
    }
  }

  static List<Case> cases() {
    return List.of(
        // Found by ParserFuzzTest.
        Case.invalid("[^", 2500),
        Case.invalid("[:", 10_000),
        Case.invalid("(", 20_000),
        Case.valid("[", "[^", 10_000, "]"),
        Case.valid("[", "[:", 10_000, "x]"),
        Case.valid("[", "[:alpha:]", 2000, "]"),
        Case.valid("", "a", 20_000, ""),
        Case.valid("", "\\.", 10_000, ""),
        Case.valid("", "{1", 10_000, ""),
        Case.valid("", "\\Qa\\E", 4000, ""),
        Case.valid("\\Q", "a", 20_000, ""),
        Case.valid("", "(?i)", 5000, ""),
        Case.valid("", "()", 10_000, ""),
        Case.valid("", "\\d", 10_000, ""),
        Case.valid("", "\\pL", 6000, ""),
        Case.valid("[", "\\p{Lu}", 3000, "]"),
        Case.valid("(?i)", "\\PL|", 5000, "a"),
        Case.valid("(?i)", "[B-\\x{ffff}]", 2000, ""),
        new Case("named groups", joined(2000, i -> "(?P<n" + i + ">a)"), true),
        new Case(
            "merged classes", joined(10_000, i -> Character.toString(256 + 2 * i) + "|"), true),
        new Case("common prefixes", ".".repeat(5000) + "a|" + ".".repeat(5000) + "b", true),
        new Case(
            "nested sequences", "(?:.".repeat(900) + ".".repeat(9000) + ")".repeat(900), true));
  }

  private static String joined(int count, IntFunction<String> item) {
    return IntStream.range(0, count).mapToObj(item).collect(Collectors.joining());
  }

  @ParameterizedTest
  @MethodSource("cases")
  void allocationIsLinearInTheLength(Case tested) {
    // The first compilation also loads classes and tables.
    assertThat(GoPattern.error(tested.pattern()).isEmpty()).isEqualTo(tested.valid());

    long allocated = Allocations.of(() -> GoPattern.matchString(tested.pattern(), "abc"));

    assertThat(allocated).isBetween(1L, (long) MAX_BYTES_PER_CHAR * tested.pattern().length());
  }
}
