package io.binnacle.apimachinery.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonTreeParserTest {
  private static final String DOCUMENT =
      """
      {"spec": {"list":[0,-0,-12,1.50,2E+3,4e-1,9223372036854775807,-9223372036854775809,[],{}],
      "texts":{"":"a\\"\\\\\\/\\b\\f\\n\\r\\t","é\\u00e9":"漢😀\\ud83d\\ude00\\uD83D","a":"1","b":""},
      "k:{\\"name\\":1}":{"t":true,"f":false,"n":null,"inner":{"abcdefghijklmnop":[1,2,3,4]}}}}
      """;

  private static final String TOO_LARGE = "a number is too large";

  private static final byte[] ALPHABET = "{}[]\":,\\ \t\r\n\f\0-+.019eEabdu/é😀".getBytes(UTF_8);

  /// Stored documents pass through the [SubtreeCache], which the similar documents fill.
  @Test
  void damagedDocumentsAreRejectedAsGoDoesOrReadAsJacksonDoes() throws Exception {
    Random random = new Random(1);
    int accepted = 0;
    for (int round = 0; round < 5000; round++) {
      byte[] json = DOCUMENT.getBytes(UTF_8);
      for (int changes = random.nextInt(3); changes > 0; changes--) {
        json[random.nextInt(json.length)] = ALPHABET[random.nextInt(ALPHABET.length)];
      }
      Optional<String> read = JacksonReader.read(json).map(Value::toJson);
      String expected = JsonSyntaxChecker.error(json).or(() -> read).orElse(TOO_LARGE);
      accepted += read.isPresent() ? 1 : 0;

      String text = new String(json, UTF_8);
      assertThat(outcome(json, /* isStored= */ false)).as(text).isEqualTo(expected);
      assertThat(outcome(json, /* isStored= */ true)).as(text).isEqualTo(expected);
    }
    assertThat(accepted).isBetween(2000, 4000);
  }

  @Test
  void aStoredNumberThatIsTooLargeIsRejectedEveryTime() {
    byte[] json = "{\"spec\":{\"huge\":[1e999,\"%s\"]}}".formatted("a".repeat(64)).getBytes(UTF_8);
    for (int i = 0; i < 4; i++) {
      assertThat(outcome(json, /* isStored= */ true)).isEqualTo(TOO_LARGE);
    }
  }

  @Test
  void everyDocumentThatIsCutOffIsRejected() {
    String whole = DOCUMENT.strip();
    for (int length = 0; length < whole.length(); length++) {
      assertThat(outcome(whole.substring(0, length).getBytes(UTF_8), /* isStored= */ true))
          .isEqualTo("unexpected end of JSON input");
    }
  }

  @Test
  void storedObjectsShareThePartsThatRecur() {
    List<ObjectValue> pods = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      String pod = "{'spec':{'containers':[{'name':'web','image':'nginx'}],'nodeName':'n%d'}}";
      pods.add(JsonReader.readStored(pod.replace("%d", "" + i).replace('\'', '"').getBytes(UTF_8)));
    }

    assertThat(pods.get(3).items("spec", "containers"))
        .hasSize(1)
        .isSameAs(pods.get(2).items("spec", "containers"));
    assertThat(pods.get(3).text("spec", "nodeName")).contains("n3");
  }

  /// The expected texts are those of Go's `json.Unmarshal`, with `?` for U+FFFD.
  @ParameterizedTest
  @CsvSource({
    "ff, ?",
    "e282, ??",
    "e28241, ??A",
    "f09f98, ???",
    "eda080, ???",
    "c080, ??",
    "f4908080, ????",
    "efbfbd80, ??",
    "e2e282ac, ?€",
    "f09f9880f0, 😀?"
  })
  void eachByteOfMalformedUtf8IsReplaced(String hex, String expected) throws Exception {
    byte[] json = HexFormat.of().parseHex("7b22" + hex + "223a22" + hex + "227d");
    String text = expected.replace('?', '\uFFFD');

    assertThat(JsonReader.read(json)).isEqualTo(ObjectValue.of(text, Value.of(text)));
  }

  @Test
  void strictErrorsAreInDocumentOrder() throws Exception {
    byte[] json =
        """
        {"a": 1, "odd": {"x": ["]}", {}], "x": 2}, "a": [{}, [], {"b": 1, "b": 2, "odd": 3}]}
        """
            .getBytes(UTF_8);

    assertThat(JsonReader.parse(json).duplicates()).containsExactly("odd.x", "a", "a[2].b");
    assertThat(JsonReader.strictErrors(json, List.of("a[2].odd", "odd")))
        .containsExactly(
            "unknown field \"odd\"",
            "duplicate field \"a\"",
            "duplicate field \"a[2].b\"",
            "unknown field \"a[2].odd\"");
  }

  /// A custom resource may have tens of thousands of unknown fields.
  @Test
  @Timeout(60)
  void strictDecodingCopesWithUnknownFieldsThatHaveEqualHashCodes() {
    List<String> unknown = new ArrayList<>();
    for (int bits = 1 << 17; bits < 1 << 18; bits++) {
      unknown.add(Integer.toBinaryString(bits).replace("0", "Aa").replace("1", "BB"));
    }
    String last = unknown.getLast();
    byte[] json = "{\"a\":1,\"a\":2,\"%s\":3}".formatted(last).getBytes(UTF_8);

    assertThat(JsonReader.strictErrors(json, unknown))
        .containsExactly("duplicate field \"a\"", "unknown field " + FieldError.quote(last));
  }

  @Test
  void strictDecodingReadsTheSameNames() throws Exception {
    byte[] json = "{\"known\":{\"\\ud800\":1,\"\\ud801\":2},\"\\udc00\":3}".getBytes(UTF_8);

    assertThat(JsonReader.parse(json).duplicates()).containsExactly("known.\uFFFD");
    assertThat(JsonReader.strictErrors(json, List.of("\uFFFD")))
        .containsExactly("duplicate field \"known.\uFFFD\"", "unknown field \"\uFFFD\"");
  }

  @Test
  void strictDecodingFindsEveryDuplicateThatTheParserFinds() throws Exception {
    List<String> parts =
        List.of("\\ud83d", "\\uDE00", "\\uDBFF", "\\ud7ff", "\\\\", "ud83d", "\\\"", "😀", "\\n");
    Random random = new Random(1);
    for (int round = 0; round < 1000; round++) {
      String name = String.join("", random.ints(4, 0, parts.size()).mapToObj(parts::get).toList());
      byte[] json = "{\"%s\":1,\"%s\":2}".formatted(name, name).getBytes(UTF_8);

      String duplicate = JsonReader.parse(json).duplicates().getFirst();

      assertThat(JsonReader.strictErrors(json, List.of()))
          .containsExactly("duplicate field " + FieldError.quote(duplicate));
    }
  }

  private static String outcome(byte[] json, boolean isStored) {
    try {
      return (isStored ? JsonTreeParser.parseStored(json) : JsonReader.read(json)).toJson();
    } catch (MalformedException malformed) {
      String message = String.valueOf(malformed.getMessage());
      return message.endsWith(" cannot be represented") ? TOO_LARGE : message;
    }
  }
}
