package io.binnacle.encryption;

import io.binnacle.kernel.registry.StorageKeys;
import io.binnacle.spi.value.Bytes;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Finds the resource of a key in the store. Immutable.
public final class StorageResources {

  /// The built-in resources by the part of their keys below the root, with a slash at the end.
  private final Map<String, ResourceName> builtIn;

  /// @param builtIn the built-in resources, such as `deployments.apps`, by their storage paths
  public StorageResources(Map<String, String> builtIn) {
    Map<String, ResourceName> names = new HashMap<>();
    builtIn.forEach((path, name) -> names.put(path + "/", ResourceName.parse(name)));
    this.builtIn = Map.copyOf(names);
  }

  /// Returns the resource of an object's key; empty if the key is not that of an object that the
  /// API serves.
  Optional<ResourceName> of(Bytes storageKey) {
    String key = storageKey.utf8();
    if (!key.startsWith(StorageKeys.ROOT)) {
      return Optional.empty();
    }
    int first = key.indexOf('/', StorageKeys.ROOT.length()) + 1;
    int second = first == 0 ? 0 : key.indexOf('/', first) + 1;
    if (first == 0) {
      return Optional.empty();
    }
    ResourceName resource = builtIn.get(key.substring(StorageKeys.ROOT.length(), first));
    if (resource != null || second == 0) {
      return Optional.ofNullable(resource);
    }
    resource = builtIn.get(key.substring(StorageKeys.ROOT.length(), second));
    if (resource != null) {
      return Optional.of(resource);
    }
    // The keys of custom resources begin with their group, which has a dot.
    String group = key.substring(StorageKeys.ROOT.length(), first - 1);
    return group.indexOf('.') > 0
        ? Optional.of(new ResourceName(key.substring(first, second - 1), group))
        : Optional.empty();
  }
}
