package io.binnacle.kernel.registry;

import io.binnacle.spi.storage.ListOptions;
import io.binnacle.spi.storage.ReadOptions;

/// Creates the options for lists of the store's entries.
public final class StoreListOptions {
  private StoreListOptions() {}

  /// Returns the options for all entries of a range, with their values, in one page.
  public static ListOptions wholeRange(ReadOptions read) {
    return new ListOptions(read, 0, /* keysOnly= */ false);
  }
}
