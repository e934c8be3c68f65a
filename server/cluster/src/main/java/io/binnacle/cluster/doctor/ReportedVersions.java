package io.binnacle.cluster.doctor;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// The Kubernetes versions, feature gates and APIs in the servers' reports, for display.
///
/// Reports can be read without a quorum, but may be late or missing. Upgrades therefore rely on
/// [io.binnacle.cluster.release.ServerVersions], which a server writes before it serves.
///
/// @param version the version that the store records, which a server adopts when it restarts
/// @param servers those that have reported a version, by name
public record ReportedVersions(String version, List<Server> servers) {
  public ReportedVersions {
    servers = List.copyOf(servers);
  }

  /// What one server serves. The sorted lists have what differs from the defaults of its version.
  ///
  /// @param featureGates each as `NAME=VALUE`
  public record Server(
      String name,
      String version,
      List<String> featureGates,
      List<String> enabledApis,
      List<String> disabledApis) {
    public Server {
      featureGates = List.copyOf(featureGates);
      enabledApis = List.copyOf(enabledApis);
      disabledApis = List.copyOf(disabledApis);
    }
  }

  /// Returns the servers that report a version. Those with `--store-only` report none.
  static List<Server> serversOf(Map<String, SharedSettings> byServer) {
    List<Server> servers = new ArrayList<>();
    new TreeMap<>(byServer)
        .forEach(
            (name, settings) -> {
              for (String version : items(settings, SharedSettings.KUBERNETES_VERSION)) {
                servers.add(
                    new Server(
                        name,
                        version,
                        items(settings, SharedSettings.FEATURE_GATES),
                        items(settings, SharedSettings.ENABLED_APIS),
                        items(settings, SharedSettings.DISABLED_APIS)));
              }
            });
    return servers;
  }

  private static List<String> items(SharedSettings settings, String name) {
    return settings.values().getOrDefault(name, Set.of()).stream().sorted().toList();
  }

  /// Returns a finding for each server that has yet to adopt the recorded version.
  List<Finding> findings() {
    return outdated().stream()
        .map(
            server ->
                Check.VERSIONS
                    .warning(
                        "the server serves Kubernetes %s, but the store records %s"
                            .formatted(server.version(), version),
                        "restart such servers, one at a time")
                    .about(SharedSettings.KUBERNETES_VERSION)
                    .onServer(server.name()))
        .toList();
  }

  /// Returns the settings without the gates and APIs of the servers of [#findings]. They are
  /// relative to the defaults of another version, so that equal flags could look different.
  Map<String, SharedSettings> comparable(Map<String, SharedSettings> byServer) {
    Map<String, SharedSettings> settings = new TreeMap<>(byServer);
    for (Server server : outdated()) {
      settings.computeIfPresent(server.name(), (_, own) -> own.withoutKubernetes());
    }
    return settings;
  }

  private List<Server> outdated() {
    return servers.stream().filter(server -> !server.version().equals(version)).toList();
  }
}
