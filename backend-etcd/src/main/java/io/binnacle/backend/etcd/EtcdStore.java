package io.binnacle.backend.etcd;

import com.google.protobuf.ByteString;
import io.binnacle.backend.etcd.client.EtcdClient;
import io.binnacle.backend.etcd.client.Rpc;
import io.binnacle.mvcc.RecentLatencies;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.ChangeListener;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.Condition;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.ListOptions;
import io.binnacle.spi.storage.Page;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.ReadResult;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageException.Code;
import io.binnacle.spi.storage.StorageLimits;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.storage.Subscription;
import io.binnacle.spi.storage.WatchOptions;
import io.binnacle.spi.value.Bytes;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.PutResponse;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.ResponseOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/// Reads, commits and watches, each as the corresponding call to etcd. Thread-safe.
final class EtcdStore implements Store {
  /// Larger lists take several requests, because etcd builds each response in memory.
  private static final int PAGE_SIZE = 1000;

  private final EtcdClient client;
  private final Keyspace keyspace;
  private final KeyLayout layout;
  private final CompactedRevision compacted;
  private final StoreUsage usage;
  private final RecentLatencies commitLatencies = new RecentLatencies();
  private final Set<EtcdSubscription> subscriptions = ConcurrentHashMap.newKeySet();

  EtcdStore(EtcdClient client, Keyspace keyspace, CompactedRevision compacted, StoreUsage usage) {
    this.client = client;
    this.keyspace = keyspace;
    this.layout = keyspace.layout();
    this.compacted = compacted;
    this.usage = usage;
  }

  @Override
  public ReadResult read(Bytes key, ReadOptions options) throws StorageException {
    RangeResponse response = range(RangeRequest.newBuilder().setKey(layout.toEtcd(key)), options);
    return new ReadResult(revisionOf(response, options), keyspace.entry(response.getKvsList()));
  }

  @Override
  public Page list(KeyRange range, ListOptions options) throws StorageException {
    // One entry more than the limit provides the key of the next page.
    long wanted = options.limit() == 0 ? Long.MAX_VALUE : options.limit() + 1L;
    List<Entry> entries = new ArrayList<>();
    ReadOptions read = options.read();
    RangeRequest.Builder request = layout.range(range).setKeysOnly(options.keysOnly());
    while (true) {
      int before = entries.size();
      RangeResponse response = range(request.setLimit(Math.min(wanted - before, PAGE_SIZE)), read);
      long revision = revisionOf(response, read);
      for (KeyValue stored : response.getKvsList()) {
        entries.add(keyspace.entry(stored));
      }
      if (entries.size() == wanted) {
        Bytes next = entries.removeLast().key();
        return new Page(
            revision, entries, Optional.of(next), before + response.getCount() - entries.size());
      }
      if (!response.getMore()) {
        return new Page(revision, entries, Optional.empty(), 0);
      }
      request.setKey(layout.toEtcd(KeyRange.single(entries.getLast().key()).end().orElseThrow()));
      read = new ReadOptions(read.consistency(), OptionalLong.of(revision), read.deadline());
    }
  }

  /// Passes all entries at one revision to a consumer, with a new deadline for each page.
  void scan(long revision, Consumer<Entry> consumer) throws StorageException {
    scan(revision, /* keysOnly= */ false, consumer::accept);
  }

  @FunctionalInterface
  interface EntryVisitor<E extends Exception> {
    void visit(Entry entry) throws E;
  }

  <E extends Exception> void scan(long revision, boolean keysOnly, EntryVisitor<E> visitor)
      throws StorageException, E {
    Optional<Bytes> next = Optional.of(Bytes.empty());
    while (next.isPresent()) {
      ListOptions options = new ListOptions(ReadOptions.at(revision), PAGE_SIZE - 1, keysOnly);
      Page page = list(KeyRange.all().from(next.get()), options);
      for (Entry entry : page.entries()) {
        visitor.visit(entry);
      }
      next = page.next();
    }
  }

  @Override
  public long count(KeyRange range, ReadOptions options) throws StorageException {
    return range(layout.range(range).setCountOnly(true), options).getCount();
  }

  @Override
  public long revision(Consistency consistency) throws StorageException {
    if (consistency == Consistency.LOCAL) {
      client.requireOpen();
      return keyspace.fromEtcd(client.newestRevision());
    }
    return read(Bytes.empty(), ReadOptions.latest()).revision();
  }

  private long revisionOf(RangeResponse response, ReadOptions options) {
    return options.atRevision().orElse(keyspace.fromEtcd(response.getHeader().getRevision()));
  }

