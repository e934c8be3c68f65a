package io.binnacle.admission.quota;

import io.binnacle.apimachinery.cache.LruMap;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Reads and writes the ResourceQuotas of a namespace, as upstream's `quotaAccessor` does.
/// Thread-safe.
final class QuotaAccessor {
  private static final GroupVersionResource QUOTAS = GroupVersionResource.core("resourcequotas");
  private static final int CACHE_SIZE = 1_000;

  private final ControllerClient client;

  /// The quotas as this server last wrote them, by namespace and name. They are kept because the
  /// cache from which quotas are read may lag behind.
  private final Map<String, ObjectValue> writtenQuotas = new LruMap<>(CACHE_SIZE);

  QuotaAccessor(ControllerClient client) {
    this.client = client;
  }

  List<Quota> quotas(String namespace) throws SpiException {
    List<Quota> quotas = new ArrayList<>();
    for (ObjectValue found : client.list(QUOTAS, namespace)) {
      quotas.add(Quota.of(newest(namespace, found)));
    }
    return quotas;
  }

  /// Reads quotas again after a conflict; deleted ones are omitted.
  List<Quota> refresh(String namespace, List<String> names) throws SpiException {
    List<Quota> quotas = new ArrayList<>();
    for (String name : names) {
      client.get(QUOTAS, new ObjectKey(namespace, name)).map(Quota::of).ifPresent(quotas::add);
    }
    return quotas;
  }

  /// Returns the newer of the quota in the cache and the one that this server wrote last.
  private ObjectValue newest(String namespace, ObjectValue found) {
    String key = namespace + "/" + found.text("metadata", "name").orElse("");
    synchronized (writtenQuotas) {
      ObjectValue lastWritten = writtenQuotas.get(key);
      if (lastWritten == null) {
        return found;
      }
      if (resourceVersion(found) < resourceVersion(lastWritten)) {
        return lastWritten;
      }
      writtenQuotas.remove(key);
      return found;
    }
  }

  private static long resourceVersion(ObjectValue quota) {
    String text = quota.text("metadata", "resourceVersion").orElse("");
    return text.matches("\\d{1,18}") ? Long.parseLong(text) : 0;
  }

  /// Writes the usage of a quota. Fails when this server or another one has changed the quota since
  /// it was read.
  ///
  /// @throws ControllerClient.ApiFailure when the quota was not written
  void update(String namespace, Quota quota) throws ControllerClient.ApiFailure {
    ObjectValue stored = client.update(QUOTAS, "status", quota.toValue());
    synchronized (writtenQuotas) {
      writtenQuotas.put(namespace + "/" + quota.name(), stored);
    }
  }
}
