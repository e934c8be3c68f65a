package io.binnacle.compatibility.differential;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Generates values and edits from a schema. A schema does not say which strings validation
/// accepts, so they come from the field's enum, from `values.yaml`, or from quoted words in its
/// description.
final class RandomValues {
  private static final JsonElement VALUES = Json.resource("values.yaml");
  private static final List<Hint> HINTS = Hint.of("fields");
  private static final List<Hint> KEY_HINTS = Hint.of("keys");
  private static final Pattern QUOTED = Pattern.compile("[\"'`]([A-Za-z][\\w./-]{1,40})[\"'`]");

  /// Below this depth, objects get only their required fields, so that recursive schemas end.
  private static final int OPTIONAL_DEPTH = 14;

  /// The other fields of an object's own metadata identify it, or only the server sets them.
  private static final List<String> METADATA =
      List.of(
          "labels",
          "labels",
          "annotations",
          "annotations",
          "finalizers",
          "finalizers",
          "finalizers",
          "ownerReferences",
          "generation",
          "deletionGracePeriodSeconds");

  private final Dice dice;

  /// Plausible values for the fields whose dotted path, without indexes, ends with a pattern.
  private record Hint(Pattern path, List<JsonElement> values) {
    static List<Hint> of(String section) {
      return Json.at(VALUES, section).getAsJsonObject().entrySet().stream()
          .map(
              entry ->
                  new Hint(
                      Pattern.compile("(?:^|\\.)(?:" + entry.getKey() + ")$"),
                      Json.items(entry.getValue())))
          .toList();
    }

    static Optional<List<JsonElement>> find(List<Hint> hints, List<String> path) {
      String dotted = String.join(".", path).replaceAll("\\.\\d+\\b", "");
      return hints.stream()
          .filter(hint -> hint.path.matcher(dotted).find())
          .map(Hint::values)
          .findFirst();
    }
  }

  RandomValues(Dice dice) {
    this.dice = dice;
  }

  /// Returns an edit that fits the object.
  ///
  /// @param focus the top-level field that most edits should be in, or an empty string
  Edit edit(Schema schema, JsonElement object, String focus) {
    List<String> fields = new ArrayList<>(schema.properties());
    fields.removeAll(List.of("apiVersion", "kind", "metadata"));
    if (fields.isEmpty() || dice.percent(focus.isEmpty() ? 20 : 10)) {
      String field = dice.oneOf(METADATA);
      return editBelow(
          Kinds.METADATA.child(field), object, List.of("metadata", field), /* mayRemove= */ true);
    }
    if (dice.percent(85)) {
      fields.removeIf(
          field ->
              fields.contains(focus)
                  ? !field.equals(focus)
                  : fields.size() > 1 && field.equals("status"));
    }
    String field = dice.oneOf(fields);
    return editBelow(schema.child(field), object, List.of(field), dice.percent(20));
  }

  private Edit editBelow(Schema schema, JsonElement object, List<String> path, boolean mayRemove) {
    JsonElement value = Json.at(object, path);
    boolean isComposite = value.isJsonObject() || value.isJsonArray();
    if (isComposite && dice.percent(mayRemove ? 82 : 100)) {
      String step = childToEdit(schema, value, path);
      Edit edit = editBelow(schema.child(step), object, append(path, step), /* mayRemove= */ true);
      boolean setsItem = !edit.removes() && edit.path().size() == path.size() + 1;
      return setsItem ? Edit.set(edit.path(), withMergeKey(schema, edit.value(), path)) : edit;
    }
    if (!value.isJsonNull() && dice.percent(isComposite ? 50 : 20)) {
      return Edit.remove(path);
    }
    return Edit.set(path, dice.percent(8) ? emptyValue(schema) : value(schema, path));
  }

