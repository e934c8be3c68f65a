package io.binnacle.discovery;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.spi.admission.ScopedResource;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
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
    localPriorities = HashTables.copyOf(localPriorities);
  }

  /// Returns the resource whose objects have a kind; empty if no other server is known to have one.
  public Optional<ScopedResource> findResource(GroupVersionKind kind) {
    for (Value item :
        find(kind.group(), kind.version()).map(RemoteVersion::resources).orElse(List.of())) {
      if (item instanceof ObjectValue entry
          && entry.hasTextAt(kind.kind(), "responseKind", "kind")) {
        String name = entry.text("resource").orElse("");
        return Optional.of(
            new ScopedResource(
                new GroupVersionResource(kind.group(), kind.version(), name),
                entry.hasTextAt("Namespaced", "scope")));
      }
    }
    return Optional.empty();
  }

  /// Whether the path is that of an OpenAPI 3 document that this server converts from another
  /// server's OpenAPI 2 document.
  public boolean isConvertedDocument(String path) {
    return path.startsWith(OpenApiIndex.V3 + "/")
        && documentToConvert(path.substring(OpenApiIndex.V3.length() + 1)).isPresent();
  }

  /// @param name such as `apis/example.com/v1`
  Optional<RemoteVersion.OpenApi2> documentToConvert(String name) {
    String[] parts = name.split("/", -1);
    return parts.length == 3 && parts[0].equals("apis")
        ? find(parts[1], parts[2]).flatMap(RemoteVersion::openApi2ToConvert)
        : Optional.empty();
  }

  Optional<RemoteVersion> find(String group, String version) {
    return versions.stream()
        .filter(remote -> remote.group().equals(group) && remote.version().equals(version))
        .findFirst();
  }
}
