package io.binnacle.backend.etcd;

import com.google.protobuf.ByteString;
import io.binnacle.backend.etcd.client.EtcdClient;
import io.binnacle.backend.etcd.client.Rpc;
import io.binnacle.mvcc.Backup;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageException.Code;
import io.binnacle.spi.storage.StorageLimits;
import io.binnacle.spi.value.Bytes;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes a backup into an empty prefix, in several transactions. The store record comes last, so
/// no server uses a partial store. Confined to one thread.
final class Restore {
  private static final Logger LOG = LoggerFactory.getLogger(Restore.class);

  /// One operation of each transaction is for the [RestoredEntries].
  private static final int BATCH_ENTRIES = StorageLimits.COMMIT_CHANGES - 1;

  private static final int BATCH_BYTES = 2 << 20;
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final EtcdClient client;
  private final KeyLayout layout;
  private final StorePrefix prefix;
  private final Backup backup;
  private final StoreRecord store;

  /// The revision of this restore's marker. A later restore replaces the marker and takes over.
  private long markerRevision;

  private int batches;

  Restore(EtcdClient client, KeyLayout layout, Backup backup, long revisionBump) {
    this.client = client;
    this.layout = layout;
    this.prefix = new StorePrefix(client, layout);
    this.backup = backup;
    this.store = StoreRecord.create(backup.revision() + revisionBump);
  }

  StoreRecord run(ServerIdentity self) throws SpiException {
    if (backup.leases().keySet().stream().anyMatch(id -> id > LeaseIds.MAX)) {
      throw new StorageException(
          Code.UNSUPPORTED, "the backup has a lease ID above " + LeaseIds.MAX);
    }
    begin();
    try {
      // Leases run from their grant, so they and their entries come last.
      write(backup.entries().stream().filter(entry -> entry.leaseId() == 0).toList());
      for (Map.Entry<Long, Long> lease : backup.leases().entrySet()) {
        long id = store.leaseIds().toEtcd(lease.getKey());
        LeaseCalls.grant(client, id, Duration.ofMillis(lease.getValue()), Deadline.after(TIMEOUT));
      }
      write(backup.entries().stream().filter(entry -> entry.leaseId() != 0).toList());
      List<RequestOp> finish = new ArrayList<>(prefix.activate(store, self));
      finish.add(Requests.delete(layout.restoreMarker()));
      commit(finish);
      return store;
    } catch (StorageException e) {
      abandon();
      throw e;
    }
  }

  /// Writes the marker, and deletes what an interrupted restore has left.
  private void begin() throws SpiException {
    TxnRequest.Builder begin = TxnRequest.newBuilder();
    if (prefix.inspect() instanceof StorePrefix.Contents.Existing(KeyValue stored)) {
      Keyspace existing = prefix.load(stored);
      if (!isCopyOfBackup(existing)) {
        throw occupied();
      }
      begin
          .addCompare(Requests.modRevisionIs(layout.storeRecord(), existing.base()))
          .addCompare(Requests.unchangedSince(layout.data(), existing.base()));
    } else {
      begin.addCompare(Requests.modRevisionIs(layout.storeRecord(), 0));
    }
    begin
        .addSuccess(Requests.delete(layout.storeRecord()))
        .addSuccess(Requests.deletePrefix(layout.data()))
        .addSuccess(Requests.deletePrefix(layout.restoredEntries()))
        .addSuccess(Requests.put(layout.restoreMarker(), ByteString.EMPTY));
    TxnResponse response = client.write(Rpc.TXN, begin.build(), Deadline.after(TIMEOUT));
    if (!response.getSucceeded()) {
      throw occupied();
    }
    markerRevision = response.getHeader().getRevision();
  }

  /// Whether a store is a restored copy of the backup, apart from expired leases. The command may
  /// have been killed after it filled etcd, and must work when it is run again with another bump.
  private boolean isCopyOfBackup(Keyspace existing) throws StorageException {
    if (existing.store().firstRevision() < backup.revision()) {
      return false;
    }
    EtcdStore copy =
        new EtcdStore(client, existing, new CompactedRevision(client, existing), new StoreUsage(0));
    Set<Entry> missing = new HashSet<>(backup.entries());
    List<Bytes> different = new ArrayList<>();
    copy.scan(
        copy.revision(Consistency.LINEARIZABLE),
        entry -> {
          if (!missing.remove(entry)) {
            different.add(entry.key());
          }
        });
    return different.isEmpty() && missing.stream().allMatch(entry -> entry.leaseId() != 0);
  }

  private SpiException occupied() {
    return SpiException.misconfigured(
        "the etcd prefix %s already holds a store; set another --etcd-prefix, or stop its servers and delete it with \"etcdctl del --prefix %s\""
            .formatted(layout, layout.root()));
  }

  private void write(List<Entry> entries) throws StorageException {
    List<Entry> batch = new ArrayList<>();
    long bytes = 0;
    for (Entry entry : entries) {
      long size = (long) entry.key().length() + entry.value().length();
      if (batch.size() == BATCH_ENTRIES || (!batch.isEmpty() && bytes + size > BATCH_BYTES)) {
        writeBatch(batch);
        batch.clear();
        bytes = 0;
      }
      batch.add(entry);
      bytes += size;
    }
    if (!batch.isEmpty()) {
      writeBatch(batch);
    }
  }

  private void writeBatch(List<Entry> batch) throws StorageException {
    LeaseIds leaseIds = store.leaseIds();
    List<RequestOp> puts = new ArrayList<>();
    for (Entry entry : batch) {
      puts.add(
          Requests.put(
              PutRequest.newBuilder()
                  .setKey(layout.toEtcd(entry.key()))
                  .setValue(Requests.wrap(entry.value()))
                  .setLease(entry.leaseId() == 0 ? 0 : leaseIds.toEtcd(entry.leaseId()))));
    }
    ByteString name = ByteString.copyFromUtf8(Integer.toString(batches++));
    puts.add(Requests.put(layout.restoredEntries().concat(name), RestoredEntries.encode(batch)));
    commit(puts);
  }

  private void commit(List<RequestOp> operations) throws StorageException {
    TxnRequest txn =
        TxnRequest.newBuilder()
            .addCompare(Requests.modRevisionIs(layout.restoreMarker(), markerRevision))
            .addAllSuccess(operations)
            .build();
    if (!client.write(Rpc.TXN, txn, Deadline.after(TIMEOUT)).getSucceeded()) {
      throw new StorageException(
          Code.CLOSED, "another restore into the etcd prefix " + layout + " has started");
    }
  }

  /// Deletes the partial store. Its leases expire.
  private void abandon() {
    try {
      commit(List.of(Requests.deletePrefix(ByteString.copyFromUtf8(layout.root()))));
    } catch (StorageException e) {
      LOG.atDebug().setCause(e).log("cannot delete the partial store; the next restore does");
    }
  }
}
