package io.binnacle.cli.client;

import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// The resources that a server serves.
///
/// @param resources in discovery order
/// @param unavailable the groups whose resources are unknown, because their aggregated API fails
public record Discovery(List<DiscoveredResource> resources, Set<String> unavailable) {
  private static final String AGGREGATED_DISCOVERY =
      "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList";

  public static Discovery of(ApiClient client) throws ClientException {
    Map<String, DiscoveredResource> byName = new LinkedHashMap<>();
    Set<String> unavailable = new TreeSet<>();
    for (String root : List.of("/api", "/apis")) {
      for (ObjectValue group : client.get(root, AGGREGATED_DISCOVERY).object().objects("items")) {
        String name = group.text("metadata", "name").orElse("");
        for (ObjectValue version : group.objects("versions")) {
          if (version.hasTextAt("Stale", "freshness") && !name.endsWith("metrics.k8s.io")) {
            unavailable.add(name);
          }
          for (ObjectValue each : version.objects("resources")) {
            DiscoveredResource resource = read(name, version.text("version").orElse(""), each);
            byName.putIfAbsent(resource.address().qualifiedResource(), resource);
          }
        }
      }
    }
    return new Discovery(List.copyOf(byName.values()), unavailable);
  }

  private static DiscoveredResource read(String group, String version, ObjectValue resource) {
    String plural = resource.text("resource").orElse("");
    String kind = resource.text("responseKind", "kind").orElse("");
    List<String> names = new ArrayList<>(resource.texts("shortNames"));
    names.addAll(
        List.of(
            plural,
            resource.text("singularResource").orElse(plural),
            kind.toLowerCase(Locale.ROOT)));
    return new DiscoveredResource(
        new GroupVersionResource(group, version, plural),
        kind,
        resource.hasTextAt("Namespaced", "scope"),
        resource.texts("verbs").containsAll(List.of("list", "watch")),
        List.copyOf(names));
  }

  /// @param kind with its group, such as `Deployment.apps`
  public Optional<DiscoveredResource> ofKind(String kind) {
    return resources.stream().filter(resource -> resource.qualifiedKind().equals(kind)).findFirst();
  }

  /// Finds a resource as kubectl does: by its plural, singular, kind or short name, optionally
  /// followed by `.GROUP`. The first match in discovery order wins.
  public Optional<DiscoveredResource> find(String type) {
    String[] parts = type.toLowerCase(Locale.ROOT).split("\\.", 2);
    return resources.stream()
        .filter(resource -> parts.length == 1 || parts[1].equals(resource.address().group()))
        .filter(resource -> resource.names().contains(parts[0]))
        .findFirst();
  }
}
