package io.binnacle.apimachinery.regex;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Compares matches and errors with those of Go's `regexp`, which `record.go` recorded.
class GoResultsTest {
  record Row(String pattern, String text, String expected) {}

  static List<Row> rows() throws IOException {
    try (InputStream in = requireNonNull(GoResultsTest.class.getResourceAsStream("results.tsv"))) {
      return new String(in.readAllBytes(), UTF_8)
          .lines()
          .map(line -> line.split("\t", -1))
          .map(fields -> new Row(fields[0], fields[1].replace("\\n", "\n"), fields[2]))
          .toList();
    }
  }

  @ParameterizedTest
  @MethodSource("rows")
  void resultIsTheSameAsInGo(Row row) {
    assertThat(result(row.pattern(), row.text())).isEqualTo(row.expected());
  }

  private static String result(String pattern, String text) {
    try {
      GoPattern compiled = GoPattern.compile(pattern);
      StringBuilder result = new StringBuilder().append(compiled.matches(text));
      for (String match : compiled.findAll(text, -1)) {
        result.append(" <").append(match.replace("\n", "\\n")).append('>');
      }
      return result.toString();
    } catch (GoPattern.Malformed malformed) {
      return String.valueOf(malformed.getMessage());
    }
  }
}
