package io.binnacle.compatibility.differential;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Finds the built-in kinds in a server's discovery and OpenAPI documents.
final class Kinds {
  /// The schema of the metadata that edits change, which a CRD does not repeat.
  static final Schema METADATA =
      new Schema(Json.at(Json.resource("values.yaml"), "metadata"), JsonNull.INSTANCE);

  private static final List<JsonElement> SAMPLES =
      Json.items(Json.resource("samples.yaml"), "objects");

  private Kinds() {}

  /// Returns every resource that can be created. Each list starts with one, and continues with the
  /// other versions that serve the same objects.
  static List<List<Kind>> discover(ApiClient client) {
    List<String> apiVersions = new ArrayList<>(List.of("v1"));
    for (JsonElement group : Json.items(client.get("/apis"), "groups")) {
      Json.items(group, "versions").forEach(v -> apiVersions.add(Json.text(v, "groupVersion")));
    }
    Map<String, List<Kind>> byStorage = new LinkedHashMap<>();
    for (String apiVersion : apiVersions) {
      String prefix = Kind.prefix(apiVersion);
      List<JsonElement> resources = Json.items(client.get(prefix), "resources");
      JsonElement definitions =
          Json.at(client.get("/openapi/v3" + prefix), "components", "schemas");
      for (JsonElement resource : resources) {
        if (!Json.text(resource, "name").contains("/")
            && Json.texts(resource, "verbs").contains("create")) {
          Kind kind = kind(apiVersion, resource, resources, definitions);
          String storage = kind.stored() ? Json.text(resource, "storageVersionHash") : kind.name();
          byStorage.computeIfAbsent(storage, _ -> new ArrayList<>()).add(kind);
        }
      }
    }
    List<List<Kind>> all = new ArrayList<>();
    for (List<Kind> versions : byStorage.values()) {
      for (Kind first : versions) {
        List<Kind> ordered = new ArrayList<>(versions);
        ordered.remove(first);
        ordered.addFirst(first);
        all.add(ordered);
      }
    }
    return all;
  }

  private static Kind kind(
      String apiVersion, JsonElement resource, List<JsonElement> all, JsonElement definitions) {
    String name = Json.text(resource, "name");
    String kind = Json.text(resource, "kind");
    Map<String, Schema> subresources = new TreeMap<>();
    for (JsonElement other : all) {
      if (Json.text(other, "name").startsWith(name + "/")) {
        subresources.put(
            Json.text(other, "name").substring(name.length() + 1),
            schema(Json.text(other, "kind"), definitions));
      }
    }
    boolean namespaced = Json.at(resource, "namespaced").getAsBoolean();
    boolean stored = Json.texts(resource, "verbs").contains("get");
    List<JsonElement> samples = samples(apiVersion, kind);
    for (JsonElement sample : samples) {
      if (stored && Json.text(sample, "metadata", "name").isEmpty()) {
        JsonObject metadata = sample.getAsJsonObject().getAsJsonObject("metadata");
        metadata.addProperty("name", namespaced ? "web" : "$name");
      }
    }
    return new Kind(
        apiVersion, name, namespaced, stored, schema(kind, definitions), samples, subresources);
  }

  /// Returns copies of the samples of a kind, each with `metadata`. A beta version without samples
  /// gets those of the stable one.
  static List<JsonElement> samples(String apiVersion, String kind) {
    List<JsonElement> samples =
        SAMPLES.stream()
            .filter(sample -> Json.text(sample, "apiVersion").equals(apiVersion))
            .filter(sample -> Json.text(sample, "kind").equals(kind))
            .map(JsonElement::deepCopy)
            .toList();
    if (samples.isEmpty() && apiVersion.contains("beta")) {
      samples = samples(apiVersion.replaceFirst("beta.*", ""), kind);
      samples.forEach(sample -> sample.getAsJsonObject().addProperty("apiVersion", apiVersion));
    }
    assertThat(samples).as("%s %s in samples.yaml", apiVersion, kind).isNotEmpty();
    samples.forEach(
        sample -> sample.getAsJsonObject().asMap().putIfAbsent("metadata", new JsonObject()));
    return samples;
  }

  private static Schema schema(String kind, JsonElement definitions) {
    JsonElement found =
        Json.names(definitions).stream()
            .filter(name -> name.endsWith("." + kind))
            .map(name -> Json.at(definitions, name))
            .findFirst()
            .orElse(JsonNull.INSTANCE);
    return new Schema(found, definitions);
  }
}
