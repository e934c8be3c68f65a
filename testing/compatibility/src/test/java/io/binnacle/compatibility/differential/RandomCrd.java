package io.binnacle.compatibility.differential;

import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// A CRD that changes at random: its schemas, its subresources, its second version and which
/// version is stored. Version `v1` is always served. Used by one thread.
final class RandomCrd {
  static final String NAME = "custom-resources";

  private static final String GROUP = "$name.example.com";
  private static final List<String> FIELDS = List.of("a", "b", "c", "d");
  private static final JsonElement SCHEMAS = Json.at(Json.resource("values.yaml"), "crdFields");
  private static final JsonElement SCALE =
      Json.parse("{specReplicasPath: '.spec.replicas', statusReplicasPath: '.status.replicas'}");
  private static final Schema SCALE_SCHEMA =
      new Schema(
          Json.parse(
              "{properties: {spec: {type: object, properties: {replicas: {type: integer}}}}}"),
          JsonNull.INSTANCE);

  private final Dice dice;
  private final boolean namespaced;
  private final List<JsonObject> versions = new ArrayList<>();
  private int revision;

  RandomCrd(Dice dice) {
    this.dice = dice;
    namespaced = dice.percent(80);
    JsonElement schema =
        Json.object(
            "type", "object", "properties", Json.object("spec", section(), "status", section()));
    JsonObject subresources = dice.percent(60) ? Json.object("status", Map.of()) : new JsonObject();
    versions.add(
        Json.object(
            "name",
            "v1",
            "served",
            true,
            "storage",
            true,
            "subresources",
            subresources,
            "schema",
            Json.object("openAPIV3Schema", schema)));
  }

  private JsonObject section() {
    JsonObject properties = Json.object("replicas", Json.object("type", "integer"));
    FIELDS.forEach(field -> properties.add(field, field(0)));
    return Json.object("type", "object", "properties", properties);
  }

  private JsonElement field(int depth) {
    if (depth > 1 || dice.percent(65)) {
      return dice.oneOf(Json.items(SCHEMAS)).deepCopy();
    }
    JsonElement inner = field(depth + 1);
    JsonObject composite =
        switch (dice.below(4)) {
          case 0 -> Json.object("type", "array", "items", inner);
          case 1 -> Json.object("type", "object", "additionalProperties", inner);
          default ->
              Json.object(
                  "type", "object", "properties", Json.object("a", inner, "b", field(depth + 1)));
        };
    if (composite.has("properties") && dice.percent(30)) {
      composite.add("default", new JsonObject());
    }
    if (dice.percent(15)) {
      composite.addProperty("nullable", true);
    }
    return composite;
  }

  /// Makes one change. The server may reject it; a later change may then make the CRD valid again.
  void change() {
    JsonObject version = dice.oneOf(versions);
    JsonObject section =
        Json.at(
                version,
                "schema",
                "openAPIV3Schema",
                "properties",
                dice.oneOf("spec", "spec", "status"))
            .getAsJsonObject();
    JsonObject subresources = version.getAsJsonObject("subresources");
    switch (dice.below(12)) {
      case 0 -> toggle(subresources, "status", new JsonObject());
      case 1 -> toggle(subresources, "scale", SCALE);
      case 2 -> toggle(section, "x-kubernetes-preserve-unknown-fields", Json.of(true));
      case 3 -> toggle(section, "required", Json.of(List.of(dice.oneOf(FIELDS))));
      case 4 -> section.getAsJsonObject("properties").remove(dice.oneOf(FIELDS));
      case 5, 6, 7 -> changeVersions();
      default -> section.getAsJsonObject("properties").add(dice.oneOf(FIELDS), field(0));
    }
  }

  private static void toggle(JsonObject object, String name, JsonElement value) {
    if (object.remove(name) == null) {
      object.add(name, value);
    }
  }

  private void changeVersions() {
    if (versions.size() == 1) {
      JsonObject second = versions.getFirst().deepCopy();
      second.addProperty("name", "v2");
      second.addProperty("storage", false);
      versions.add(second);
    } else if (dice.percent(50) || versions.getLast().get("storage").getAsBoolean()) {
      versions.forEach(v -> v.addProperty("storage", !v.get("storage").getAsBoolean()));
    } else {
      versions.removeLast();
    }
  }

  boolean isDefined() {
    return revision > 0;
  }

  /// Returns the step that puts the current state into effect.
  Step definition() {
    JsonElement column =
        Json.object("name", "Revision" + ++revision, "type", "string", "jsonPath", ".spec.a");
    versions.getFirst().add("additionalPrinterColumns", Json.of(List.of(column)));
    JsonElement spec =
        Json.object(
            "group",
            GROUP,
            "scope",
            namespaced ? "Namespaced" : "Cluster",
            "names",
            Json.object(
                "plural",
                "widgets",
                "singular",
                "widget",
                "kind",
                "Widget",
                "listKind",
                "WidgetList"),
            "versions",
            versions);
    return Step.of(
        Step.DEFINE,
        "",
        Json.object("metadata", Json.object("name", "widgets." + GROUP), "spec", spec));
  }

  /// Returns the versions, starting with `v1`.
  List<Kind> kinds() {
    return versions.stream().map(this::kind).toList();
  }

  private Kind kind(JsonObject version) {
    String apiVersion = GROUP + "/" + Json.text(version, "name");
    Schema schema = new Schema(Json.at(version, "schema", "openAPIV3Schema"), JsonNull.INSTANCE);
    JsonElement sample =
        Json.object(
            "apiVersion",
            apiVersion,
            "kind",
            "Widget",
            "metadata",
            Json.object("name", namespaced ? "web" : "$name"),
            "spec",
            new RandomValues(dice).value(schema.child("spec"), List.of("spec")));
    Map<String, Schema> subresources =
        Json.at(version, "subresources", "scale").isJsonNull()
            ? Map.of("status", schema)
            : Map.of("status", schema, "scale", SCALE_SCHEMA);
    return new Kind(apiVersion, "widgets", namespaced, true, schema, List.of(sample), subresources);
  }
}
