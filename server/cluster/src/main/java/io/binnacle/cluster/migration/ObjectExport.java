package io.binnacle.cluster.migration;

import io.binnacle.apimachinery.builtin.BuiltInSchemas;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apis.KubernetesApi;
import io.binnacle.encryption.ValueEncryption;
import io.binnacle.kernel.catalog.ServedResource;
import io.binnacle.kernel.registry.StorageKeys;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Selects from a store what kube-apiserver needs. It reads the values as they are, JSON, encrypted
/// or not, unless it lacks their API version. Pure.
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

  /// Returns objects as the kube-apiserver of a release reads them. Those of a kind that is beta
  /// there are converted from the stable version in which they are stored.
  ///
  /// @param encrypted receives the keys of such objects that are encrypted, and stay as they are
  public static List<Entry> forRelease(
      List<Entry> objects, KubernetesRelease release, Consumer<String> encrypted) {
    Map<String, ServedResource> betaByPrefix = new HashMap<>();
    for (ServedResource served : KubernetesApi.withOptionalApis(release).catalog().allServed()) {
      String prefix = StorageKeys.ROOT + served.definition().storagePath() + "/";
      if (release.schemas().find(BuiltInSchemas.nameOf(served.storageKind())).isEmpty()) {
        betaByPrefix.putIfAbsent(prefix, served);
      }
    }
    List<Entry> result = new ArrayList<>();
    for (Entry entry : objects) {
      String key = entry.key().utf8();
      ServedResource beta =
          betaByPrefix.get(key.substring(0, key.indexOf('/', StorageKeys.ROOT.length()) + 1));
      if (beta != null && ValueEncryption.isEncrypted(entry.value())) {
        encrypted.accept(key);
      }
      result.add(beta == null ? entry : inBeta(entry, beta));
    }
    return result;
  }

  private static Entry inBeta(Entry entry, ServedResource beta) {
    try {
      ObjectValue stored = UpstreamDecoder.unstructured(entry.value());
      if (!stored.hasTextAt(beta.storageKind().apiVersion(), "apiVersion")) {
        return entry;
      }
      byte[] json = JsonWriter.write(beta.storageConversion().toServed(stored));
      return RegistryKeys.with(entry, entry.key(), Bytes.wrap(json));
    } catch (MalformedException notJson) {
      // It is encrypted, or an import has set it aside.
      return entry;
    }
  }
}
