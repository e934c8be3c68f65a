package io.binnacle.apis.core.namespace;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Map;

/// Deletes the objects of aggregated APIs in a namespace, which are not in this server's store.
@FunctionalInterface
public interface RemoteObjectDeleter {
  /// Deletes nothing, for a server without aggregated APIs.
  RemoteObjectDeleter NONE = _ -> new Remaining(Map.of(), List.of(), List.of());

  /// Tries once to delete all objects in a namespace.
  Remaining delete(String namespace);

  /// What remains in a namespace after an attempt to delete the objects.
  ///
  /// @param objects the remaining objects of each resource
  /// @param failures why objects could not be deleted or listed
  /// @param staleVersions the API versions whose resources are not known, as `GROUP/VERSION`
  record Remaining(
      Map<GroupVersionResource, List<ObjectValue>> objects,
      List<String> failures,
      List<String> staleVersions) {
    public Remaining {
      objects = HashTables.copyOf(objects);
      failures = List.copyOf(failures);
      staleVersions = List.copyOf(staleVersions);
    }
  }
}