  private RangeResponse range(RangeRequest.Builder request, ReadOptions options)
      throws StorageException {
    if (options.atRevision().isEmpty()) {
      return send(request.build(), options);
    }
    long revision = options.atRevision().getAsLong();
    if (revision < keyspace.store().firstRevision()) {
      throw compacted.failure(revision);
    }
    try {
      return send(request.setRevision(keyspace.toEtcd(revision)).build(), options);
    } catch (StorageException e) {
      throw switch (e.reason()) {
        case COMPACTED -> compacted.failure(revision);
        case FUTURE_REVISION -> futureRevision(revision, revision(options.consistency()));
        default -> e;
      };
    }
  }

  /// A local read goes to any member. If that member is behind what this server has seen, a
  /// linearizable read follows, so that revisions never go back.
  private RangeResponse send(RangeRequest request, ReadOptions options) throws StorageException {
    if (options.consistency() == Consistency.LOCAL) {
      long seen = client.newestRevision();
      try {
        RangeResponse response = client.readSerializable(request, options.deadline());
        if (request.getRevision() > 0 || response.getHeader().getRevision() >= seen) {
          return response;
        }
      } catch (StorageException e) {
        if (e.reason() != Code.FUTURE_REVISION || request.getRevision() > seen) {
          throw e;
        }
      }
    }
    return client.read(Rpc.RANGE, request, options.deadline());
  }

  static StorageException futureRevision(long revision, long newest) {
    return new StorageException(
        Code.FUTURE_REVISION,
        "revision " + revision + " is in the future; the newest is " + newest,
        newest);
  }

  @Override
  public CommitResult commit(Commit commit) throws StorageException {
    client.requireOpen();
    StorageLimits.check(commit);
    usage.checkQuota(commit.changes());
    TxnRequest.Builder txn = TxnRequest.newBuilder();
    for (Condition condition : commit.conditions()) {
      txn.addCompare(keyspace.toEtcd(condition));
      txn.addFailure(Requests.get(layout.toEtcd(condition.key())));
    }
    for (Change change : commit.changes()) {
      txn.addSuccess(operation(change));
    }
    if (commit.changes().isEmpty()) {
      // Without a read, etcd would treat the transaction as serializable.
      txn.addSuccess(Requests.get(layout.data()));
      return result(commit, client.read(Rpc.TXN, txn.build(), commit.deadline()));
    }
    long start = System.nanoTime();
    TxnResponse response = client.write(Rpc.TXN, txn.build(), commit.deadline());
    commitLatencies.add(System.nanoTime() - start);
    return result(commit, response);
  }

  private RequestOp operation(Change change) throws StorageException {
    ByteString key = layout.toEtcd(change.key());
    return switch (change) {
      case Change.Put put ->
          Requests.put(
              PutRequest.newBuilder()
                  .setKey(key)
                  .setValue(Requests.wrap(put.value()))
                  .setLease(put.leaseId() == 0 ? 0 : keyspace.leaseIds().toEtcd(put.leaseId()))
                  .setPrevKv(true));
      case Change.Delete _ ->
          Requests.delete(DeleteRangeRequest.newBuilder().setKey(key).setPrevKv(true));
    };
  }

  private CommitResult result(Commit commit, TxnResponse response) throws StorageException {
    long revision = keyspace.fromEtcd(response.getHeader().getRevision());
    List<Optional<Entry>> entries = new ArrayList<>();
    for (ResponseOp operation : response.getResponsesList()) {
      entries.add(keyspace.entry(entryIn(operation)));
    }
    return response.getSucceeded()
        ? new CommitResult.Committed(revision, entries.subList(0, commit.changes().size()))
        : new CommitResult.Conflict(revision, entries);
  }

  /// Returns the entry that an operation has read, replaced or deleted.
  private static List<KeyValue> entryIn(ResponseOp operation) {
    if (operation.hasResponsePut()) {
      PutResponse put = operation.getResponsePut();
      return put.hasPrevKv() ? List.of(put.getPrevKv()) : List.of();
    }
    return operation.hasResponseDeleteRange()
        ? operation.getResponseDeleteRange().getPrevKvsList()
        : operation.getResponseRange().getKvsList();
  }

  Duration commitLatency() {
    return commitLatencies.median();
  }

  @Override
  public Subscription watch(
      KeyRange range, long after, WatchOptions options, ChangeListener listener)
      throws StorageException {
    client.requireOpen();
    long position = after == 0 ? Math.max(compacted.get(), StoreRecord.EMPTY_REVISION) : after;
    compacted.requireKept(position);
    EtcdSubscription subscription =
        new EtcdSubscription(client, keyspace, compacted, range, position, options, listener);
    subscriptions.add(subscription);
    subscription.start(() -> subscriptions.remove(subscription));
    return subscription;
  }

  /// Lets the subscriptions notice that the client is closed.
  void wakeSubscriptions() {
    subscriptions.forEach(EtcdSubscription::wake);
  }
}
