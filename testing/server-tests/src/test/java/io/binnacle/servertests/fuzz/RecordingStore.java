package io.binnacle.servertests.fuzz;

import io.binnacle.apimachinery.storage.WrappedBackend;
import io.binnacle.apimachinery.storage.ObservedStore;
import io.binnacle.mvcc.memory.MemoryBackend;
import io.binnacle.spi.Ticker;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.ListOptions;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The store in memory, which knows what the current thread has changed in it. What the server does
/// meanwhile on threads of its own does not count.
final class RecordingStore {
  private static final ThreadLocal<Map<Bytes, Optional<Bytes>>> BEFORE =
      ThreadLocal.withInitial(HashMap::new);

  private static final ThreadLocal<List<Written>> WRITTEN = ThreadLocal.withInitial(ArrayList::new);

  /// A value that was put, replaced or deleted.
  ///
  /// @param created whether there was none under its key
  record Written(Bytes value, boolean created) {}

  private final StorageBackend memory = new MemoryBackend(Ticker.system(), Duration.ofSeconds(10));
  private final StorageBackend backend =
      new WrappedBackend(memory, new ObservedStore(memory.store(), RecordingStore::record));

  StorageBackend backend() {
    return backend;
  }

  /// Forgets what this thread has changed.
  void mark() {
    BEFORE.get().clear();
    WRITTEN.get().clear();
  }

  /// What this thread has written since the mark.
  List<Written> written() {
    return List.copyOf(WRITTEN.get());
  }

  /// The keys that this thread has changed since the mark and that are not as they were.
  List<String> changed() throws StorageException {
    List<String> changed = new ArrayList<>();
    for (Map.Entry<Bytes, Optional<Bytes>> entry : BEFORE.get().entrySet()) {
      Optional<Bytes> now =
          backend.store().read(entry.getKey(), ReadOptions.latest()).entry().map(Entry::value);
      if (!now.equals(entry.getValue())) {
        changed.add(entry.getKey().utf8());
      }
    }
    return changed;
  }

  /// All objects that there are.
  List<Bytes> objects() throws StorageException {
    return backend
        .store()
        .list(KeyRange.prefix(Bytes.utf8("/registry/")), ListOptions.latest())
        .entries()
        .stream()
        .map(Entry::value)
        .toList();
  }

  private static void record(Commit commit, CommitResult.Committed committed) {
    for (int i = 0; i < commit.changes().size(); i++) {
      Change change = commit.changes().get(i);
      Optional<Bytes> previous = committed.previous().get(i).map(Entry::value);
      BEFORE.get().putIfAbsent(change.key(), previous);
      previous.ifPresent(value -> WRITTEN.get().add(new Written(value, false)));
      if (change instanceof Change.Put put) {
        WRITTEN.get().add(new Written(put.value(), previous.isEmpty()));
      }
    }
  }
}
