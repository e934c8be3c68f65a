package io.binnacle.etcd.snapshot;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.spi.storage.Entry;
import java.util.List;
import java.util.Map;

/// What a store has at one revision.
///
/// @param entries in the order of their keys
/// @param leaseMillis the time to live of each store lease, by its id
public record StoreState(long revision, List<Entry> entries, Map<Long, Long> leaseMillis) {
  public StoreState {
    entries = List.copyOf(entries);
    leaseMillis = HashTables.copyOf(leaseMillis);
  }
}
