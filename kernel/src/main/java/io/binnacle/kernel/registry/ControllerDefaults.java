package io.binnacle.kernel.registry;

import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.ListOptions;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.value.Bytes;
import java.util.List;

/// Decides whether controllers run by default, and records that in the store: they do if the store
/// was created by a release that has controllers. The key is part of backups, so that a restored
/// store behaves as the original.
public final class ControllerDefaults {
  private static final Bytes KEY = Bytes.utf8("/binnacle/controllers-by-default");

  private ControllerDefaults() {}

  /// Returns the entry by which controllers run on a store that is filled before its first start.
  public static Entry entry(long revision) {
    return new Entry(KEY, Bytes.utf8("true"), revision, revision, 1, 0);
  }

  /// Returns whether controllers run by default. Must be called before the first object is written.
  public static boolean areOn(Store store) throws StorageException {
    if (store.read(KEY, ReadOptions.latest()).entry().isPresent()) {
      return true;
    }
    ListOptions first = new ListOptions(ReadOptions.latest(), 1, /* keysOnly= */ true);
    if (!store.list(KeyRange.prefix(Bytes.utf8(StorageKeys.ROOT)), first).entries().isEmpty()) {
      return false;
    }
    var _ =
        store.commit(
            new Commit(
                List.of(),
                List.of(new Change.Put(KEY, Bytes.utf8("true"), 0)),
                ReadOptions.latest().deadline()));
    return true;
  }
}
