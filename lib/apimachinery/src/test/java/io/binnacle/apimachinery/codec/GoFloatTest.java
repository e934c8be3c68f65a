package io.binnacle.apimachinery.codec;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GoFloatTest {
  /// As Go 1.26 prints them, with `%v`, `%#v` and `%g` alike.
  @ParameterizedTest
  @CsvSource({
    "100000, 100000",
    "999999.5, 999999.5",
    "1000000, 1e+06",
    "1234567.5, 1.2345675e+06",
    "-12345678, -1.2345678e+07",
    "1e20, 1e+20",
    "1e21, 1e+21",
    "1e100, 1e+100",
    "0.0001, 0.0001",
    "0.00001, 1e-05",
    "-0.0, -0",
  })
  void floatsArePrintedAsByGo(double number, String text) {
    assertThat(GoFloat.format(number)).isEqualTo(text);
  }
}
