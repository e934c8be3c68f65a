package io.binnacle.discovery;

import io.binnacle.apimachinery.name.ApiVersionOrder;
import io.binnacle.kernel.catalog.ResourceCatalog;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The API groups in the order of discovery, with their versions: those of this server and those of
/// other servers. Immutable.
final class DiscoveredGroups {
  private static final Comparator<DiscoveredVersion> VERSION_ORDER =
      Comparator.<DiscoveredVersion>comparingInt(version -> -version.priority().version())
          .thenComparing(DiscoveredVersion::version, ApiVersionOrder.NEWEST_LAST.reversed());

  /// The order of groups: by priority, then by the names of their APIServices.
  private static final Comparator<DiscoveredVersion> SERVICE_ORDER =
      Comparator.<DiscoveredVersion>comparingInt(version -> -version.priority().group())
          .thenComparing(version -> version.version() + "." + version.group());

  private final Map<String, List<DiscoveredVersion>> byGroup = new LinkedHashMap<>();

  /// A version of a group.
  ///
  /// @param remote empty if this server serves it
  record DiscoveredVersion(
      String group, String version, ApiPriority priority, Optional<RemoteVersion> remote) {}

  DiscoveredGroups(ResourceCatalog catalog, RemoteApis remoteApis) {
    List<DiscoveredVersion> allVersions = new ArrayList<>();
    catalog
        .groups()
        .forEach(
            (group, versions) -> {
              for (String version : versions) {
                if (remoteApis.find(group, version).isEmpty()) {
                  allVersions.add(local(group, version, remoteApis));
                }
              }
            });
    for (RemoteVersion remote : remoteApis.versions()) {
      allVersions.add(
          new DiscoveredVersion(
              remote.group(), remote.version(), remote.priority(), Optional.of(remote)));
    }
    allVersions.sort(SERVICE_ORDER);
    allVersions.forEach(
        version -> byGroup.computeIfAbsent(version.group(), _ -> new ArrayList<>()).add(version));
    byGroup.values().forEach(versions -> versions.sort(VERSION_ORDER));
  }

  private static DiscoveredVersion local(String group, String version, RemoteApis remoteApis) {
    ApiPriority priority =
        remoteApis
            .localPriorities()
            .getOrDefault(group + "/" + version, ApiPriority.ofLocal(group, version));
    return new DiscoveredVersion(group, version, priority, Optional.empty());
  }

  /// Returns the versions of a group, the preferred one first; none if there is no such group.
  List<DiscoveredVersion> versions(String group) {
    return List.copyOf(byGroup.getOrDefault(group, List.of()));
  }

  /// Returns the groups in the order of the document at `/apis`.
  List<String> inServiceOrder() {
    return List.copyOf(byGroup.keySet());
  }

  /// Returns the groups in the order of aggregated discovery, which lists groups of one priority by
  /// their names.
  List<String> inNameOrder() {
    return byGroup.keySet().stream()
        .sorted(Comparator.comparingInt(this::negatedPriority).thenComparing(group -> group))
        .toList();
  }

  private int negatedPriority(String group) {
    return versions(group).stream()
        .mapToInt(version -> -version.priority().group())
        .min()
        .orElse(0);
  }
}
