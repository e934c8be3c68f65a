package io.binnacle.cluster.release;

import io.binnacle.cluster.store.InternalKeys;
import io.binnacle.spi.storage.Condition;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.value.Bytes;

/// Marks a store whose objects are meant for the built-in controllers. Every cluster gets the
/// marker before its first object, except those that release 0.1.0 or `--ephemeral` created.
public final class ControllersMarker {
  private static final Bytes KEY = Bytes.utf8("/binnacle/controllers-by-default");
  private static final Bytes VALUE = Bytes.utf8("true");

  private ControllersMarker() {}

  /// Returns the marker for a store that is filled before its first start.
  public static Entry entry(long revision) {
    return new Entry(KEY, VALUE, revision, revision, 1, 0);
  }

  public static boolean exists(Store store) throws StorageException {
    return store.read(KEY, ReadOptions.latest()).entry().isPresent();
  }

  /// Returns the revision of the write.
  public static long put(Store store) throws StorageException {
    return InternalKeys.put(store, KEY, VALUE);
  }

  static Condition absent() {
    return Condition.absent(KEY);
  }
}
