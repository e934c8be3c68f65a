package io.binnacle.backend.etcd;

/// A server of the store.
///
/// @param id distinguishes it, also after a restart, from another server with the same name
record ServerIdentity(String name, String id) {

  /// Returns etcd's ID for the lease that exists while this server runs.
  long leaseId(StoreRecord store) {
    return LeaseIds.ofServer(store.id() + " " + id + " " + name);
  }
}
