package io.binnacle.apimachinery.regex;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The errors are those of Go's `regexp.Compile`.
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class GoPatternTest {
  @Test
  void ignoringTheCaseOfEveryLetterEnds() throws Exception {
    GoPattern pattern = GoPattern.compile("(?i)^[\\x{a1}-\\x{10ffff}]+\\x{1c80}éK$");

    assertThat(pattern.matches("ß\u1c80Ék")).isTrue();
    assertThat(pattern.matches("ßäÉk")).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"(a{501}){2}", "((a{30}|b)c{1,}){0,20}x(?:y{501,})(?i){2}", "(a{501}[)]\\)){2}"})
  void repetitionsOfRepetitionsAreLimited(String pattern) {
    assertThat(GoPattern.error(pattern))
        .contains("error parsing regexp: invalid repeat count: `{2}`");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "(a{500}){2}",
        "a{1000}b{1000}",
        "((a{1000}){0}){1000}",
        "(\\x{1000}){1000}",
        "([]a{9}[:alpha:]{9}]){1000}",
        "(\\Qa{9}\\E){1000}",
        "(a\\{9}){1000}"
      })
  void patternsThatOnlyResembleNestedRepetitionsAreAccepted(String pattern) {
    assertThat(GoPattern.error(pattern)).isEmpty();
  }

  @Test
  void depthIsLimited() {
    String deep = "(".repeat(1000) + "a" + ")".repeat(1000);

    assertThat(GoPattern.error(deep))
        .contains("error parsing regexp: expression nests too deeply: `" + deep + "`");
    assertThat(GoPattern.matchString(deep.substring(1, deep.length() - 1), "a")).isTrue();
  }

  @Test
  void sizeIsLimited() {
    String large = "a{1000}".repeat(3400);

    assertThat(GoPattern.error(large))
        .contains("error parsing regexp: expression too large: `" + large + "`");
  }

  /// Go takes it.
  @Test
  void lengthIsLimited() {
    assertThat(GoPattern.error("a".repeat(40_000)).orElseThrow()).contains("expression too large");
  }

  @Test
  void manyOptionalItemsDoNotOverflowTheStack() throws Exception {
    GoPattern pattern = GoPattern.compile("(?:a?b?){1000}".repeat(30));

    assertThat(pattern.matches("ab")).isTrue();
    assertThat(pattern.findAll("ab", 1)).containsExactly("ab");
  }
}
