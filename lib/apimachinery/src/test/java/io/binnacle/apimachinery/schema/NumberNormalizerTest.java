package io.binnacle.apimachinery.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NumberNormalizerTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "1E5",
        "100000.0",
        "1.0",
        "-0.0",
        "0e7",
        "-2.5e1",
        "1.2345678901234567e18",
        "9.2e18",
        "9223372036854775807.0",
        "-9223372036854775808.0",
        "-9.3e18",
        "1e19",
        "1e20",
        "1e21",
        "1.5",
        "1e-7",
        "1e300",
        "1.50",
        "12345678901234567890"
      })
  void normalizedNumbersSurviveARoundTrip(String number) {
    String json = "{'a':[{'b':%s}],'c':'x'}".formatted(number);
    ObjectValue given = read(json);
    ObjectValue taken = (ObjectValue) NumberNormalizer.normalize(given);
    assertThat(JsonReader.readStored(JsonWriter.write(taken))).isEqualTo(taken);
    ObjectValue kept = (ObjectValue) NumberNormalizer.normalizeKeepingText(given);
    assertThat(JsonReader.readStored(JsonWriter.write(kept))).isEqualTo(kept);
    assertThat(JsonWriter.text(kept)).isEqualTo(json.replace('\'', '"'));
  }

  @ParameterizedTest
  @CsvSource({
    "1E5, 100000",
    "1.50, 1.5",
    "9223372036854775807.0, 9223372036854776000",
    "12345678901234567890, 12345678901234567000",
    "1e21, 1e+21",
    "1.5e-07, 1.5e-7",
    "0.000001, 0.000001",
    "-2.5e1, -25"
  })
  void goWritesItsOwnNumbersInTheFewestDigits(String given, String written) {
    assertThat(JsonWriter.text(NumberNormalizer.normalize(read("{'a':%s}".formatted(given)))))
        .isEqualTo("{\"a\":" + written + "}");
  }

  @Test
  void aWholeNumberThatWasMadeAFloatIsReadAgainAsAnInteger() {
    assertThat(NumberNormalizer.normalizeKeepingText(NumberValue.of(100000.0)))
        .isEqualTo(NumberValue.of(100000));
  }

  @Test
  void aValueWithoutFloatsStaysTheSameInstance() {
    ObjectValue given = read("{'a':[1,null,true,'1.0',{'b':{}}]}");
    assertThat(NumberNormalizer.normalize(given)).isSameAs(given);
  }

  private static ObjectValue read(String text) {
    return JsonReader.readStored(text.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
  }
}
