package io.binnacle.admissionpolicy;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.cel.value.CelInt;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.TextValue;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CelJsonConversionTest {
  private static final long LARGEST = (1L << 53) - 1;

  @ParameterizedTest
  @ValueSource(longs = {0, -1, LARGEST, -LARGEST})
  void numbersThatFloatsCanRepresentStayNumbers(long number) throws Exception {
    assertThat(CelJsonConversion.JSON_PATCH.toJson(new CelInt(number)))
        .isEqualTo(NumberValue.of(number));
  }

  @ParameterizedTest
  @ValueSource(longs = {LARGEST + 1, -LARGEST - 1, Long.MAX_VALUE, Long.MIN_VALUE})
  void otherNumbersBecomeText(long number) throws Exception {
    assertThat(CelJsonConversion.JSON_PATCH.toJson(new CelInt(number)))
        .isEqualTo(new TextValue(Long.toString(number)));
  }
}
