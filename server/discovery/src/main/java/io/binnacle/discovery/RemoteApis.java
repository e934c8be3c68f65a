package io.binnacle.discovery;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What discovery and OpenAPI need of the APIServices: the API versions of other servers, and the
/// priorities of this server's own. Immutable.
///
/// @param generation a number that each change raises, so that cached documents can be recognized
///   as outdated
/// @param versions the API versions that other servers serve
/// @param localPriorities the priorities of API versions that this server serves, by
///   `group/version`, as far as APIServices define them
public record RemoteApis(
    long generation, List<RemoteVersion> versions, Map<String, ApiPriority> localPriorities) {
  public static final RemoteApis NONE = new RemoteApis(0, List.of(), Map.of());

  public RemoteApis {
    versions = List.copyOf(versions);
    localPriorities = Map.copyOf(localPriorities);
  }

  Optional<RemoteVersion> find(String group, String version) {
    return versions.stream()
        .filter(remote -> remote.group().equals(group) && remote.version().equals(version))
        .findFirst();
  }
}
