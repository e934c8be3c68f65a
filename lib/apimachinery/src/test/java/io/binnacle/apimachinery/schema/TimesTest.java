package io.binnacle.apimachinery.schema;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimesTest {
  @ParameterizedTest
  @CsvSource({
    "0001-01-01T00:00:00Z, 0001-01-01T00:00:00.000000Z",
    "1969-12-31T23:59:59.5Z, 1969-12-31T23:59:59.500000Z",
    "2028-02-29T05:06:07.000008999Z, 2028-02-29T05:06:07.000008Z",
    "9999-12-31T23:59:59.999999999Z, 9999-12-31T23:59:59.999999Z",
    "+10000-01-01T00:00:00Z, +10000-01-01T00:00:00.000000Z"
  })
  void aMicroTimeHasSixDigits(Instant moment, String expected) {
    assertThat(Times.microTime(moment).text()).isEqualTo(expected);
  }
}
