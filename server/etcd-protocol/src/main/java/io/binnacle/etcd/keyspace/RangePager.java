package io.binnacle.etcd.keyspace;

import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.ListOptions;
import io.binnacle.spi.storage.Page;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Store;
import java.util.List;
import java.util.Optional;

/// Lists a range of the store page by page. Confined to one thread.
final class RangePager {
  private final Store store;
  private final KeyRange range;
  private Optional<KeyRange> rest;

  RangePager(Store store, KeyRange range) {
    this.store = store;
    this.range = range;
    this.rest = Optional.of(range);
  }

  boolean hasNext() {
    return rest.isPresent();
  }

  /// @param options with the size of the page
  List<Entry> next(ListOptions options) throws StorageException {
    Page page = store.list(rest.orElseThrow(), options);
    rest = page.next().map(range::from);
    return page.entries();
  }
}
