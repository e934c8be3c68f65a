package io.binnacle.etcd.kv;

import com.google.protobuf.ByteString;
import io.binnacle.etcd.keyspace.ClientIdentity;
import io.binnacle.etcd.keyspace.KeySpace;
import io.binnacle.etcd.keyspace.MutationResult;
import io.binnacle.etcd.keyspace.Revision;
import io.binnacle.etcd.keyspace.View;
import io.binnacle.etcd.message.EtcdError;
import io.binnacle.etcd.message.EtcdException;
import io.binnacle.etcd.message.Messages;
import io.binnacle.etcd.message.ResponseHeaders;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.Maintenance;
import io.binnacle.spi.storage.StorageException;
import io.etcd.jetcd.api.CompactionResponse;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.DeleteRangeResponse;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.PutResponse;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.ResponseOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/// Ranges, transactions and compactions, with the permissions that each needs. Thread-safe.
public final class KeyValues {
  /// A chunk of a streamed range is sent when it has this size.
  private static final int CHUNK_BYTES = 1 << 20;

  private final KeySpace keySpace;
  private final Maintenance maintenance;
  private final ClientLeases leases;
  private final Alarms alarms;
  private final ResponseHeaders headers;

  public KeyValues(
      KeySpace keySpace,
      Maintenance maintenance,
      ClientLeases leases,
      Alarms alarms,
      ResponseHeaders headers) {
    this.keySpace = keySpace;
    this.maintenance = maintenance;
    this.leases = leases;
    this.alarms = alarms;
    this.headers = headers;
  }

  /// Takes the chunks of a streamed range.
  @FunctionalInterface
  public interface ChunkSink {
    void send(RangeResponse chunk) throws EtcdException;
  }

  public RangeResponse range(ClientIdentity caller, RangeRequest request)
      throws EtcdException, StorageException {
    RequestValidation.check(request);
    RangeQuery query = new RangeQuery(request);
    return keySpace.read(
        caller,
        consistency(request.getSerializable()),
        view ->
            query
                .readFrom(readable(view, query.range(), request.getRevision()))
                .setHeader(headers.at(view.revision()))
                .build());
  }

  /// Sends a range in chunks. The last has the header, the count and whether there is more.
  public void streamRange(ClientIdentity caller, RangeRequest request, ChunkSink sink)
      throws EtcdException, StorageException {
    RequestValidation.check(request);
    RangeQuery query = new RangeQuery(request);
    if (!query.isInOrderOfKeys() && request.getSortOrder() != RangeRequest.SortOrder.NONE) {
      throw EtcdException.unimplemented("RangeStream does not support custom sort orders");
    }
    if (query.hasFilters()) {
      throw EtcdException.unimplemented("RangeStream does not support revision filters");
    }
    if (!query.isInOrderOfKeys()) {
      // etcd takes a target without an order. Sorting needs the whole range.
      sink.send(range(caller, request));
      return;
    }
    record Start(long newestRevision, Revision keys) {}
    // Only this is repeated after a compaction: chunks that were sent cannot be taken back.
    Start start =
        keySpace.read(
            caller,
            consistency(request.getSerializable()),
            view ->
                new Start(view.revision(), readable(view, query.range(), request.getRevision())));
    RangeResponse.Builder chunk = RangeResponse.newBuilder();
    long count = start.keys().count(query.range());
    long wanted = request.getLimit() > 0 ? Math.min(count, request.getLimit()) : count;
    if (!request.getCountOnly()) {
      AtomicLong sent = new AtomicLong();
      AtomicLong chunkBytes = new AtomicLong();
      Revision.Visitor addToChunk =
          entry -> {
            KeyValue keyValue = query.keyValue(entry);
            if (chunkBytes.getAndAdd(keyValue.getSerializedSize()) >= CHUNK_BYTES) {
              sink.send(chunk.build());
              chunk.clear();
              chunkBytes.set(keyValue.getSerializedSize());
            }
            chunk.addKvs(keyValue);
            return sent.incrementAndGet() < wanted;
          };
      start.keys().visit(query.range(), query.needsKeysOnly(), addToChunk);
      chunk.setMore(wanted < count);
    }
    sink.send(chunk.setCount(count).setHeader(headers.at(start.newestRevision())).build());
  }

  private static Revision readable(View view, KeyRange range, long revision)
      throws EtcdException, StorageException {
    view.requireRead(range);
    Alarms.requireNotCorrupt(view);
    return view.keysAt(revision);
  }

  public PutResponse put(ClientIdentity caller, PutRequest request)
      throws EtcdException, StorageException {
    PutResponse response =
        alone(caller, RequestOp.newBuilder().setRequestPut(request)).getResponsePut();
    return response.toBuilder().setHeader(headers.at(response.getHeader().getRevision())).build();
  }

  public DeleteRangeResponse delete(ClientIdentity caller, DeleteRangeRequest request)
      throws EtcdException, StorageException {
    DeleteRangeResponse response =
        alone(caller, RequestOp.newBuilder().setRequestDeleteRange(request))
            .getResponseDeleteRange();
    return response.toBuilder().setHeader(headers.at(response.getHeader().getRevision())).build();
  }

