package io.binnacle.compatibility.differential;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import java.util.List;
import java.util.stream.Collectors;

/// Sets or removes one value of an object. An index at the end of a list appends to the list.
record Edit(List<String> path, JsonElement value, boolean removes) {
  static Edit set(List<String> path, JsonElement value) {
    return new Edit(List.copyOf(path), value, false);
  }

  static Edit remove(List<String> path) {
    return new Edit(List.copyOf(path), JsonNull.INSTANCE, true);
  }

  /// Whether the object has the parent of the value, and the value itself if it is to be removed.
  boolean fits(JsonElement object) {
    return switch (Json.at(object, path.subList(0, path.size() - 1))) {
      case JsonObject parent -> !removes || parent.has(path.getLast());
      case JsonArray parent -> Json.isIndex(path.getLast(), parent.size() + (removes ? 0 : 1));
      default -> false;
    };
  }

  /// Returns a changed copy of an object that this edit fits.
  JsonElement applyTo(JsonElement object) {
    JsonElement copy = object.deepCopy();
    JsonElement parent = Json.at(copy, path.subList(0, path.size() - 1));
    if (parent instanceof JsonArray list) {
      int index = Integer.parseInt(path.getLast());
      if (index < list.size()) {
        list.remove(index);
      }
      if (!removes) {
        list.asList().add(index, value.deepCopy());
      }
    } else if (removes) {
      parent.getAsJsonObject().remove(path.getLast());
    } else {
      parent.getAsJsonObject().add(path.getLast(), value.deepCopy());
    }
    return copy;
  }

  /// Returns the JSON patch that makes this edit in an object that it fits.
  JsonElement asJsonPatch(JsonElement object) {
    String pointer =
        path.stream()
            .map(step -> "/" + step.replace("~", "~0").replace("/", "~1"))
            .collect(Collectors.joining());
    String operation = Json.at(object, path).isJsonNull() ? "add" : "replace";
    return Json.of(
        List.of(
            removes
                ? Json.object("op", "remove", "path", pointer)
                : Json.object("op", operation, "path", pointer, "value", value)));
  }
}
