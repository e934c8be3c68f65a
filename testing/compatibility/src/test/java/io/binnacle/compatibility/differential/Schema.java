package io.binnacle.compatibility.differential;

import com.google.gson.JsonElement;
import java.util.List;

/// A node of an OpenAPI v3 schema.
///
/// @param field the node as its parent has it, with the description and the markers of the field
/// @param definitions the schemas that references name
record Schema(JsonElement field, JsonElement definitions) {
  /// The name of the referenced type without its package, such as `Quantity`, or an empty string.
  String typeName() {
    return reference().substring(reference().lastIndexOf('.') + 1);
  }

  private String reference() {
    String pointer = Json.text(field, "$ref") + Json.text(field, "allOf", "0", "$ref");
    return pointer.substring(pointer.lastIndexOf('/') + 1);
  }

  /// Returns a keyword of the field, or else of the type that it references.
  JsonElement keyword(String name) {
    JsonElement own = Json.at(field, name);
    return own.isJsonNull() ? Json.at(definitions, reference(), name) : own;
  }

  String text(String keyword) {
    return Json.text(keyword(keyword));
  }

  List<String> properties() {
    return Json.names(keyword("properties"));
  }

  boolean isMap() {
    return keyword("additionalProperties").isJsonObject();
  }

  /// Returns the schema of a member or an item. It is empty if anything or nothing is allowed.
  Schema child(String step) {
    JsonElement child =
        text("type").equals("array")
            ? keyword("items")
            : isMap() ? keyword("additionalProperties") : Json.at(keyword("properties"), step);
    return new Schema(child, definitions);
  }
}
