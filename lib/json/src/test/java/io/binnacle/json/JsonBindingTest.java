package io.binnacle.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JsonBindingTest {
  enum Color {
    @JsonProperty("red")
    RED
  }

  record Item(@JsonProperty(required = true) String name, Color color) {
    Item {
      if (name.isEmpty()) {
        throw new IllegalArgumentException("the name is empty");
      }
    }
  }

  record Document(
      String text,
      int count,
      @JsonProperty("ready") boolean isReady,
      Optional<Double> ratio,
      Optional<Instant> time,
      Optional<Bytes> data,
      List<Item> items,
      Map<String, String> labels,
      ObjectValue object) {
    public boolean isEmpty() {
      return items.isEmpty();
    }
  }

  private static Document read(String json) throws MalformedException {
    return Json.read(json.getBytes(UTF_8), Document.class);
  }

  @Test
  void writesTheSameBytesAsTrees() throws Exception {
    Value tree =
        JsonReader.read(
            """
        {"text":"<a/>&\\u2028\\n\\u001fé😀","count":1,"ready":true,"ratio":0.0001,
         "time":"2026-01-02T03:04:05Z","data":"AP8=","items":[{"name":"a","color":"red"}],
         "labels":{"b":"","a":"2"},"object":{"a":[1.50,12345678901234567890,null,{"b":{}}],"c":1}}
        """
                .getBytes(UTF_8));
    Document document = Json.read(tree, Document.class);

    assertThat(Json.write(document)).asString(UTF_8).isEqualTo(tree.toJson());
    assertThat(Json.text(document)).isEqualTo(tree.toJson());
    assertThat(Json.tree(document)).isEqualTo(tree);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"{\"newer\":[1]}", "{\"text\":null,\"count\":null,\"time\":null,\"items\":null}"})
  void missingMembersAreEmpty(String json) throws Exception {
    assertThat(read(json))
        .isEqualTo(
            new Document(
                "",
                0,
                false,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Map.of(),
                ObjectValue.empty()));
    assertThat(Json.tree(read(json)).names()).doesNotContain("ratio", "time", "data");
  }

  @Test
  void anIntegerIsANumber() throws Exception {
    assertThat(read("{\"ratio\":2}").ratio()).contains(2.0);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          null                                  | must be a JSON object
          []                                    | must be a JSON object
          ""                                    | must be a JSON object
          {"text":1}                            | text: must be a string
          {"count":"1"}                         | count: must be an integer
          {"count":""}                          | count: must be an integer
          {"count":1.5}                         | count: must be an integer
          {"count":3000000000}                  | count: is out of range
          {"ready":1}                           | ready: must be true or false
          {"ratio":"1"}                         | ratio: must be a number
          {"time":"noon"}                       | time: must be an RFC 3339 time
          {"data":"?"}                          | data: must be a base64 string
          {"object":[]}                         | object: must be a JSON object
          {"labels":{"a":null}}                 | labels.a: is required
          {"items":{}}                          | items: must be an array
          {"items":[null]}                      | items[0]: is required
          {"items":[{"color":"red"}]}           | items[0].name: is required
          {"items":[{"name":null}]}             | items[0].name: is required
          {"items":[{"name":"a"}]}              | items[0].color: is required
          {"items":[{"name":"a","color":0}]}    | items[0].color: must be one of ["red"]
          {"items":[{"name":"","color":"red"}]} | items[0]: the name is empty
          """)
  void errorsNameTheMember(String json, String message) {
    assertThatThrownBy(() -> read(json)).isInstanceOf(MalformedException.class).hasMessage(message);
  }

  @Test
  void strictReadingRejectsUnknownMembers() {
    assertThatThrownBy(
            () -> Json.readStrictly(ObjectValue.of("cuont", Value.of(1)), Document.class))
        .hasMessageStartingWith("cuont: unknown field")
        .hasMessageContaining("count");
  }

  @Test
  void nestingHasTheLimitOfAllJson() throws Exception {
    assertThat(read(nested(JsonReader.MAX_DEPTH)).object().names()).containsExactly("object");
    assertThatThrownBy(() -> read(nested(JsonReader.MAX_DEPTH + 1)))
        .hasMessageContaining(JsonReader.TOO_DEEP);
  }

  private static String nested(int depth) {
    return "{\"object\":".repeat(depth) + "1" + "}".repeat(depth);
  }
}
