package io.binnacle.packaging;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// Reads JSON whose form is known.
final class Json {
  private Json() {}

  static ObjectValue parse(String text) throws MalformedException {
    return (ObjectValue) JsonReader.read(text.getBytes(StandardCharsets.UTF_8));
  }

  static String text(ObjectValue object, String... path) {
    return object.text(path).orElseThrow();
  }

  static List<String> texts(ObjectValue object, String... path) {
    return object.items(path).stream().map(item -> ((TextValue) item).text()).toList();
  }

  static List<ObjectValue> objects(ObjectValue object, String... path) {
    return object.items(path).stream().map(ObjectValue.class::cast).toList();
  }
}
