package io.binnacle.cluster.store;

import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.Condition;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.value.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A set of names in one key, one on each line, to which all servers add. Thread-safe.
public final class StoredNames {
  private final Store store;
  private final Bytes key;

  public StoredNames(Store store, String key) {
    this.store = store;
    this.key = Bytes.utf8(key);
  }

  /// Returns the names; empty if the key does not exist. Needs a quorum.
  public Optional<List<String>> read() throws StorageException {
    return entry().map(StoredNames::names);
  }

  /// Adds names. Writes nothing if the key exists and has them.
  public void addAll(List<String> more) throws StorageException {
    while (true) {
      Optional<Entry> entry = entry();
      List<String> names = entry.map(StoredNames::names).orElse(List.of());
      if (entry.isPresent() && names.containsAll(more)) {
        return;
      }
      Commit commit =
          new Commit(
              List.of(new Condition(key, entry.map(Entry::modRevision).orElse(0L))),
              List.of(new Change.Put(key, value(Stream.concat(names.stream(), more.stream())), 0)),
              Deadline.usual());
      if (store.commit(commit) instanceof CommitResult.Committed) {
        return;
      }
    }
  }

  public void replace(List<String> names) throws StorageException {
    InternalKeys.put(store, key, value(names.stream()));
  }

  private Optional<Entry> entry() throws StorageException {
    return store.read(key, ReadOptions.latest()).entry();
  }

  private static List<String> names(Entry entry) {
    return entry.value().utf8().lines().toList();
  }

  private static Bytes value(Stream<String> names) {
    return Bytes.utf8(names.distinct().sorted().collect(Collectors.joining("\n")));
  }
}
