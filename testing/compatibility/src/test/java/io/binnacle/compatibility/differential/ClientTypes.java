package io.binnacle.compatibility.differential;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/// Rewrites a body as it comes out of the types of a [Client], which differ from Go's. Used for one
/// body.
final class ClientTypes {
  /// These say which object a body is about.
  private static final Set<String> IDENTITY = Set.of("apiVersion", "kind", "metadata");

  private enum Habit {
    /// A float is written as `1.0`.
    WHOLE_FLOATS,
    /// So is an integer, after a division or in an untyped map.
    FLOATS_FOR_INTEGERS,
    NULLS_FOR_UNSET_FIELDS,
    EMPTY_COLLECTIONS_FOR_UNSET_FIELDS,
    /// The types were generated from an earlier schema, and lack a field.
    OLDER_TYPES
  }

  private final Dice dice;
  private final Set<Habit> habits = EnumSet.noneOf(Habit.class);
  private String unknownField = "";

  private ClientTypes(Dice dice, Client client) {
    this.dice = dice;
    switch (client) {
      case GO -> {}
      case PYTHON -> {
        habits.add(Habit.WHOLE_FLOATS);
        add(Habit.FLOATS_FOR_INTEGERS, 20);
        add(Habit.NULLS_FOR_UNSET_FIELDS, 30);
      }
      case JAVA -> {
        habits.add(Habit.WHOLE_FLOATS);
        add(Habit.FLOATS_FOR_INTEGERS, 20);
        add(Habit.EMPTY_COLLECTIONS_FOR_UNSET_FIELDS, 50);
      }
      case RUST -> {
        habits.add(Habit.WHOLE_FLOATS);
        add(Habit.NULLS_FOR_UNSET_FIELDS, 50);
        add(Habit.EMPTY_COLLECTIONS_FOR_UNSET_FIELDS, 20);
      }
      case JAVASCRIPT -> add(Habit.NULLS_FOR_UNSET_FIELDS, 20);
    }
    add(Habit.OLDER_TYPES, 15);
  }

  private void add(Habit habit, int percent) {
    if (dice.percent(percent)) {
      habits.add(habit);
    }
  }

  /// @param schema that of the object; a JSON patch is treated as if it had none
  static JsonElement rewrite(Dice dice, Client client, Schema schema, JsonElement body) {
    ClientTypes types = new ClientTypes(dice, client);
    List<String> fields = new ArrayList<>();
    if (types.habits.contains(Habit.OLDER_TYPES)) {
      Json.names(body).stream()
          .filter(name -> !IDENTITY.contains(name))
          .forEach(name -> collectFields(Json.at(body, name), fields));
      fields.removeAll(IDENTITY);
    }
    types.unknownField = fields.isEmpty() ? "" : dice.oneOf(fields);
    return types.rewrite(body.isJsonArray() ? schema.child("") : schema, body);
  }

  private static void collectFields(JsonElement value, List<String> fields) {
    fields.addAll(Json.names(value));
    Json.names(value).forEach(name -> collectFields(Json.at(value, name), fields));
    Json.items(value).forEach(item -> collectFields(item, fields));
  }

  private JsonElement rewrite(Schema schema, JsonElement value) {
    return switch (value) {
      case JsonObject object -> rewriteObject(schema, object);
      case JsonArray list -> {
        JsonArray items = new JsonArray();
        list.forEach(item -> items.add(rewrite(schema.child("0"), item)));
        yield items;
      }
      case JsonPrimitive number when number.toString().matches("-?\\d+") && isFloat(schema) ->
          Json.parse(number + ".0");
      default -> value;
    };
  }

  private boolean isFloat(Schema schema) {
    return schema.text("type").equals("number")
        ? habits.contains(Habit.WHOLE_FLOATS)
        : habits.contains(Habit.FLOATS_FOR_INTEGERS) && dice.percent(50);
  }

  private JsonObject rewriteObject(Schema schema, JsonObject object) {
    JsonObject result = new JsonObject();
    for (String name : object.keySet()) {
      if (name.equals("metadata") && object.get(name) instanceof JsonObject metadata) {
        result.add(name, rewriteMetadata(metadata));
      } else if (!name.equals(unknownField)) {
        result.add(name, rewrite(schema.child(name), object.get(name)));
      }
    }
    addUnsetFields(schema, result);
    return result;
  }

  private JsonObject rewriteMetadata(JsonObject metadata) {
    JsonObject result = metadata.deepCopy();
    result
        .asMap()
        .computeIfPresent("generation", (name, n) -> rewrite(Kinds.METADATA.child(name), n));
    addUnsetFields(Kinds.METADATA, result);
    if (habits.contains(Habit.NULLS_FOR_UNSET_FIELDS)) {
      result.asMap().putIfAbsent("creationTimestamp", JsonNull.INSTANCE);
    }
    return result;
  }

  private void addUnsetFields(Schema schema, JsonObject object) {
    for (String name : schema.properties()) {
      Schema field = schema.child(name);
      boolean isList = field.text("type").equals("array");
      if (object.has(name) || IDENTITY.contains(name) || dice.percent(60)) {
        continue;
      }
      if (habits.contains(Habit.EMPTY_COLLECTIONS_FOR_UNSET_FIELDS) && (isList || field.isMap())) {
        object.add(name, isList ? new JsonArray() : new JsonObject());
      } else if (habits.contains(Habit.NULLS_FOR_UNSET_FIELDS)) {
        object.add(name, JsonNull.INSTANCE);
      }
    }
  }
}
