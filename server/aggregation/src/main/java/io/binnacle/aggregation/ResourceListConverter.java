package io.binnacle.aggregation;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Converts the resources of an `APIResourceList` to the form of aggregated discovery. Pure.
final class ResourceListConverter {
  /// The members that both forms have, by their names in the list.
  private static final Map<String, String> COMMON =
      Map.of(
          "verbs", "verbs",
          "shortNames", "shortNames",
          "categories", "categories",
          "singularName", "singularResource");

  private ResourceListConverter() {}

  /// Returns an object with the member `resources`.
  static ObjectValue toAggregated(List<Value> listed) {
    Map<String, ObjectValue> resources = new LinkedHashMap<>();
    Map<String, List<Value>> subresources = new LinkedHashMap<>();
    for (ObjectValue entry : DiscoveryDownload.objects(listed)) {
      String name = entry.text("name").orElse("");
      int slash = name.indexOf('/');
      if (slash < 0) {
        resources.put(name, resource(name, entry));
      } else {
        subresources
            .computeIfAbsent(name.substring(0, slash), _ -> new ArrayList<>())
            .add(subresource(name.substring(slash + 1), entry));
        resources.putIfAbsent(
            name.substring(0, slash),
            ObjectValue.builder()
                .put("resource", name.substring(0, slash))
                .put("responseKind", ObjectValue.empty())
                .put("scope", scope(entry))
                .build());
      }
    }
    List<Value> converted = new ArrayList<>();
    resources.forEach(
        (name, resource) ->
            converted.add(
                subresources.containsKey(name)
                    ? resource.with(
                        "subresources", new ListValue(subresources.getOrDefault(name, List.of())))
                    : resource));
    return ObjectValue.of("resources", new ListValue(converted));
  }

  private static ObjectValue resource(String name, ObjectValue entry) {
    ObjectValue.Builder resource =
        ObjectValue.builder()
            .put("resource", name)
            .put("responseKind", kind(entry))
            .put("scope", scope(entry));
    COMMON.forEach((from, to) -> entry.get(from).ifPresent(value -> resource.put(to, value)));
    return resource.build();
  }

  private static ObjectValue subresource(String name, ObjectValue entry) {
    ObjectValue.Builder subresource =
        ObjectValue.builder().put("subresource", name).put("responseKind", kind(entry));
    entry.get("verbs").ifPresent(verbs -> subresource.put("verbs", verbs));
    return subresource.build();
  }

  private static String scope(ObjectValue entry) {
    return entry.flag("namespaced") ? "Namespaced" : "Cluster";
  }

  private static ObjectValue kind(ObjectValue entry) {
    ObjectValue.Builder kind = ObjectValue.builder();
    for (String member : List.of("group", "version", "kind")) {
      entry.get(member).ifPresent(value -> kind.put(member, value));
    }
    return kind.build();
  }
}
