package io.binnacle.controllers.garbagecollector;

import io.binnacle.apimachinery.cache.LruMap;
import io.binnacle.apimachinery.hash.SeededHash;
import io.binnacle.spi.model.ObjectKey;
import java.util.Map;
import java.util.Optional;

/// Remembers owners that do not exist, so that the API server is asked only once for all dependents
/// of an owner. An absent owner stays absent unless it is undeleted. Thread-safe.
final class AbsentOwners {
  private static final int MAX_REMEMBERED = 4096;

  /// The absent owners, each with whether it exists in another namespace, where it cannot own the
  /// object.
  private final Map<Owner, Boolean> owners = new LruMap<>(MAX_REMEMBERED);

  /// @param kind the kind and its group, e.g. `Deployment.apps`
  private record Owner(String kind, ObjectKey key, String uid) {
    @Override
    public int hashCode() {
      return SeededHash.of(kind, key.namespace(), key.name(), uid);
    }
  }

  /// @param isElsewhere whether the owner exists, but in another namespace
  synchronized void add(String kind, ObjectKey key, String uid, boolean isElsewhere) {
    owners.put(new Owner(kind, key, uid), isElsewhere);
  }

  /// Forgets an owner, whether or not its kind is namespaced.
  synchronized void forget(String kind, ObjectKey key, String uid) {
    if (!owners.isEmpty()) {
      owners.remove(new Owner(kind, key, uid));
      owners.remove(new Owner(kind, new ObjectKey("", key.name()), uid));
    }
  }

  /// Returns whether an absent owner exists in another namespace; empty if the owner is not known
  /// to be absent.
  synchronized Optional<Boolean> find(String kind, ObjectKey key, String uid) {
    return Optional.ofNullable(owners.get(new Owner(kind, key, uid)));
  }
}
