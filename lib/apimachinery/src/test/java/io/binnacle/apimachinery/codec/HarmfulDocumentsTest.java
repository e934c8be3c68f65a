package io.binnacle.apimachinery.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.builtin.BuiltInSchemas;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apimachinery.schema.StructSchema;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.io.ByteArrayOutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Documents that are made to do harm, or might as well have been.
class HarmfulDocumentsTest {
  private static Value json(String text) throws MalformedException {
    return JsonReader.read(text.getBytes(StandardCharsets.UTF_8));
  }

  @ParameterizedTest
  @ValueSource(strings = {"[", "{\"a\":", "[1e400,[", "[{\"a\":["})
  void aDocumentThatIsTooDeepIsRejected(String open) {
    assertThatThrownBy(() -> json("[" + open.repeat(20_000)))
        .isInstanceOf(MalformedException.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-16", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
  void onlyUtf8IsJson(String encoding) {
    byte[] bytes = "{\"a\":1}".getBytes(Charset.forName(encoding));
    assertThatThrownBy(() -> JsonReader.read(bytes))
        .isInstanceOf(MalformedException.class)
        .hasMessageStartingWith("invalid character");
  }

  @Test
  void oddBytesAreNoJson() {
    for (byte[] bytes :
        new byte[][] {{0, 0, 2, 1}, {'{', 0, 0, 0, '}'}, {(byte) 0xef, (byte) 0xbb}}) {
      assertThatThrownBy(() -> JsonReader.read(bytes)).isInstanceOf(MalformedException.class);
    }
  }

  @Test
  void invalidEscapesAreRejected() {
    assertThatThrownBy(() -> YamlReader.parse("a: \"\\Uffffffff\""))
        .isInstanceOf(MalformedException.class)
        .hasMessage("yaml: found invalid Unicode character escape code");
    assertThatThrownBy(() -> YamlReader.parse("a: !x%+1 b")).isInstanceOf(MalformedException.class);
  }

  @Test
  void aNumberWithTooManyDigitsIsRejectedWithAMessage() {
    assertThatThrownBy(() -> json("9".repeat(2000)))
        .isInstanceOf(MalformedException.class)
        .hasMessage("a number has too many digits");
  }

  @Test
  void longNamesAreNames() throws Exception {
    assertThat(json("{\"" + "a".repeat(100_000) + "\":1}")).isInstanceOf(ObjectValue.class);
  }

  @Test
  void unpairedSurrogatesAreReplaced() throws Exception {
    assertThat(json("[\"\\ud800\", \"a\\udc00\\ud83d\\ude00\", \"\\uD83D\\uDE00\"]"))
        .isEqualTo(
            ListValue.of(
                Value.of("\uFFFD"), Value.of("a\uFFFD\uD83D\uDE00"), Value.of("\uD83D\uDE00")));
  }

  @Test
  void yamlHasNoUnpairedSurrogates() {
    assertThatThrownBy(() -> YamlReader.parse("a: \"\\ud800\""))
        .isInstanceOf(MalformedException.class)
        .hasMessage("yaml: found invalid Unicode character escape code");
  }

  @Test
  void anOverlongYamlNumberIsNotANumber() throws Exception {
    assertThat(YamlReader.parse("0x" + "f".repeat(1_000_000)).value())
        .isInstanceOf(io.binnacle.spi.value.TextValue.class);
  }

  @Test
  void aliasesThatMultiplyAreRejected() {
    StringBuilder bomb = new StringBuilder("a0: &a0 [x,x,x,x]\n");
    for (int i = 1; i < 30; i++) {
      String last = "*a" + (i - 1);
      bomb.append("a%d: &a%d [%s,%s]%n".formatted(i, i, last, last));
    }
    assertThatThrownBy(() -> YamlReader.parse(bomb.toString()))
        .isInstanceOf(MalformedException.class)
        .hasMessage("yaml: document contains excessive aliasing");
  }

  @Test
  void anAnchorInItselfIsRejected() {
    assertThatThrownBy(() -> YamlReader.parse("a: &a [b, *a]"))
        .isInstanceOf(MalformedException.class)
        .hasMessage("yaml: anchor 'a' value contains itself");
  }

  @Test
  void acceptsManyAliasesOfSmallValues() throws Exception {
    StringBuilder text = new StringBuilder("x: &x {a: b}\nl:\n");
    text.append("- *x\n".repeat(80));
    assertThat(YamlReader.parse(text.toString()).value().toString()).contains("b");
  }

  /// `Aa` has the hash of `BB`, and so on: tables of names are filled with such.
  private static String ofOneHash(int number) {
    StringBuilder text = new StringBuilder();
    for (int bit = 0; bit < 18; bit++) {
      text.append((number >> bit & 1) == 0 ? "Aa" : "BB");
    }
    return text.toString();
  }

  @Test
  void acceptsNamesWithEqualHashes() throws Exception {
    for (int size : new int[] {300, 3_000, 60_000}) {
      StringBuilder text = new StringBuilder("{");
      for (int i = 0; i < size; i++) {
        text.append(i == 0 ? "" : ",").append("\"v:\\\"a/").append(ofOneHash(i)).append("\\\"\":");
        text.append(i);
      }
      ObjectValue object = JsonReader.readStored(bytes(text.append('}').toString()));
      assertThat(object.size()).isEqualTo(size);
      for (int i = 0; i < size; i++) {
        assertThat(object.nameAt(i)).isEqualTo("v:\"a/" + ofOneHash(i) + "\"");
      }
    }
  }

  @Test
  void namesInOnePlaceAreKeptApart() throws Exception {
    ObjectValue object = JsonReader.readStored(bytes("{\"Aa\":{\"BB\":1,\"Aa\":2},\"BB\":3}"));
    assertThat(object.integer("Aa", "BB")).contains(1L);
    assertThat(object.integer("Aa", "Aa")).contains(2L);
    assertThat(object.integer("BB")).contains(3L);
  }

  @Test
  void storedDocumentsMayBeDeeperThanRequests() throws Exception {
    String deepest = "[".repeat(JsonReader.MAX_DEPTH) + "]".repeat(JsonReader.MAX_DEPTH);
    assertThat(JsonReader.isTooDeep(json(deepest))).isFalse();
    assertThat(JsonReader.isTooDeep(ListValue.of(json(deepest)))).isTrue();
    assertThatThrownBy(() -> json("[" + deepest + "]")).hasMessage("exceeded max depth");
    assertThat(JsonReader.readStored(bytes("{\"a\":[" + deepest + "]}")).size()).isEqualTo(1);
  }

  @Test
  void jsonInProtobufIsNoDeeperThanJson() throws Exception {
    StructSchema schema =
        BuiltInSchemas.of(
            KubernetesRelease.DEFAULT.version(),
            new GroupVersionKind("apps", "v1", "ControllerRevision"));
    for (int depth : new int[] {JsonReader.MAX_DEPTH - 1, JsonReader.MAX_DEPTH}) {
      Value deep = json("[".repeat(depth) + "]".repeat(depth));
      byte[] message = ProtobufWriter.message(ObjectValue.of("data", deep), schema);
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      out.writeBytes(ProtobufWriter.envelopeHead("apps/v1", "ControllerRevision", message.length));
      out.writeBytes(message);
      out.writeBytes(ProtobufWriter.envelopeTail());
      byte[] sent = out.toByteArray();
      if (depth < JsonReader.MAX_DEPTH) {
        assertThat(ProtobufReader.read(sent, schema).has("data")).isTrue();
      } else {
        assertThatThrownBy(() -> ProtobufReader.read(sent, schema))
            .isInstanceOf(MalformedException.class)
            .hasMessage("exceeded max depth");
      }
    }
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  @Test
  void onlyAsciiLettersAreHexadecimalDigits() throws Exception {
    assertThatThrownBy(() -> json("\"\\u00İ0\""))
        .isInstanceOf(MalformedException.class)
        .hasMessage("invalid character 'Ä' in \\u hexadecimal character escape");
    assertThat(json("\"\\\\u00İ0\"")).isEqualTo(Value.of("\\u00İ0"));
  }
}
