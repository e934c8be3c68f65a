package io.binnacle.spi.storage;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/// What a snapshot has besides its entries.
///
/// @param revision the revision of the state
/// @param leaseMillis the granted TTL of each lease in milliseconds, by lease id. It includes the
///   lease of every entry
/// @param entryCount the number of entries
public record SnapshotHeader(long revision, SortedMap<Long, Long> leaseMillis, int entryCount) {
  public SnapshotHeader {
    leaseMillis = Collections.unmodifiableSortedMap(new TreeMap<>(leaseMillis));
  }
}
