package io.binnacle.controllers.cluster;

import io.binnacle.apimachinery.storage.DelegatingStore;
import io.binnacle.apimachinery.storage.WrappedBackend;
import io.binnacle.kernel.registry.StorageKeys;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.value.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

/// Records what the plugins' controllers write while an action runs. Thread-safe.
final class WriteRecorder {
  /// Heartbeats, and Events, which a controller repeats at each attempt.
  private static final List<String> IGNORED =
      Stream.of("events/", "leases/").map(StorageKeys.ROOT::concat).toList();

  /// The commits of these controllers have a condition on such a key.
  private static final Bytes LEASE_TERMS = Bytes.utf8("/binnacle/terms/leases/");

  private volatile Optional<Queue<String>> writes = Optional.empty();

  /// Returns the backend that the server must use.
  StorageBackend observe(StorageBackend backend) {
    return new WrappedBackend(
        backend,
        new DelegatingStore() {
          @Override
          public Store delegate() {
            return backend.store();
          }

          @Override
          public CommitResult commit(Commit commit) throws StorageException {
            CommitResult result = delegate().commit(commit);
            if (result instanceof CommitResult.Committed committed && isOfController(commit)) {
              for (int i = 0; i < commit.changes().size(); i++) {
                record(commit.changes().get(i), committed.previous().get(i));
              }
            }
            return result;
          }
        });
  }

  private static boolean isOfController(Commit commit) {
    return commit.conditions().stream()
        .anyMatch(condition -> condition.key().startsWith(LEASE_TERMS));
  }

  private void record(Change change, Optional<Entry> previous) {
    String key = change.key().utf8();
    if (key.startsWith(StorageKeys.ROOT) && IGNORED.stream().noneMatch(key::startsWith)) {
      writes.ifPresent(
          recorded ->
              recorded.add(
                  "%s%n  before: %s%n  after:  %s"
                      .formatted(
                          key,
                          previous.map(entry -> entry.value().utf8()).orElse("absent"),
                          change instanceof Change.Put put ? put.value().utf8() : "absent")));
    }
  }

  /// Returns a description of each write during an action.
  List<String> during(Runnable action) {
    Queue<String> recorded = new ConcurrentLinkedQueue<>();
    writes = Optional.of(recorded);
    try {
      action.run();
    } finally {
      writes = Optional.empty();
    }
    return List.copyOf(recorded);
  }
}
