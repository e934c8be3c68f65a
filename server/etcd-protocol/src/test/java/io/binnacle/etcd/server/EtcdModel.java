package io.binnacle.etcd.server;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.DeleteRangeResponse;
import io.etcd.jetcd.api.Event;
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
import java.util.NavigableMap;
import java.util.TreeMap;

/// etcd's transactions on a sorted map, written down as plainly as they can be. Responses have no
/// headers.
final class EtcdModel {
  private final NavigableMap<ByteString, KeyValue> keys =
      new TreeMap<>(ByteString.unsignedLexicographicalComparator());
  private final List<Event> events = new ArrayList<>();

  List<Event> events() {
    return events;
  }

  /// @param revision the one that changes get
  TxnResponse apply(TxnRequest request, long revision) {
    return run(request, new TreeMap<>(keys), revision);
  }

  private TxnResponse run(
      TxnRequest request, NavigableMap<ByteString, KeyValue> before, long revision) {
    boolean succeeded =
        request.getCompareList().stream().allMatch(compare -> holds(compare, before));
    TxnResponse.Builder response = TxnResponse.newBuilder().setSucceeded(succeeded);
    for (RequestOp operation : succeeded ? request.getSuccessList() : request.getFailureList()) {
      ResponseOp.Builder result = response.addResponsesBuilder();
      if (operation.hasRequestPut()) {
        result.setResponsePut(put(operation.getRequestPut(), revision));
      } else if (operation.hasRequestDeleteRange()) {
        result.setResponseDeleteRange(delete(operation.getRequestDeleteRange(), revision));
      } else if (operation.hasRequestRange()) {
        result.setResponseRange(range(operation.getRequestRange()));
      } else {
        result.setResponseTxn(run(operation.getRequestTxn(), before, revision));
      }
    }
    return response.build();
  }

  private static List<KeyValue> select(
      NavigableMap<ByteString, KeyValue> from, ByteString key, ByteString end) {
    return List.copyOf(
        (end.isEmpty()
                ? from.subMap(key, /* fromInclusive= */ true, key, /* toInclusive= */ true)
                : from.subMap(key, end))
            .values());
  }

  /// Knows only compares of versions.
  private static boolean holds(Compare compare, NavigableMap<ByteString, KeyValue> before) {
    List<KeyValue> compared = select(before, compare.getKey(), compare.getRangeEnd());
    int wanted = List.of(0, 1, -1).get(compare.getResultValue());
    return (compared.isEmpty() ? List.of(KeyValue.getDefaultInstance()) : compared)
        .stream().allMatch(each -> Long.signum(each.getVersion() - compare.getVersion()) == wanted);
  }

  private RangeResponse range(RangeRequest request) {
    List<KeyValue> found = select(keys, request.getKey(), request.getRangeEnd());
    boolean more = request.getLimit() > 0 && found.size() > request.getLimit();
    return RangeResponse.newBuilder()
        .setCount(found.size())
        .setMore(more)
        .addAllKvs(more ? found.subList(0, (int) request.getLimit()) : found)
        .build();
  }

  private PutResponse put(PutRequest request, long revision) {
    KeyValue previous = keys.get(request.getKey());
    KeyValue stored =
        KeyValue.newBuilder()
            .setKey(request.getKey())
            .setValue(request.getValue())
            .setLease(request.getLease())
            .setCreateRevision(previous == null ? revision : previous.getCreateRevision())
            .setModRevision(revision)
            .setVersion(previous == null ? 1 : previous.getVersion() + 1)
            .build();
    keys.put(request.getKey(), stored);
    Event.Builder event = Event.newBuilder().setKv(stored);
    PutResponse.Builder response = PutResponse.newBuilder();
    if (previous != null) {
      event.setPrevKv(previous);
      if (request.getPrevKv()) {
        response.setPrevKv(previous);
      }
    }
    events.add(event.build());
    return response.build();
  }

  private DeleteRangeResponse delete(DeleteRangeRequest request, long revision) {
    List<KeyValue> deleted = select(keys, request.getKey(), request.getRangeEnd());
    for (KeyValue each : deleted) {
      keys.remove(each.getKey());
      events.add(
          Event.newBuilder()
              .setType(Event.EventType.DELETE)
              .setKv(KeyValue.newBuilder().setKey(each.getKey()).setModRevision(revision))
              .setPrevKv(each)
              .build());
    }
    return DeleteRangeResponse.newBuilder()
        .setDeleted(deleted.size())
        .addAllPrevKvs(request.getPrevKv() ? deleted : List.of())
        .build();
  }
}
