package io.binnacle.apimachinery.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.spi.value.ObjectValue;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Documents, many of them broken, with what `sigs.k8s.io/yaml` 1.6.0 makes of each: `json`, also
/// `strict` where its strict decoder complains, or `error`.
class GoYamlTest {
  static Stream<ObjectValue> documents() throws Exception {
    Path file =
        Path.of(Objects.requireNonNull(GoYamlTest.class.getResource("go-yaml.jsonl")).toURI());
    return Files.readAllLines(file).stream()
        .map(line -> JsonReader.readStored(line.getBytes(StandardCharsets.UTF_8)));
  }

  @ParameterizedTest
  @MethodSource("documents")
  void isReadAsGoReadsIt(ObjectValue document) throws Exception {
    String text = document.text("text").orElseThrow();
    if (document.has("error")) {
      assertThatThrownBy(() -> YamlReader.parse(text))
          .isInstanceOf(MalformedException.class)
          .hasMessage(document.text("error").orElseThrow());
      return;
    }
    ParsedDocument parsed = YamlReader.parse(text);
    assertThat(parsed.value()).isEqualTo(document.get("json").orElseThrow());
    assertThat(parsed.strictErrors())
        .isEqualTo(document.text("strict").map(List::of).orElse(List.of()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void aByteOrderMarkTellsTheEncoding(String encoding) throws Exception {
    byte[] text = "\uFEFFgreeting: Grüße 😀\r\n".getBytes(Charset.forName(encoding));
    assertThat(YamlReader.parse(text).value().toString()).contains("Grüße 😀");
  }

  @Test
  void textInAnotherEncodingIsRefusedAndNotAltered() {
    byte[] text = "greeting: Grüße".getBytes(StandardCharsets.ISO_8859_1);
    assertThatThrownBy(() -> YamlReader.parse(text))
        .hasMessage("yaml: invalid leading UTF-8 octet");
  }

  @Test
  void whatFollowsTheFirstDocumentIsNotLookedAt() throws Exception {
    byte[] more = new byte[2000];
    more[1999] = (byte) 0xFF;
    Arrays.fill(more, 0, 1999, (byte) '\n');
    byte[] first = "a: 1\n---\nb: 2\n".getBytes(StandardCharsets.UTF_8);
    byte[] text = Arrays.copyOf(first, first.length + more.length);
    System.arraycopy(more, 0, text, first.length, more.length);
    assertThat(YamlReader.parse(text).value().toString()).contains("a").doesNotContain("b");
  }
}
