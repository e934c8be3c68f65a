package io.binnacle.etcd.server;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import io.binnacle.etcd.message.EtcdError;
import io.binnacle.etcd.message.Messages;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.value.Bytes;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/// Short ways to write requests and to read responses.
final class Requests {
  private Requests() {}

  static ByteString bytes(String text) {
    return ByteString.copyFromUtf8(text);
  }

  /// Returns the `range_end` of a prefix.
  static ByteString end(String prefix) {
    return KeyRange.prefix(Bytes.utf8(prefix)).end().map(Messages::byteString).orElse(bytes("\0"));
  }

  private static ByteString start(String prefix) {
    return bytes(prefix.isEmpty() ? "\0" : prefix);
  }

  static PutRequest.Builder put(String key, String value) {
    return PutRequest.newBuilder().setKey(bytes(key)).setValue(bytes(value));
  }

  static RangeRequest.Builder get(String key) {
    return RangeRequest.newBuilder().setKey(bytes(key));
  }

  static RangeRequest.Builder prefix(String prefix) {
    return RangeRequest.newBuilder().setKey(start(prefix)).setRangeEnd(end(prefix));
  }

  static DeleteRangeRequest.Builder deletePrefix(String prefix) {
    return DeleteRangeRequest.newBuilder().setKey(start(prefix)).setRangeEnd(end(prefix));
  }

  static WatchCreateRequest.Builder watchPrefix(String prefix) {
    return WatchCreateRequest.newBuilder().setKey(start(prefix)).setRangeEnd(end(prefix));
  }

  static RequestOp.Builder operation(Message.Builder request) {
    RequestOp.Builder operation = RequestOp.newBuilder();
    return switch (request) {
      case PutRequest.Builder put -> operation.setRequestPut(put);
      case RangeRequest.Builder range -> operation.setRequestRange(range);
      case DeleteRangeRequest.Builder deletion -> operation.setRequestDeleteRange(deletion);
      default -> operation.setRequestTxn((TxnRequest.Builder) request);
    };
  }

  /// Returns a transaction without compares.
  static TxnRequest.Builder all(Message.Builder... requests) {
    TxnRequest.Builder transaction = TxnRequest.newBuilder();
    Stream.of(requests).forEach(request -> transaction.addSuccess(operation(request)));
    return transaction;
  }

  /// Returns a transaction that puts 100 keys with a prefix.
  static TxnRequest.Builder hundredPuts(String prefix) {
    return all(
        IntStream.range(0, 100)
            .mapToObj(i -> put(prefix + i, "v"))
            .toArray(Message.Builder[]::new));
  }

  /// Returns a field that jetcd's classes lack.
  static UnknownFieldSet field(int number, int value) {
    return UnknownFieldSet.newBuilder().mergeVarintField(number, value).build();
  }

  static String text(KeyValue keyValue) {
    return keyValue.getKey().toStringUtf8() + "=" + keyValue.getValue().toStringUtf8();
  }

  /// Returns `KEY=VALUE` for each put, and `-KEY` for each deletion.
  static List<String> events(WatchResponse response) {
    return response.getEventsList().stream()
        .map(
            event ->
                event.getType() == Event.EventType.PUT
                    ? text(event.getKv())
                    : "-" + event.getKv().getKey().toStringUtf8())
        .toList();
  }

  static void assertRefused(EtcdError error, ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOf(StatusRuntimeException.class)
        .hasMessage(error.status().getCode() + ": " + error.text());
  }
}
