package io.binnacle.apimachinery.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.Value;
import java.util.HexFormat;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CborReaderTest {
  private static Value read(String hexadecimal) throws MalformedException {
    return CborReader.read(HexFormat.of().parseHex("d9d9f7" + hexadecimal));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1903e8 | 1000
          3b7fffffffffffffff | -9223372036854775808
          f93e00 | 1.5
          fa47c35000 | 100000
          fb3ff199999999999a | 1.1
          83f4f5f6 | [false,true,null]
          a2416101616262c3bc | {"a":1,"b":"ü"}
          d643010203 | "AQID"
          """)
  void valuesAreThoseOfJson(String cbor, String json) throws Exception {
    assertThat(JsonWriter.text(read(cbor))).isEqualTo(json);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "0101",
        "1bffffffffffffffff",
        "5a7fffffff",
        "9b7fffffffffffffff",
        "9f01ff",
        "a10101",
        "c101",
        "f97e00"
      })
  void othersAreRejected(String cbor) {
    assertThatThrownBy(() -> read(cbor)).isInstanceOf(MalformedException.class);
  }

  @Test
  void theDepthIsLimited() {
    assertThatThrownBy(() -> read("81".repeat(100_000))).hasMessageContaining(JsonReader.TOO_DEEP);
  }

  @Test
  void theDeepestValueNeedsLittleOfTheCallersStack() throws Exception {
    FutureTask<Value> reading =
        new FutureTask<>(() -> read("81".repeat(JsonReader.MAX_DEPTH) + "01"));
    Thread.ofPlatform().stackSize(128 << 10).start(reading);

    assertThat(reading.get().getClass()).isEqualTo(ListValue.class);
  }
}
