package io.binnacle.etcd.service;

import com.google.protobuf.ByteString;
import io.binnacle.etcd.kv.ClientLeases;
import io.binnacle.etcd.kv.KeyValues;
import io.binnacle.etcd.message.EtcdException;
import io.binnacle.etcd.message.Messages;
import io.binnacle.etcd.rpc.GrpcCall;
import io.binnacle.etcd.watch.ChangeDispatcher;
import io.binnacle.etcd.watch.ChangeSignal;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.StorageException;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The queue behind a lock or an election, as etcd's own clients make it, so that both kinds can
/// wait in one. Each who waits has a key below `NAME/` with its lease; the oldest key is first.
final class WaitQueue {
  private static final Logger LOG = LoggerFactory.getLogger(WaitQueue.class);

  /// A signal is never missed; this only bounds the harm if one were.
  static final Duration RECHECK_INTERVAL = Duration.ofMinutes(1);

  private final KeyValues keys;
  private final ChangeDispatcher changes;
  private final GrpcCall<?> call;
  private final ByteString prefix;

  /// A key in the queue.
  ///
  /// @param header that of the last read, at which the key was the first
  record Place(ByteString key, long createRevision, ResponseHeader header) {}

  WaitQueue(KeyValues keys, ChangeDispatcher changes, GrpcCall<?> call, ByteString name) {
    this.keys = keys;
    this.changes = changes;
    this.call = call;
    this.prefix = name.concat(ByteString.copyFromUtf8("/"));
  }

  /// Returns the lease of a request; for none, a new one that nobody renews, as etcd does.
  static long leaseOrNew(ClientLeases leases, GrpcCall<?> call, long lease)
      throws EtcdException, StorageException {
    LeaseGrantRequest oneMinute = LeaseGrantRequest.newBuilder().setTTL(60).build();
    return lease != 0 ? lease : leases.grant(call.caller(), oneMinute).getID();
  }

  KeyRange range() {
    return KeyRange.prefix(Messages.bytes(prefix));
  }

  /// Returns the first key of the queue.
  ///
  /// @param revision 0 for the newest
  RangeResponse first(long revision) throws EtcdException, StorageException {
    return keys.range(
        call.caller(),
        byAge().setSortOrder(RangeRequest.SortOrder.ASCEND).setRevision(revision).build());
  }

  private RangeRequest.Builder byAge() {
    return RangeRequest.newBuilder()
        .setKey(prefix)
        .setRangeEnd(Messages.byteString(range().end().orElseThrow()))
        .setSortTarget(RangeRequest.SortTarget.CREATE)
        .setLimit(1);
  }

  /// Enters the queue, unless the lease is in it, and waits until its key is the first. A call that
  /// ends before leaves the queue.
  Place awaitTurn(long lease, ByteString value) throws EtcdException, StorageException {
    ByteString key = prefix.concat(ByteString.copyFromUtf8(Long.toString(lease, 16)));
    long createRevision = enter(key, lease, value);
    boolean isFirst = false;
    try {
      Place place = new Place(key, createRevision, awaitPredecessors(key, createRevision));
      isFirst = true;
      return place;
    } finally {
      if (!isFirst) {
        leave(key, createRevision);
      }
    }
  }

  /// @return the create revision of the key
  private long enter(ByteString key, long lease, ByteString value)
      throws EtcdException, StorageException {
    RequestOp put =
        RequestOp.newBuilder()
            .setRequestPut(PutRequest.newBuilder().setKey(key).setValue(value).setLease(lease))
            .build();
    RequestOp get =
        RequestOp.newBuilder().setRequestRange(RangeRequest.newBuilder().setKey(key)).build();
    TxnResponse response =
        keys.transaction(
            call.caller(), ifCreatedAt(key, 0).addSuccess(put).addFailure(get).build());
    if (response.getSucceeded()) {
      return response.getHeader().getRevision();
    }
    KeyValue existing = response.getResponses(0).getResponseRange().getKvs(0);
    if (!existing.getValue().equals(value)) {
      TxnRequest update = ifCreatedAt(key, existing.getCreateRevision()).addSuccess(put).build();
      keys.transaction(call.caller(), update);
    }
    return existing.getCreateRevision();
  }

  private ResponseHeader awaitPredecessors(ByteString key, long createRevision)
      throws EtcdException, StorageException {
    RangeRequest lastBefore =
        byAge()
            .setSortOrder(RangeRequest.SortOrder.DESCEND)
            .setMaxCreateRevision(createRevision - 1)
            .setKeysOnly(true)
            .build();
    TxnRequest read =
        ifCreatedAt(key, createRevision)
            .addSuccess(RequestOp.newBuilder().setRequestRange(lastBefore))
            .build();
    while (true) {
      TxnResponse response = keys.transaction(call.caller(), read);
      if (!response.getSucceeded()) {
        throw EtcdException.unknown("mutex: session is expired");
      }
      List<KeyValue> predecessor = response.getResponses(0).getResponseRange().getKvsList();
      if (predecessor.isEmpty()) {
        call.requireOpen();
        return response.getHeader();
      }
      awaitChangeOf(predecessor.getFirst());
    }
  }

  /// Waits for one key only, so that a deletion wakes one call and not all.
  private void awaitChangeOf(KeyValue predecessor) throws EtcdException, StorageException {
    try (ChangeSignal signal =
        new ChangeSignal(changes, Messages.range(predecessor.getKey(), ByteString.EMPTY))) {
      TxnRequest stillThere =
          ifCreatedAt(predecessor.getKey(), predecessor.getCreateRevision()).build();
      if (keys.transaction(call.caller(), stillThere).getSucceeded()) {
        Runnable forget = call.onEnd(signal::wake);
        signal.await(RECHECK_INTERVAL);
        forget.run();
      }
    }
    call.requireOpen();
  }

  private void leave(ByteString key, long createRevision) {
    try {
      keys.transaction(call.caller(), deletion(key, createRevision));
    } catch (EtcdException | StorageException e) {
      LOG.atDebug()
          .setCause(e)
          .log("cannot delete the key of a lock waiter; it expires with its lease");
    }
  }

  static TxnRequest deletion(ByteString key, long createRevision) {
    return ifCreatedAt(key, createRevision)
        .addSuccess(
            RequestOp.newBuilder()
                .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(key)))
        .build();
  }

  /// @param createRevision 0 for a key that does not exist
  static TxnRequest.Builder ifCreatedAt(ByteString key, long createRevision) {
    return TxnRequest.newBuilder()
        .addCompare(
            Compare.newBuilder()
                .setKey(key)
                .setTarget(Compare.CompareTarget.CREATE)
                .setCreateRevision(createRevision));
  }
}
