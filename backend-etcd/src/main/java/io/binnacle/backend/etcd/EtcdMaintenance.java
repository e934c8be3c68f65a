package io.binnacle.backend.etcd;

import io.binnacle.backend.etcd.client.EtcdClient;
import io.binnacle.backend.etcd.client.Rpc;
import io.binnacle.mvcc.Backup;
import io.binnacle.mvcc.EntryTree;
import io.binnacle.mvcc.LeaseTable;
import io.binnacle.mvcc.StoreRevision;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Maintenance;
import io.binnacle.spi.storage.SnapshotHeader;
import io.binnacle.spi.storage.SnapshotSink;
import io.binnacle.spi.storage.SnapshotSource;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageException.Code;
import io.binnacle.spi.storage.StorageStatus;
import io.binnacle.spi.storage.StoreHash;
import io.binnacle.spi.value.Bytes;
import io.etcd.jetcd.api.CompactionRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;

/// Compaction, snapshots and status. Thread-safe.
final class EtcdMaintenance implements Maintenance {
  /// How long the status waits for the [StoreUsage] to include the newest revision.
  private static final Duration USAGE_TIMEOUT = Duration.ofSeconds(2);

  private static final Duration DEFRAGMENT_TIMEOUT = Duration.ofHours(1);

  private final EtcdBackend backend;
  private final ServerDirectory directory;

  EtcdMaintenance(EtcdBackend backend, ServerDirectory directory) {
    this.backend = backend;
    this.directory = directory;
  }

  /// Compacts the history of all prefixes: etcd cannot compact one alone.
  @Override
  public void compact(long revision) throws StorageException {
    Session session = backend.session();
    session.client().requireOpen();
    if (revision < session.keyspace().store().firstRevision()) {
      return;
    }
    CompactionRequest request =
        CompactionRequest.newBuilder().setRevision(session.keyspace().toEtcd(revision)).build();
    try {
      // Repeating a compaction is safe.
      session.client().read(Rpc.COMPACT, request, Deadline.usual());
    } catch (StorageException e) {
      if (e.reason() == Code.FUTURE_REVISION) {
        throw EtcdStore.futureRevision(
            revision, session.store().revision(Consistency.LINEARIZABLE));
      }
      if (e.reason() != Code.COMPACTED) {
        throw e;
      }
    }
    session.compacted().advanceTo(revision);
  }

  @Override
  public long compactedRevision() throws StorageException {
    return backend.session().compacted().get();
  }

  /// Streams the values, because a server backs itself up unasked and has no heap for a second
  /// copy. An output that is slower than the retained history fails with `COMPACTED`.
  @Override
  public long snapshot(SnapshotSink sink) throws StorageException {
    Session session = backend.session();
    long revision = session.store().revision(Consistency.LINEARIZABLE);
    SortedMap<Long, Long> leases = new TreeMap<>();
    session.leases().list().forEach(lease -> leases.put(lease.id(), lease.ttl().toMillis()));
    AtomicInteger count = new AtomicInteger();
    session
        .store()
        .scan(
            revision,
            /* keysOnly= */ true,
            entry -> {
              count.incrementAndGet();
              if (entry.leaseId() != 0) {
                leases.putIfAbsent(entry.leaseId(), LeaseTable.ENDED_LEASE_MILLIS);
              }
            });
    sink.begin(new SnapshotHeader(revision, leases, count.get()));
    session.store().scan(revision, /* keysOnly= */ false, sink::add);
    return revision;
  }

  private StoreRevision stateAt(long revision) throws StorageException {
    List<Entry> entries = new ArrayList<>();
    backend.session().store().scan(revision, entries::add);
    return new StoreRevision(revision, EntryTree.of(entries), List.of());
  }

  @Override
  public void restore(SnapshotSource source, long revisionBump) throws StorageException {
    // A damaged backup fails here, before anything is written.
    Backup backup = Backup.read(source);
    try (EtcdClient client = backend.connect()) {
      ServerIdentity self = backend.identity();
      directory.save(self, new Restore(client, backend.layout(), backup, revisionBump).run(self));
    } catch (StorageException e) {
      throw e;
    } catch (SpiException e) {
      throw new StorageException(Code.UNSUPPORTED, String.valueOf(e.getMessage()), e);
    }
  }

  /// The files and their fsyncs are etcd's, whose metrics report them.
  @Override
  public StorageStatus status() throws StorageException {
    Session session = backend.session();
    long compacted = session.compacted().get();
    long revision = session.store().revision(Consistency.LOCAL);
    StoreUsage.Totals totals = usageAt(session, revision);
    return new StorageStatus(
        revision,
        compacted,
        totals.keys(),
        /* bytesOnDisk= */ 0,
        totals.bytes(),
        session.usage().quota(),
        /* fsync= */ Duration.ZERO,
        session.store().commitLatency());
  }

  private static StoreUsage.Totals usageAt(Session session, long revision) {
    Duration timeout = session.client().isServing() ? USAGE_TIMEOUT : Duration.ZERO;
    return session.usage().await(revision, Deadline.after(timeout));
  }

  @Override
  public void defragment() throws StorageException {
    backend.session().client().defragment(Deadline.after(DEFRAGMENT_TIMEOUT));
  }

  @Override
  public StoreHash hash(long revision) throws StorageException {
    Bytes digest = stateAt(revision).hash();
    return new StoreHash(revision, compactedRevision(), digest);
  }

  /// Each server enforces its own quota, which it sets at startup.
  @Override
  public void quota(long bytes) throws StorageException {
    Session session = backend.session();
    // The next commit must be checked against the size after the previous one.
    usageAt(session, session.store().revision(Consistency.LOCAL));
    directory.saveQuota(bytes);
    session.usage().setQuota(bytes);
  }
}
