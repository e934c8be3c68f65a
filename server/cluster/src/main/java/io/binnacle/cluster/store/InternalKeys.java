package io.binnacle.cluster.store;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.json.Json;
import io.binnacle.kernel.registry.StorageKeys;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.ListOptions;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.value.Bytes;
import java.util.List;
import java.util.Optional;

/// Reads and writes single keys, and the records in them.
public final class InternalKeys {
  private InternalKeys() {}

  /// Writes a key whatever it holds, and returns the revision of the write.
  public static long put(Store store, Bytes key, Bytes value) throws StorageException {
    Change put = new Change.Put(key, value, 0);
    return store.commit(new Commit(List.of(), List.of(put), Deadline.usual())).revision();
  }

  /// Whether a store has API objects, and not only internal keys. Needs a quorum.
  public static boolean hasObjects(Store store) throws StorageException {
    ListOptions first = new ListOptions(ReadOptions.latest(), 1, /* keysOnly= */ true);
    return !store.list(KeyRange.prefix(Bytes.utf8(StorageKeys.ROOT)), first).entries().isEmpty();
  }

  /// Returns the revision of a key's last change that this member knows, or 0. Needs no quorum.
  public static long localRevision(Store store, Bytes key) throws StorageException {
    return store.read(key, ReadOptions.local()).entry().map(Entry::modRevision).orElse(0L);
  }

  public static <T> Optional<T> read(Store store, Bytes key, ReadOptions options, Class<T> type)
      throws StorageException {
    return store.read(key, options).entry().map(entry -> decode(entry, type));
  }

  public static Bytes encode(Record value) {
    return Bytes.wrap(Json.write(value));
  }

  public static <T> T decode(Entry entry, Class<T> type) {
    return Json.readStored(JsonReader.readStored(entry.value().unsafeArray()), type);
  }
}
