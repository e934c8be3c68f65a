package io.binnacle.apis.roundtrip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.schema.ObjectNormalizer;
import io.binnacle.apimachinery.schema.StorageRoundTrip;
import io.binnacle.apimachinery.schema.StructSchema;
import io.binnacle.apis.BuiltInApis;
import io.binnacle.apis.golden.FactTables;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/// Values mean what they mean in Go, however they are written: a table a type, with JSON as it may
/// be sent for one `field`, and what is `kept` of it or why it is `refused`.
class WrittenValuesTest {
  @TestFactory
  Stream<DynamicContainer> valuesAreKeptAsGoKeepsThem() throws Exception {
    return FactTables.of(WrittenValuesTest.class, "quantities.yaml", WrittenValuesTest::rows);
  }

  private static List<DynamicTest> rows(ObjectValue table) {
    ObjectValue field = table.object("field").orElseThrow();
    GroupVersionKind kind =
        GroupVersionKind.of(
            field.text("apiVersion").orElseThrow(), field.text("kind").orElseThrow());
    StructSchema schema = BuiltInApis.catalog().ofKind(kind).orElseThrow().schema();
    StorageRoundTrip storage = new StorageRoundTrip(kind.group(), schema);
    String[] path = field.text("at").orElseThrow().split("/", -1);
    List<DynamicTest> tests = new ArrayList<>();
    ObjectValue kept = table.object("kept").orElse(ObjectValue.empty());
    for (String sent : kept.names()) {
      String wanted = kept.text(sent).orElseThrow();
      tests.add(
          DynamicTest.dynamicTest(
              sent + " is kept as " + wanted,
              () -> {
                ObjectValue object =
                    storage.of(ObjectNormalizer.normalize(holding(sent, path), schema).object());
                assertThat(text(object.at(path).orElseThrow())).isEqualTo(wanted);
                assertThat(ObjectNormalizer.normalize(object, schema).object()).isEqualTo(object);
              }));
    }
    ObjectValue refused = table.object("refused").orElse(ObjectValue.empty());
    for (String sent : refused.names()) {
      tests.add(
          DynamicTest.dynamicTest(
              sent + " is refused",
              () ->
                  assertThatThrownBy(() -> ObjectNormalizer.normalize(holding(sent, path), schema))
                      .hasMessage(refused.text(sent).orElseThrow())));
    }
    return tests;
  }

  private static ObjectValue holding(String json, String... path) throws Exception {
    Value value = JsonReader.read(json.getBytes(StandardCharsets.UTF_8));
    return ObjectValue.empty().withAt(value, path);
  }

  private static String text(Value value) {
    return value instanceof TextValue text ? text.text() : JsonWriter.text(value);
  }
}
