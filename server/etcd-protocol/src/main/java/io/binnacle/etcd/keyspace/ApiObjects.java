package io.binnacle.etcd.keyspace;

import io.binnacle.spi.storage.Entry;

/// The objects of the API server, which are in the same store below `/registry/`. Thread-safe.
@FunctionalInterface
public interface ApiObjects {
  /// Returns an entry of the store with the object as JSON, decrypted if it is stored encrypted. A
  /// value that cannot be decrypted stays as it is.
  Entry decode(Entry stored);
}
