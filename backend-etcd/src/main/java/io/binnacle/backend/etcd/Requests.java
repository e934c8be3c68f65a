package io.binnacle.backend.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.value.Bytes;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RequestOp;

/// Builds the parts of etcd's requests.
final class Requests {
  private Requests() {}

  static ByteString wrap(Bytes bytes) {
    return UnsafeByteOperations.unsafeWrap(bytes.unsafeArray());
  }

  /// Returns the first key after those that start with `prefix`.
  static ByteString endOf(ByteString prefix) {
    return wrap(KeyRange.prefix(Bytes.wrap(prefix.toByteArray())).end().orElseThrow());
  }

  static RangeRequest.Builder withPrefix(ByteString prefix) {
    return RangeRequest.newBuilder().setKey(prefix).setRangeEnd(endOf(prefix));
  }

  /// @param revision 0 if the key must be absent
  static Compare modRevisionIs(ByteString key, long revision) {
    return Compare.newBuilder()
        .setKey(key)
        .setTarget(Compare.CompareTarget.MOD)
        .setResult(Compare.CompareResult.EQUAL)
        .setModRevision(revision)
        .build();
  }

  /// Holds if no existing key with the prefix was written after the revision.
  static Compare unchangedSince(ByteString prefix, long revision) {
    return modRevisionIs(prefix, revision + 1).toBuilder()
        .setRangeEnd(endOf(prefix))
        .setResult(Compare.CompareResult.LESS)
        .build();
  }

  static RequestOp get(ByteString key) {
    return get(RangeRequest.newBuilder().setKey(key));
  }

  static RequestOp get(RangeRequest.Builder range) {
    return RequestOp.newBuilder().setRequestRange(range).build();
  }

  static RequestOp put(ByteString key, ByteString value) {
    return put(PutRequest.newBuilder().setKey(key).setValue(value));
  }

  static RequestOp put(PutRequest.Builder put) {
    return RequestOp.newBuilder().setRequestPut(put).build();
  }

  static RequestOp delete(ByteString key) {
    return delete(DeleteRangeRequest.newBuilder().setKey(key));
  }

  static RequestOp deletePrefix(ByteString prefix) {
    return delete(DeleteRangeRequest.newBuilder().setKey(prefix).setRangeEnd(endOf(prefix)));
  }

  static RequestOp delete(DeleteRangeRequest.Builder delete) {
    return RequestOp.newBuilder().setRequestDeleteRange(delete).build();
  }
}