  private String childToEdit(Schema schema, JsonElement value, List<String> path) {
    if (value instanceof JsonArray list) {
      return String.valueOf(
          list.isEmpty() || dice.percent(25) ? list.size() : dice.below(list.size()));
    }
    // Nested objects and lists hold most of the fields, so they count several times.
    List<String> present =
        Json.names(value).stream()
            .flatMap(
                name ->
                    Stream.generate(() -> name)
                        .limit(Json.at(value, name).isJsonPrimitive() ? 1 : 3))
            .toList();
    return !present.isEmpty() && dice.percent(55) ? dice.oneOf(present) : newName(schema, path);
  }

  private String newName(Schema schema, List<String> path) {
    if (!schema.properties().isEmpty()) {
      return dice.percent(2) ? "unknown" : dice.oneOf(schema.properties());
    }
    return dice.oneOf(Hint.find(KEY_HINTS, path).orElse(Json.items(VALUES, "types", "key")))
        .getAsString();
  }

  /// Returns null or Go's zero value, which many fields treat like an absent one.
  private JsonElement emptyValue(Schema schema) {
    return dice.percent(30)
        ? JsonNull.INSTANCE
        : switch (schema.text("type")) {
          case "object" -> new JsonObject();
          case "array" -> new JsonArray();
          case "integer", "number" -> Json.of(0);
          case "boolean" -> Json.of(false);
          case "string" -> schema.text("format").isEmpty() ? Json.of("") : JsonNull.INSTANCE;
          default -> JsonNull.INSTANCE;
        };
  }

  JsonElement value(Schema schema, List<String> path) {
    if (schema.text("type").equals("array")) {
      JsonArray list = new JsonArray();
      for (int i = dice.percent(70) ? 1 : 2; i > 0; i--) {
        list.add(withMergeKey(schema, value(schema.child("0"), append(path, "0")), path));
      }
      return list;
    }
    return schema.isMap() || !schema.properties().isEmpty()
        ? object(schema, path)
        : dice.oneOf(scalars(schema, path)).deepCopy();
  }

  /// Most items get their key even if the schema does not require it. Without one, the rest of the
  /// sequence may be excluded.
  private JsonElement withMergeKey(Schema list, JsonElement item, List<String> path) {
    String key = list.text("x-kubernetes-patch-merge-key");
    if (item instanceof JsonObject object
        && !key.isEmpty()
        && !object.has(key)
        && dice.percent(95)) {
      object.add(key, value(list.child("0").child(key), append(path, key)));
    }
    return item;
  }

  private JsonElement object(Schema schema, List<String> path) {
    List<String> names = new ArrayList<>(Json.texts(schema.keyword("required")));
    int optional = path.size() > OPTIONAL_DEPTH ? 0 : dice.below(3) + (names.isEmpty() ? 1 : 0);
    for (int i = 0; i < optional; i++) {
      names.add(newName(schema, path));
    }
    JsonObject object = new JsonObject();
    names.forEach(name -> object.add(name, value(schema.child(name), append(path, name))));
    return object;
  }

  private List<JsonElement> scalars(Schema schema, List<String> path) {
    if (schema.keyword("enum") instanceof JsonArray allowed && dice.percent(95)) {
      return allowed.asList();
    }
    List<JsonElement> ofType =
        Stream.of(schema.typeName(), schema.text("format"), schema.text("type"), "any")
            .map(name -> Json.items(VALUES, "types", name))
            .filter(values -> !values.isEmpty())
            .findFirst()
            .orElseThrow();
    boolean isText = ofType.equals(Json.items(VALUES, "types", "string"));
    if ((!isText && !schema.text("type").equals("integer")) || dice.percent(5)) {
      return ofType;
    }
    List<JsonElement> hinted =
        Hint.find(HINTS, path).orElse(List.of()).stream()
            .filter(hint -> hint.getAsJsonPrimitive().isString() == isText)
            .toList();
    if (!hinted.isEmpty()) {
      return hinted;
    }
    List<JsonElement> quoted =
        QUOTED
            .matcher(schema.text("description"))
            .results()
            .map(word -> Json.of(word.group(1)))
            .toList();
    return isText && !quoted.isEmpty() && dice.percent(70) ? quoted : ofType;
  }

  private static List<String> append(List<String> path, String step) {
    return Stream.concat(path.stream(), Stream.of(step)).toList();
  }
}