  private ResponseOp alone(ClientIdentity caller, RequestOp.Builder operation)
      throws EtcdException, StorageException {
    return transaction(caller, TxnRequest.newBuilder().addSuccess(operation).build())
        .getResponses(0);
  }

  public TxnResponse transaction(ClientIdentity caller, TxnRequest request)
      throws EtcdException, StorageException {
    if (!RequestValidation.check(request)) {
      return keySpace.read(
          caller,
          consistency(isSerializable(request)),
          view -> {
            authorize(view, request);
            return new TransactionPlan(request, view, Optional.empty())
                .response(MutationResult.nothing(view), headers);
          });
    }
    long growth = growth(request);
    KeySpace.Planner<TxnResponse> planner =
        (view, mutation) -> {
          authorize(view, request);
          if (growth > 0) {
            Alarms.requireSpace(view);
          }
          TransactionPlan plan = new TransactionPlan(request, view, Optional.of(mutation));
          return applied -> plan.response(applied, headers);
        };
    return growth == 0
        ? keySpace.write(caller, planner)
        : alarms.withinQuota(
            caller,
            growth,
            view -> authorize(view, request),
            () -> keySpace.write(caller, planner));
  }

  /// Requires the permissions for every path, whichever is taken.
  private void authorize(View view, TxnRequest request) throws EtcdException, StorageException {
    Alarms.requireNotCorrupt(view);
    for (Compare compare : request.getCompareList()) {
      view.requireRead(Messages.range(compare.getKey(), compare.getRangeEnd()));
    }
    for (List<RequestOp> branch : List.of(request.getSuccessList(), request.getFailureList())) {
      for (RequestOp operation : branch) {
        authorizeOperation(view, operation);
      }
    }
  }

  private void authorizeOperation(View view, RequestOp operation)
      throws EtcdException, StorageException {
    switch (operation.getRequestCase()) {
      case REQUEST_RANGE -> {
        RangeRequest range = operation.getRequestRange();
        view.requireRead(Messages.range(range.getKey(), range.getRangeEnd()));
      }
      case REQUEST_PUT -> {
        PutRequest put = operation.getRequestPut();
        authorizeWrite(view, Messages.range(put.getKey(), ByteString.EMPTY), put.getPrevKv());
        leases.requireWriteOfKeys(view, put.getLease());
      }
      case REQUEST_DELETE_RANGE -> {
        DeleteRangeRequest deletion = operation.getRequestDeleteRange();
        authorizeWrite(
            view, Messages.range(deletion.getKey(), deletion.getRangeEnd()), deletion.getPrevKv());
      }
      case REQUEST_TXN -> authorize(view, operation.getRequestTxn());
      case REQUEST_NOT_SET -> throw EtcdError.KEY_NOT_FOUND.exception();
    }
  }

  private static void authorizeWrite(View view, KeyRange range, boolean readsPrevious)
      throws EtcdException {
    view.requireWrite(range);
    if (readsPrevious) {
      view.requireRead(range);
    }
  }

  /// Returns the most bytes that a path through the transaction puts.
  private static long growth(TxnRequest request) {
    return Math.max(growthOf(request.getSuccessList()), growthOf(request.getFailureList()));
  }

  private static long growthOf(List<RequestOp> branch) {
    long bytes = 0;
    for (RequestOp operation : branch) {
      PutRequest put = operation.getRequestPut();
      bytes +=
          operation.hasRequestTxn()
              ? growth(operation.getRequestTxn())
              : put.getKey().size() + put.getValue().size();
    }
    return bytes;
  }

  private static boolean isSerializable(TxnRequest request) {
    List<RequestOp> operations = new ArrayList<>(request.getSuccessList());
    operations.addAll(request.getFailureList());
    return !operations.isEmpty()
        && operations.stream().allMatch(operation -> operation.getRequestRange().getSerializable());
  }

  private static Consistency consistency(boolean serializable) {
    return serializable ? Consistency.LOCAL : Consistency.LINEARIZABLE;
  }

  /// Refuses reads and watches below a revision from now on. The store drops that history too,
  /// unless an API server has its own in it.
  public CompactionResponse compact(ClientIdentity caller, long revision)
      throws EtcdException, StorageException {
    long newest =
        keySpace.write(
            caller,
            (view, mutation) -> {
              view.permissions().requireAdmin();
              if (revision <= view.state().compactedRevision()) {
                throw EtcdError.COMPACTED.exception();
              }
              if (revision > view.revision()) {
                throw EtcdError.FUTURE_REVISION.exception();
              }
              mutation.setState(view.state().withCompactedRevision(revision));
              return MutationResult::revision;
            });
    if (!keySpace.sharesStore() && revision > 1) {
      // A watch may begin with the compacted revision, for which the store needs the one before.
      maintenance.compact(revision - 1);
    }
    return CompactionResponse.newBuilder().setHeader(headers.at(newest)).build();
  }
}
