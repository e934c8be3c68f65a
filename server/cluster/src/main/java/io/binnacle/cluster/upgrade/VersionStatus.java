package io.binnacle.cluster.upgrade;

import java.util.List;
import java.util.Optional;

/// The response of `/binnacle/kubernetes`.
///
/// @param version the one that the store records
/// @param defaultsPending whether stored objects have yet to get that version's defaults
public record VersionStatus(String version, List<Server> servers, boolean defaultsPending) {
  /// @param version empty if the server has registered none
  public record Server(String name, Optional<String> version, boolean running) {}
}
