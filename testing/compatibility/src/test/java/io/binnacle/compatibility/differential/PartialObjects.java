package io.binnacle.compatibility.differential;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.List;

/// Writes an edit as the smallest object that has it. A list is sent whole unless its items have
/// keys, and each type of patch has its own markers for those.
enum PartialObjects {
  MERGE_PATCH,
  STRATEGIC_MERGE_PATCH,
  APPLY;

  JsonElement of(Schema schema, JsonElement object, Edit edit) {
    return partial(schema, object, edit.applyTo(object), edit.path(), edit.removes());
  }

  private JsonElement partial(
      Schema schema, JsonElement before, JsonElement after, List<String> path, boolean removes) {
    if (path.isEmpty()) {
      return after;
    }
    String step = path.getFirst();
    boolean isRemoved = removes && path.size() == 1;
    JsonElement child =
        partial(
            schema.child(step),
            Json.at(before, step),
            Json.at(after, step),
            path.subList(1, path.size()),
            removes);
    if (!(after instanceof JsonArray)) {
      return isRemoved && this == APPLY ? new JsonObject() : Json.object(step, child);
    }
    List<String> keys = keys(schema);
    if (keys.isEmpty() || !child.isJsonObject() || (isRemoved && this == APPLY)) {
      return after;
    }
    JsonObject item = isRemoved ? Json.object("$patch", "delete") : child.getAsJsonObject();
    JsonElement whole = Json.at(isRemoved ? before : after, step);
    keys.stream()
        .filter(key -> !Json.at(whole, key).isJsonNull())
        .forEach(key -> item.add(key, Json.at(whole, key)));
    return Json.of(List.of(item));
  }

  private List<String> keys(Schema list) {
    String mergeKey = list.text("x-kubernetes-patch-merge-key");
    return switch (this) {
      case MERGE_PATCH -> List.of();
      case STRATEGIC_MERGE_PATCH -> mergeKey.isEmpty() ? List.of() : List.of(mergeKey);
      case APPLY -> Json.texts(list.keyword("x-kubernetes-list-map-keys"));
    };
  }
}
