package io.binnacle.apimachinery.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.value.ObjectValue;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PartialJsonReaderTest {
  private static final String OBJECT =
      """
      {"kind":"X","metadata":{"name":"}\\"{","labels":{"a":"b","c":"ü"},"annotations":{"n":"[\\\\"}},\
      "spec":{"nodeName":"n1","size":-1.5e3,"on":true,"none":null,\
      "versions":[{"name":"v1","schema":{"type":"object"}},{"schema":{},"name":"v2"},{"schema":1}]},\
      "items":[[],[1,2],{}],"empty":{}}\
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "metadata.labels | {\"metadata\":{\"labels\":{\"a\":\"b\",\"c\":\"ü\"}}}",
        "kind            | {\"kind\":\"X\"}",
        "spec.nodeName   | {\"spec\":{\"nodeName\":\"n1\"}}",
        "spec.size       | {\"spec\":{\"size\":-1.5e3}}",
        "spec.none       | {\"spec\":{\"none\":null}}",
        "spec.versions.name | {\"spec\":{\"versions\":[{\"name\":\"v1\"},{\"name\":\"v2\"},{}]}}",
        "items           | {\"items\":[[],[1,2],{}]}",
        "status.phase    | {}",
      })
  void readsOnlyTheMembersAtAPath(String path, String expected) {
    assertThat(PartialJsonReader.only(path).read(bytes(OBJECT))).isEqualTo(read(expected));
    assertThat(PartialJsonReader.only(path).read(bytes(spaced(OBJECT)))).isEqualTo(read(expected));
  }

  @ParameterizedTest
  @CsvSource({"metadata.annotations", "spec", "kind", "empty", "items", "status.phase"})
  void readsAllButTheMembersAtAPath(String path) {
    ObjectValue expected = read(OBJECT).withoutAt(path.split("\\.", -1));
    assertThat(PartialJsonReader.without(path).read(bytes(OBJECT))).isEqualTo(expected);
    assertThat(PartialJsonReader.without(path).read(bytes(spaced(OBJECT)))).isEqualTo(expected);
  }

  @Test
  void aPathIncludesTheLongerOnesBelowIt() {
    assertThat(
            PartialJsonReader.only("spec.size", "spec", "spec.on").read(bytes(OBJECT)).at("spec"))
        .isEqualTo(read(OBJECT).at("spec"));
  }

  @Test
  void aPathLeadsThroughLists() {
    assertThat(
            PartialJsonReader.without("spec.versions.schema")
                .read(bytes(OBJECT))
                .at("spec", "versions"))
        .isEqualTo(read("{\"all\":[{\"name\":\"v1\"},{\"name\":\"v2\"},{}]}").get("all"));
  }

  private static String spaced(String json) {
    return json.replace("\":", "\" : ")
        .replace("},\"", " } ,\n \"")
        .replace("[{", "[ {")
        .replace("[1", "[ 1");
  }

  private static byte[] bytes(String json) {
    return json.getBytes(StandardCharsets.UTF_8);
  }

  private static ObjectValue read(String json) {
    return JsonReader.readStored(bytes(json));
  }
}
