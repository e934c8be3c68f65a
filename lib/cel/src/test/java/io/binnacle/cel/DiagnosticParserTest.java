package io.binnacle.cel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiagnosticParserTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          '#' | 100 | Syntax error: More than 100 syntax errors
          (), | 30 | Syntax error: error recovery attempt limit exceeded: 30
          ( | 248 | expression recursion limit exceeded: 250
          """)
  void theErrorsEndWithTheLimitThatIsExceeded(String part, int allowed, String notice) {
    assertThat(messages("[" + part.repeat(allowed) + "1]")).doesNotContain(notice);
    assertThat(messages("[" + part.repeat(allowed + 1) + "1]")).endsWith(notice);
  }

  private static List<String> messages(String expression) {
    return DiagnosticParser.errorsOf(expression).stream()
        .map(ErrorListing.LocatedError::message)
        .toList();
  }
}
