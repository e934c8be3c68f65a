package io.binnacle.apimachinery.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.testing.TestResources;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Documents, many of them broken, with what `sigs.k8s.io/yaml` 1.6.0 makes of each: `json`, also
/// `strict` where its strict decoder complains, or `error`.
class GoYamlTest {
  /// Errors in directives, tags, escapes and block headers, of which only the line must match.
  private static final Pattern REWORDED =
      Pattern.compile(
          "directive|URI|tag handle|'!'|'>'|digit|version number|whitespace|alphabetical"
              + "|incompatible|<document start>|hexdecimal|indicator equal to 0");

  private static String lineOf(@Nullable String message) {
    return String.valueOf(message).replaceFirst("(?s)^(yaml: (line \\d+)?).*", "$1");
  }

  static Stream<ObjectValue> documents() throws Exception {
    Path file = TestResources.path(GoYamlTest.class, "go-yaml.jsonl");
    return Files.readAllLines(file).stream()
        .map(line -> JsonReader.readStored(line.getBytes(StandardCharsets.UTF_8)));
  }

  @ParameterizedTest
  @MethodSource("documents")
  void isReadAsGoReadsIt(ObjectValue document) throws Exception {
    String text = document.text("text").orElseThrow();
    if (document.has("error")) {
      String expected = document.text("error").orElseThrow();
      String actual =
          catchThrowableOfType(MalformedException.class, () -> YamlReader.parse(text)).getMessage();
      if (REWORDED.matcher(expected).find()) {
        assertThat(lineOf(actual)).isEqualTo(lineOf(expected));
      } else {
        assertThat(actual).isEqualTo(expected);
      }
      return;
    }
    ParsedDocument parsed = YamlReader.parse(text);
    assertThat(parsed.value()).isEqualTo(document.get("json").orElseThrow());
    assertThat(parsed.strictErrors())
        .isEqualTo(document.text("strict").map(List::of).orElse(List.of()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void aByteOrderMarkSelectsTheEncoding(String encoding) throws Exception {
    byte[] text = "\uFEFFgreeting: Grüße 😀\r\n".getBytes(Charset.forName(encoding));
    assertThat(YamlReader.parse(text).value().toString()).contains("Grüße 😀");
  }

  @Test
  void textInAnotherEncodingIsRejectedAndNotAltered() {
    byte[] text = "greeting: Grüße".getBytes(StandardCharsets.ISO_8859_1);
    assertThatThrownBy(() -> YamlReader.parse(text)).hasMessage("yaml: invalid UTF-8");
  }

  @Test
  void explainsHowToFixAFileInAnotherEncoding() {
    byte[] text = "a: b\ngreeting: Grüße".getBytes(StandardCharsets.ISO_8859_1);
    assertThatThrownBy(() -> YamlReader.parseFile(text))
        .hasMessage("yaml: line 2: invalid UTF-8; the file is not UTF-8 text, so save it as UTF-8");
  }

  @ParameterizedTest
  @ValueSource(strings = {"- ", "[", "{a: "})
  void limitsNestingWithoutOverflowingSmallStack(String level) throws Exception {
    String close = level.equals("- ") ? "" : level.equals("[") ? "]" : "}";
    IntFunction<String> nested = depth -> level.repeat(depth) + "x" + close.repeat(depth);
    FutureTask<ParsedDocument> deepest =
        new FutureTask<>(() -> YamlReader.parse(nested.apply(JsonReader.MAX_DEPTH)));
    new Thread(null, deepest, "small-stack", 256 << 10).start();

    assertThat(JsonReader.isTooDeep(ListValue.of(deepest.get().value()))).isTrue();
    assertThatThrownBy(() -> YamlReader.parse(nested.apply(JsonReader.MAX_DEPTH + 1)))
        .hasMessage("yaml: exceeded max depth of 1100");
  }

  @Test
  void limitsLengthOfKeyWithoutQuestionMark() throws Exception {
    String longest = "k".repeat(1024);
    assertThat(YamlReader.parse(longest + ": v").value())
        .isEqualTo(ObjectValue.of(longest, Value.of("v")));
    assertThatThrownBy(() -> YamlReader.parse(longest + "k: v"))
        .hasMessage("yaml: mapping values are not allowed in this context");
  }

  @Test
  void ignoresTextAfterTheFirstDocument() throws Exception {
    byte[] more = new byte[2000];
    more[1999] = (byte) 0xFF;
    Arrays.fill(more, 0, 1999, (byte) '\n');
    byte[] first = "a: 1\n---\nb: 2\n".getBytes(StandardCharsets.UTF_8);
    byte[] text = Arrays.copyOf(first, first.length + more.length);
    System.arraycopy(more, 0, text, first.length, more.length);
    assertThat(YamlReader.parse(text).value().toString()).contains("a").doesNotContain("b");
  }
}
