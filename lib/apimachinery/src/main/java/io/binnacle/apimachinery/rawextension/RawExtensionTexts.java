package io.binnacle.apimachinery.rawextension;

import io.binnacle.apimachinery.codec.GoValues;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.codec.RawJson;
import io.binnacle.apimachinery.schema.NumberNormalizer;
import io.binnacle.apimachinery.value.TextSearch;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// The texts of one [EmbeddedField] before and after a write. [EmbeddedJson] documents the steps.
///
/// @param lost the stored values whose text is unknown, each by itself: those with unsorted keys
///   from an import or an earlier release. Any text of an equal value leaves them as they are
record RawExtensionTexts(
    EmbeddedField field,
    WriteFormat format,
    Spellings stored,
    Spellings sent,
    Map<Value, Value> lost) {

  static RawExtensionTexts of(
      EmbeddedField field,
      WriteFormat format,
      Supplier<byte[]> body,
      ObjectValue old,
      List<String> storedTexts)
      throws MalformedException {
    Spellings stored = Spellings.of(storedTexts);
    Map<Value, Value> lost = new HashMap<>();
    for (Value value : field.valuesIn(old)) {
      if (!stored.has(value) && !isCanonical(value, stored)) {
        lost.put(value, value);
      }
    }
    return new RawExtensionTexts(
        field, format, stored, format.spellings(field, body, stored), lost);
  }

  private static boolean isCanonical(Value value, Spellings spellings) {
    return spellings.textOf(value).equals(GoValues.json(value));
  }

  RawExtensionTexts afterAdmissionPatch() {
    return new RawExtensionTexts(field, format, stored, sent.compacted(), lost);
  }

  ObjectValue decoded(ObjectValue object) {
    return field.replaceIn(object, value -> lost.getOrDefault(value, reformatted(value)));
  }

  private Value reformatted(Value value) {
    return format == WriteFormat.UNSTRUCTURED
        ? GoValues.withSortedNames(NumberNormalizer.normalize(value))
        : value;
  }

  ObjectValue markAdded(ObjectValue object, ObjectValue old) {
    return mark(object, sent, textsIn(old, stored));
  }

  ObjectValue markRemoved(ObjectValue old, ObjectValue object) {
    return mark(old, stored, textsIn(object, sent));
  }

  /// Replaces each value whose text is not among the others by that text. Embedded JSON is always
  /// an object, so the result equals no other value.
  private ObjectValue mark(ObjectValue object, Spellings spellings, Set<String> others) {
    return field.replaceIn(
        object,
        value -> {
          String text = spellings.textOf(value);
          return others.contains(text) || lost.containsKey(value) ? value : Value.of(text);
        });
  }

  private Set<String> textsIn(ObjectValue object, Spellings spellings) {
    return field.valuesIn(object).stream().map(spellings::textOf).collect(Collectors.toSet());
  }

  /// Restores the client's escapes in a message that quotes this field's values.
  String withEscapes(String message, ObjectValue object) {
    StringBuilder result = new StringBuilder();
    int done = 0;
    for (Value value : field.valuesIn(object)) {
      String plain = value.toJson();
      int start = TextSearch.indexOf(message, plain, done);
      if (start < 0) {
        break;
      }
      result.append(message, done, start).append(RawJson.compact(sent.textOf(value)));
      done = start + plain.length();
    }
    return result.append(message, done, message.length()).toString();
  }

  List<Value> textsToStore(ObjectValue object) {
    return field.valuesIn(object).stream()
        .filter(value -> !lost.containsKey(value) && !isCanonical(value, sent))
        .<Value>map(value -> Value.of(sent.textOf(value)))
        .distinct()
        .toList();
  }
}
