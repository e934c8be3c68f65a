package io.binnacle.apimachinery.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class JsonTreeParserTest {
  private static final JsonFactory JACKSON = new JsonFactory();

  private static final String DOCUMENT =
      """
      {"spec": {"list":[0,-0,-12,1.50,2E+3,4e-1,9223372036854775807,-9223372036854775809,[],{}],
      "texts":{"":"a\\"\\\\\\/\\b\\f\\n\\r\\t","é\\u00e9":"漢😀\\ud83d\\ude00\\uD83D","a":"1","b":""},
      "k:{\\"name\\":1}":{"t":true,"f":false,"n":null,"inner":{"abcdefghijklmnop":[1,2,3,4]}}}}
      """;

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
      String error = JsonSyntaxChecker.error(json).orElse(null);
      String expected = error == null ? readWithJackson(json) : error;
      accepted += error == null ? 1 : 0;

      String text = new String(json, UTF_8);
      assertThat(outcome(json, /* isStored= */ false)).as(text).isEqualTo(expected);
      assertThat(outcome(json, /* isStored= */ true)).as(text).isEqualTo(expected);
    }
    assertThat(accepted).isBetween(2000, 4000);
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
      return String.valueOf(malformed.getMessage());
    }
  }

  private static String readWithJackson(byte[] json) throws IOException {
    try (JsonParser parser = JACKSON.createParser(new String(json, UTF_8))) {
      parser.nextToken();
      return read(parser).toJson();
    } catch (ArithmeticException tooLarge) {
      return String.valueOf(tooLarge.getMessage());
    }
  }

  private static Value read(JsonParser parser) throws IOException {
    return switch (parser.currentToken()) {
      case START_OBJECT -> {
        ObjectValue.Builder object = ObjectValue.builder();
        while (parser.nextToken() != JsonToken.END_OBJECT) {
          String name = UnpairedSurrogates.replace(parser.currentName());
          parser.nextToken();
          object.put(name, read(parser));
        }
        yield object.build();
      }
      case START_ARRAY -> {
        List<Value> items = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
          items.add(read(parser));
        }
        yield new ListValue(items);
      }
      case VALUE_STRING -> Value.of(parser.getText());
      case VALUE_TRUE, VALUE_FALSE -> Value.of(parser.getBooleanValue());
      case VALUE_NULL -> NullValue.NULL;
      default -> readNumber(parser);
    };
  }

  private static Value readNumber(JsonParser parser) throws IOException {
    if (parser.currentToken() == JsonToken.VALUE_NUMBER_INT
        && parser.getNumberType() != JsonParser.NumberType.BIG_INTEGER) {
      return Value.of(parser.getLongValue());
    }
    if (Double.isInfinite(parser.getDoubleValue())) {
      throw new ArithmeticException("number " + parser.getText() + " cannot be represented");
    }
    return new NumberValue.FloatNumber(parser.getDoubleValue(), parser.getText());
  }
}
