package io.binnacle.cel.library;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.cel.value.CelList;
import io.binnacle.cel.value.CelString;
import io.binnacle.cel.value.JsonValues;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NumberValue;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ArgumentFormatterTest {
  /// The lengths are kube-apiserver's.
  @ParameterizedTest
  @CsvSource({"%.255f, 257", "%.300f, 46", "%.300e, 300", "%.70000e, 4464", "%.10000010e, 10"})
  void aHugePrecisionMakesNoHugeText(String format, int length) {
    CelList arguments = (CelList) JsonValues.of(new ListValue(List.of(NumberValue.of(1.5))));

    assertThat(((CelString) ArgumentFormatter.format(format, arguments)).value()).hasSize(length);
  }
}
