package io.binnacle.etcd.kv;

import com.google.protobuf.ByteString;
import io.binnacle.etcd.message.EtcdError;
import io.binnacle.etcd.message.EtcdException;
import io.binnacle.etcd.message.Messages;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.value.Bytes;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Refuses requests that are wrong in any state of the store, with etcd's limits.
public final class RequestValidation {
  /// The most bytes of a request that writes.
  public static final int MAX_REQUEST_BYTES = 3 << 19;

  /// The most compares, and operations in a branch. Nested transactions get what their parents
  /// leave of it.
  private static final int MAX_OPERATIONS = 128;

  /// The most compares and operations in a transaction and all that it nests.
  private static final int MAX_OPERATIONS_IN_ALL = 2048;

  private int operations;

  /// The keys that some path through a list of operations writes.
  private record Writes(Set<Bytes> puts, List<KeyRange> deletions) {
    static Writes none() {
      return new Writes(new HashSet<>(), new ArrayList<>());
    }

    void addAll(Writes other) {
      puts.addAll(other.puts);
      deletions.addAll(other.deletions);
    }
  }

  private RequestValidation() {}

  public static void check(RangeRequest request) throws EtcdException {
    requireKey(request.getKey());
    if (request.getSortOrder() == RangeRequest.SortOrder.UNRECOGNIZED
        || request.getSortTarget() == RangeRequest.SortTarget.UNRECOGNIZED) {
      throw EtcdError.INVALID_SORT_OPTION.exception();
    }
  }

  /// @return whether any path through the transaction writes
  static boolean check(TxnRequest request) throws EtcdException {
    Writes writes = new RequestValidation().transaction(request, MAX_OPERATIONS);
    boolean mayWrite = !writes.puts().isEmpty() || !writes.deletions().isEmpty();
    if (mayWrite && request.getSerializedSize() > MAX_REQUEST_BYTES) {
      throw EtcdError.REQUEST_TOO_LARGE.exception();
    }
    return mayWrite;
  }

  private Writes transaction(TxnRequest request, int limit) throws EtcdException {
    int most =
        Math.max(
            request.getCompareCount(),
            Math.max(request.getSuccessCount(), request.getFailureCount()));
    operations += request.getCompareCount() + request.getSuccessCount() + request.getFailureCount();
    if (most > limit || operations > MAX_OPERATIONS_IN_ALL) {
      throw EtcdError.TOO_MANY_OPERATIONS.exception();
    }
    for (Compare compare : request.getCompareList()) {
      requireKey(compare.getKey());
    }
    // The branches exclude each other, so they may write the same keys.
    Writes writes = branch(request.getSuccessList(), limit - most);
    writes.addAll(branch(request.getFailureList(), limit - most));
    return writes;
  }

  private Writes branch(List<RequestOp> branch, int limit) throws EtcdException {
    Writes all = Writes.none();
    for (RequestOp operation : branch) {
      Writes writes = operation(operation, limit);
      if (putsWhatIsWritten(writes, all) || putsWhatIsWritten(all, writes)) {
        throw EtcdError.DUPLICATE_KEY.exception();
      }
      all.addAll(writes);
    }
    return all;
  }

  private static boolean putsWhatIsWritten(Writes putter, Writes other) {
    for (Bytes key : putter.puts()) {
      if (other.puts().contains(key)
          || other.deletions().stream().anyMatch(range -> range.contains(key))) {
        return true;
      }
    }
    return false;
  }

  private Writes operation(RequestOp operation, int limit) throws EtcdException {
    Writes writes = Writes.none();
    switch (operation.getRequestCase()) {
      case REQUEST_RANGE -> check(operation.getRequestRange());
      case REQUEST_PUT -> {
        checkPut(operation.getRequestPut());
        writes.puts().add(Messages.bytes(operation.getRequestPut().getKey()));
      }
      case REQUEST_DELETE_RANGE -> {
        DeleteRangeRequest deletion = operation.getRequestDeleteRange();
        requireKey(deletion.getKey());
        writes.deletions().add(Messages.range(deletion.getKey(), deletion.getRangeEnd()));
      }
      case REQUEST_TXN -> writes.addAll(transaction(operation.getRequestTxn(), limit));
      case REQUEST_NOT_SET -> throw EtcdError.KEY_NOT_FOUND.exception();
    }
    return writes;
  }

  private static void checkPut(PutRequest request) throws EtcdException {
    requireKey(request.getKey());
    if (request.getIgnoreValue() && !request.getValue().isEmpty()) {
      throw EtcdError.VALUE_PROVIDED.exception();
    }
    if (request.getIgnoreLease() && request.getLease() != 0) {
      throw EtcdError.LEASE_PROVIDED.exception();
    }
  }

  private static void requireKey(ByteString key) throws EtcdException {
    if (key.isEmpty()) {
      throw EtcdError.EMPTY_KEY.exception();
    }
  }
}
