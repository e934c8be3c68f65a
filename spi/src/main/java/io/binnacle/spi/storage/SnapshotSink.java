package io.binnacle.spi.storage;

/// Receives the state of a store at one revision, one entry at a time. The server implements it,
/// and decides the format of the file. Confined to one thread; both methods may block for long.
///
/// ```java
/// sink.begin(new SnapshotHeader(revision, leaseMillis, count));
/// for (Entry entry : entriesAt(revision)) {
///   sink.add(entry);
/// }
/// ```
public interface SnapshotSink {
  /// Called once, before the entries.
  ///
  /// @throws StorageException if the snapshot cannot be written; the store passes it on
  void begin(SnapshotHeader header) throws StorageException;

  /// Called for each live entry, in ascending order of keys.
  ///
  /// @throws StorageException if the snapshot cannot be written; the store passes it on
  void add(Entry entry) throws StorageException;
}
