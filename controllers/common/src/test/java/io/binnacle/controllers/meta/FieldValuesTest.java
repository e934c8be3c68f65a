package io.binnacle.controllers.meta;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.spi.value.Value;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FieldValuesTest {
  /// Columns: the value, the total, and the result rounded up and down.
  @ParameterizedTest
  @CsvSource({
    "3,                             10,         3,          3",
    "25%,                           10,         3,          2",
    "100%,                          2147483647, 2147483647, 2147483647",
    "999999999999999999999999999%,  2,          42949673,   42949672",
    "999999999999999999999999999%,  2147483647, 2147483647, 2147483647",
  })
  void scalesNumbersAndPercentages(String value, int total, int up, int down) {
    Optional<Value> parsed = TestCluster.parse("value: " + value).get("value");
    assertThat(FieldValues.scaled(parsed, total, true)).isEqualTo(up);
    assertThat(FieldValues.scaled(parsed, total, false)).isEqualTo(down);
  }
}
