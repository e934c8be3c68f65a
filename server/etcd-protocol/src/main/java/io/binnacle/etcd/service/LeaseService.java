package io.binnacle.etcd.service;

import com.google.protobuf.Empty;
import io.binnacle.etcd.kv.ClientLeases;
import io.binnacle.etcd.message.EtcdException;
import io.binnacle.etcd.rpc.GrpcCall;
import io.binnacle.etcd.rpc.Service;
import io.binnacle.spi.storage.StorageException;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.LeaseTimeToLiveRequest;

/// The service `Lease`.
public final class LeaseService {
  private LeaseService() {}

  public static Service of(ClientLeases leases) {
    return new Service("etcdserverpb.Lease")
        .simple("LeaseGrant", LeaseGrantRequest.getDefaultInstance(), leases::grant)
        .unary(
            "LeaseRevoke",
            LeaseRevokeRequest.getDefaultInstance(),
            (call, request) -> leases.revoke(call.caller(), request.getID()))
        .bidirectional(
            "LeaseKeepAlive",
            LeaseKeepAliveRequest.getDefaultInstance(),
            call -> keepAlive(leases, call))
        .simple("LeaseTimeToLive", LeaseTimeToLiveRequest.getDefaultInstance(), leases::timeToLive)
        .unary("LeaseLeases", Empty.getDefaultInstance(), (call, _) -> leases.list(call.caller()));
  }

  private static void keepAlive(ClientLeases leases, GrpcCall<LeaseKeepAliveRequest> call)
      throws EtcdException, StorageException {
    for (var request = call.receive(); request.isPresent(); request = call.receive()) {
      call.send(leases.keepAlive(call.caller(), request.get().getID()));
    }
  }
}
