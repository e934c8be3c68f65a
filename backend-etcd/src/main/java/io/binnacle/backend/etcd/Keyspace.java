package io.binnacle.backend.etcd;

import io.binnacle.spi.storage.Condition;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageException.Code;
import io.binnacle.spi.value.Bytes;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.KeyValue;
import java.util.List;
import java.util.Optional;

/// Translates between the store's keys, revisions and lease IDs, and etcd's. Immutable.
///
/// @param base the etcd revision of the store record. It corresponds to the store's first revision
record Keyspace(
    KeyLayout layout, StoreRecord store, long base, RestoredEntries restored, LeaseIds leaseIds) {
  /// A mod revision that no key has, whether it exists or not.
  private static final long NO_REVISION = -1;

  long fromEtcd(long etcdRevision) {
    return etcdRevision - base + store.firstRevision();
  }

  /// @param revision the store's first revision or a later one
  long toEtcd(long revision) {
    // Clients can send any number. It must stay in the future, and leave room for additions.
    return Math.min(revision - store.firstRevision(), Long.MAX_VALUE / 2) + base;
  }

  Compare toEtcd(Condition condition) {
    long expected = condition.expectedModRevision();
    long etcdRevision;
    if (expected == 0) {
      etcdRevision = 0;
    } else if (expected > store.firstRevision()) {
      etcdRevision = toEtcd(expected);
    } else {
      etcdRevision =
          restored
              .find(condition.key())
              .filter(original -> original.modRevision() == expected)
              .map(RestoredEntries.Original::etcdRevision)
              .orElse(NO_REVISION);
    }
    return Requests.modRevisionIs(layout.toEtcd(condition.key()), etcdRevision);
  }

  Entry entry(KeyValue stored) throws StorageException {
    Bytes key = layout.fromEtcd(stored.getKey());
    long createRevision = fromEtcd(stored.getCreateRevision());
    long modRevision = fromEtcd(stored.getModRevision());
    long version = stored.getVersion();
    if (stored.getCreateRevision() <= base) {
      RestoredEntries.Original original =
          restored
              .find(key)
              .orElseThrow(
                  () ->
                      new StorageException(
                          Code.CORRUPT,
                          "etcd has lost the revisions of the key " + key + "; restore a backup"));
      createRevision = original.createRevision();
      modRevision = version == 1 ? original.modRevision() : modRevision;
      version += original.version() - 1;
    }
    return new Entry(
        key,
        Bytes.wrap(stored.getValue().toByteArray()),
        createRevision,
        modRevision,
        version,
        leaseIds.fromEtcd(stored.getLease()));
  }

  /// Returns the entry of a response for one key.
  Optional<Entry> entry(List<KeyValue> found) throws StorageException {
    return found.isEmpty() ? Optional.empty() : Optional.of(entry(found.getFirst()));
  }
}
