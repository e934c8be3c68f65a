package io.binnacle.apis.apiextensions;

import io.binnacle.apimachinery.cache.BoundedCache;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.hash.Sha256;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.value.ObjectValue;

/// Remembers the schemas of new CRDs that had no errors. Checking a schema compiles all its CEL
/// rules, and a test suite installs the same CRDs in each of its control planes. Thread-safe.
final class ValidatedCrdSchemas {
  private static final int MAX_SCHEMAS = 1_000;

  private static final BoundedCache<Key, Boolean> KEYS = new BoundedCache<>(MAX_SCHEMAS);

  /// Everything that the errors in a schema of a new CRD depend on.
  record Key(
      KubernetesFeatures features,
      SchemaValidationOptions options,
      boolean hasStatus,
      String hash) {
    static Key of(
        KubernetesFeatures features,
        SchemaValidationOptions options,
        boolean hasStatus,
        ObjectValue schema) {
      return new Key(features, options, hasStatus, Sha256.hex(JsonWriter.write(schema)));
    }
  }

  private ValidatedCrdSchemas() {}

  static boolean contains(Key key) {
    return KEYS.find(key).isPresent();
  }

  static void add(Key key) {
    KEYS.put(key, true);
  }
}
