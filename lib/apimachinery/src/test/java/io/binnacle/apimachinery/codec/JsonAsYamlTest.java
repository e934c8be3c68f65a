package io.binnacle.apimachinery.codec;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class JsonAsYamlTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"a\":\"é 日本 🚀\"}",
        "{\"a\":\"\\\\/ \\\" \\u2028 \\ud7ff \\n\"}",
        "{\r\n\t\"a\" : [1, 1.5, true, null],\n \"<<\": {\"b\":\n\"c: d\"}\n}\n"
      })
  void usualJsonIsReadAlike(String text) throws Exception {
    byte[] json = text.getBytes(UTF_8);

    assertThat(JsonAsYaml.readsAlike(json)).isTrue();
    assertThat(YamlReader.parse(json).value()).isEqualTo(JsonReader.read(json));
  }

  static Stream<String> otherInYaml() {
    return Stream.concat(
        Stream.of(
            "{\"a\":\"\\ud83d\\ude80\"}",
            "{\"a\":\"\\uD83D\\uDE80\"}",
            "{\"a\":\"b\\/c\"}",
            "{\"a\"\n:1}",
            "{\"" + "a".repeat(1025) + "\":1}"),
        IntStream.of(0x7f, 0x85, 0x9f, 0x2028, 0x2029, 0xfeff, 0xffff)
            .mapToObj(character -> "{\"a\":\"b " + (char) character + " c\"}"));
  }

  @ParameterizedTest
  @MethodSource("otherInYaml")
  void jsonThatYamlRejectsOrChangesIsRecognized(String text) {
    assertThat(JsonAsYaml.readsAlike(text.getBytes(UTF_8))).isFalse();
  }

  @Test
  void soAreBytesThatAreNotUtf8() {
    assertThat(JsonAsYaml.readsAlike("{\"a\":\"é\"}".getBytes(ISO_8859_1))).isFalse();
  }

  @Test
  void yamlReadsEveryWrittenCharacterUnchanged() throws Exception {
    StringBuilder text = new StringBuilder("🚀");
    IntStream.rangeClosed(0, Character.MAX_VALUE)
        .filter(character -> !Character.isSurrogate((char) character))
        .forEach(text::appendCodePoint);
    ObjectValue object = ObjectValue.of("a", Value.of(text.toString()));

    assertThat(YamlReader.parse(JsonAsYaml.write(object)).value()).isEqualTo(object);
  }
}
