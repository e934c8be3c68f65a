package io.binnacle.spi.storage;

/// An optional capability of a storage backend. Calls that need a missing capability fail with
/// [StorageException.Code#UNSUPPORTED] and change nothing.
public enum Capability {
  /// Acknowledged commits survive a crash and a restart, and the store supports
  /// [Maintenance#snapshot] and [Maintenance#restore]. Only memory stores lack it.
  DURABLE,
  /// The store can have several members: [StorageBackend#membership] is present.
  REPLICATED
}
