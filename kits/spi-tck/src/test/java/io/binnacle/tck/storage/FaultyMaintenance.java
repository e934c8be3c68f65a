package io.binnacle.tck.storage;

import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.ListOptions;
import io.binnacle.spi.storage.Maintenance;
import io.binnacle.spi.storage.Page;
import io.binnacle.spi.storage.SnapshotHeader;
import io.binnacle.spi.storage.SnapshotSink;
import io.binnacle.spi.storage.SnapshotSource;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageStatus;
import io.binnacle.spi.storage.StoreHash;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/// Adds snapshots to the reference store, and passes each restored entry through a fault.
record FaultyMaintenance(ReferenceStore sound, UnaryOperator<Entry> fault) implements Maintenance {
  @Override
  public long snapshot(SnapshotSink sink) throws StorageException {
    Page state = sound.list(KeyRange.all(), ListOptions.latest());
    SortedMap<Long, Long> leases = new TreeMap<>();
    sound.leases().list().forEach(lease -> leases.put(lease.id(), lease.ttl().toMillis()));
    sink.begin(new SnapshotHeader(state.revision(), leases, state.entries().size()));
    for (Entry entry : state.entries()) {
      sink.add(entry);
    }
    return state.revision();
  }

  @Override
  public void restore(SnapshotSource source, long revisionBump) throws StorageException {
    List<Entry> entries = new ArrayList<>();
    for (Optional<Entry> entry = source.next(); entry.isPresent(); entry = source.next()) {
      entries.add(fault.apply(entry.get()));
    }
    sound.load(source.header().revision() + revisionBump, source.header().leaseMillis(), entries);
  }

  @Override
  public void compact(long revision) throws StorageException {
    sound.maintenance().compact(revision);
  }

  @Override
  public long compactedRevision() throws StorageException {
    return sound.maintenance().compactedRevision();
  }

  @Override
  public StorageStatus status() throws StorageException {
    return sound.maintenance().status();
  }

  @Override
  public void defragment() throws StorageException {
    sound.maintenance().defragment();
  }

  @Override
  public StoreHash hash(long revision) throws StorageException {
    return sound.maintenance().hash(revision);
  }

  @Override
  public void quota(long bytes) throws StorageException {
    sound.maintenance().quota(bytes);
  }
}
