package io.binnacle.etcd.service;

import io.binnacle.etcd.kv.KeyValues;
import io.binnacle.etcd.message.NewerFields;
import io.binnacle.etcd.rpc.Service;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.TxnRequest;

/// The service `KV`.
public final class KvService {
  private KvService() {}

  public static Service of(KeyValues keys) {
    return new Service("etcdserverpb.KV")
        .simple("Range", RangeRequest.getDefaultInstance(), keys::range)
        .serverStream(
            "RangeStream",
            RangeRequest.getDefaultInstance(),
            (call, request) ->
                keys.streamRange(
                    call.caller(),
                    request,
                    chunk -> call.send(NewerFields.rangeStreamResponse(chunk))))
        .simple("Put", PutRequest.getDefaultInstance(), keys::put)
        .simple("DeleteRange", DeleteRangeRequest.getDefaultInstance(), keys::delete)
        .simple("Txn", TxnRequest.getDefaultInstance(), keys::transaction)
        .unary(
            "Compact",
            CompactionRequest.getDefaultInstance(),
            (call, request) -> keys.compact(call.caller(), request.getRevision()));
  }
}
