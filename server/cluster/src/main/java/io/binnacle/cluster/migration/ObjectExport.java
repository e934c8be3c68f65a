package io.binnacle.cluster.migration;

import io.binnacle.kernel.registry.StorageKeys;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.value.Bytes;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Selects from a store what kube-apiserver needs. It reads the values as they are: JSON, encrypted
/// or not. Pure.
public final class ObjectExport {
  private ObjectExport() {}

  /// Returns the objects among all entries of a store, in the order of their keys. What an import
  /// has set aside is back at its key, unless an object has taken that meanwhile.
  public static List<Entry> objects(List<Entry> stored) {
    Map<Bytes, Entry> objects = new TreeMap<>();
    for (Entry entry : stored) {
      String key = entry.key().utf8();
      if (key.startsWith(StorageKeys.ROOT) && !RegistryKeys.isOfServers(key)) {
        objects.put(entry.key(), entry);
      }
      RegistryKeys.fromUnconverted(entry).ifPresent(kept -> objects.putIfAbsent(kept.key(), kept));
    }
    return List.copyOf(objects.values());
  }
}
