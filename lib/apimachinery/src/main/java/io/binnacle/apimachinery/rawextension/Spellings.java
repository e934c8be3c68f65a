package io.binnacle.apimachinery.rawextension;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.codec.RawJson;
import io.binnacle.apimachinery.schema.NumberNormalizer;
import io.binnacle.spi.value.Value;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The texts of the values of an [EmbeddedField]. They are found by value, so they follow items
/// that move in a list.
///
/// @param byJson the texts by the JSON that the server writes for their values
record Spellings(Map<String, String> byJson) {
  static final Spellings NONE = new Spellings(Map.of());

  static Spellings of(List<String> texts) throws MalformedException {
    Map<String, String> byJson = new HashMap<>();
    for (String text : texts) {
      Value value = JsonReader.read(text.getBytes(StandardCharsets.UTF_8));
      byJson.put(NumberNormalizer.normalizeKeepingText(value).toJson(), text);
    }
    return new Spellings(byJson);
  }

  boolean has(Value value) {
    return byJson.containsKey(value.toJson());
  }

  String textOf(Value value) {
    String json = value.toJson();
    return byJson.getOrDefault(json, json);
  }

  /// Returns the texts after Go has encoded their object as JSON.
  Spellings compacted() {
    Map<String, String> compact = new HashMap<>(byJson);
    compact.replaceAll((_, text) -> RawJson.compact(text));
    return new Spellings(compact);
  }

  /// Returns the texts of a client that sends back what it has read. Upstream would have served the
  /// stored texts, and not the server's own JSON.
  Spellings echoing(Spellings stored) {
    Map<String, String> texts = new HashMap<>(byJson);
    texts.entrySet().removeIf(entry -> entry.getValue().equals(entry.getKey()));
    stored.byJson.forEach(texts::putIfAbsent);
    return new Spellings(texts);
  }
}
