package io.binnacle.etcd.service;

import io.binnacle.etcd.kv.ClientLeases;
import io.binnacle.etcd.kv.KeyValues;
import io.binnacle.etcd.message.EtcdError;
import io.binnacle.etcd.message.EtcdException;
import io.binnacle.etcd.rpc.GrpcCall;
import io.binnacle.etcd.rpc.Service;
import io.binnacle.etcd.watch.ChangeDispatcher;
import io.binnacle.etcd.watch.ChangeSignal;
import io.binnacle.spi.storage.StorageException;
import io.etcd.jetcd.api.CampaignRequest;
import io.etcd.jetcd.api.CampaignResponse;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.LeaderKey;
import io.etcd.jetcd.api.LeaderRequest;
import io.etcd.jetcd.api.LeaderResponse;
import io.etcd.jetcd.api.ProclaimRequest;
import io.etcd.jetcd.api.ProclaimResponse;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.ResignRequest;
import io.etcd.jetcd.api.ResignResponse;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import java.util.Optional;

/// The service `Election`. The leader is the first in a [WaitQueue].
public final class ElectionService {
  private final KeyValues keys;
  private final ClientLeases leases;
  private final ChangeDispatcher changes;

  public ElectionService(KeyValues keys, ClientLeases leases, ChangeDispatcher changes) {
    this.keys = keys;
    this.leases = leases;
    this.changes = changes;
  }

  public Service service() {
    return new Service("v3electionpb.Election")
        .unary("Campaign", CampaignRequest.getDefaultInstance(), this::campaign)
        .unary("Proclaim", ProclaimRequest.getDefaultInstance(), this::proclaim)
        .unary("Leader", LeaderRequest.getDefaultInstance(), this::leader)
        .serverStream("Observe", LeaderRequest.getDefaultInstance(), this::observe)
        .unary("Resign", ResignRequest.getDefaultInstance(), this::resign);
  }

  private CampaignResponse campaign(GrpcCall<?> call, CampaignRequest request)
      throws EtcdException, StorageException {
    long lease = WaitQueue.leaseOrNew(leases, call, request.getLease());
    WaitQueue.Place place =
        new WaitQueue(keys, changes, call, request.getName()).awaitTurn(lease, request.getValue());
    return CampaignResponse.newBuilder()
        .setHeader(place.header())
        .setLeader(
            LeaderKey.newBuilder()
                .setName(request.getName())
                .setKey(place.key())
                .setRev(place.createRevision())
                .setLease(lease))
        .build();
  }

  private ProclaimResponse proclaim(GrpcCall<?> call, ProclaimRequest request)
      throws EtcdException, StorageException {
    requireLeaderKey(request.hasLeader());
    LeaderKey leader = request.getLeader();
    PutRequest.Builder put =
        PutRequest.newBuilder()
            .setKey(leader.getKey())
            .setValue(request.getValue())
            .setLease(leader.getLease());
    TxnResponse response =
        keys.transaction(
            call.caller(),
            WaitQueue.ifCreatedAt(leader.getKey(), leader.getRev())
                .addSuccess(RequestOp.newBuilder().setRequestPut(put))
                .build());
    if (!response.getSucceeded()) {
      throw EtcdException.unknown("election: not leader");
    }
    return ProclaimResponse.newBuilder().setHeader(response.getHeader()).build();
  }

  private ResignResponse resign(GrpcCall<?> call, ResignRequest request)
      throws EtcdException, StorageException {
    requireLeaderKey(request.hasLeader());
    TxnRequest deletion =
        WaitQueue.deletion(request.getLeader().getKey(), request.getLeader().getRev());
    return ResignResponse.newBuilder()
        .setHeader(keys.transaction(call.caller(), deletion).getHeader())
        .build();
  }

  private static void requireLeaderKey(boolean isGiven) throws EtcdException {
    if (!isGiven) {
      throw EtcdException.unknown("\"leader\" field must be provided");
    }
  }

  private LeaderResponse leader(GrpcCall<?> call, LeaderRequest request)
      throws EtcdException, StorageException {
    return leaderIn(new WaitQueue(keys, changes, call, request.getName()).first(0))
        .orElseThrow(() -> EtcdException.unknown("election: no leader"));
  }

  private static Optional<LeaderResponse> leaderIn(RangeResponse first) {
    return first.getKvsList().stream()
        .findFirst()
        .map(
            leader ->
                LeaderResponse.newBuilder().setHeader(first.getHeader()).setKv(leader).build());
  }

  /// Sends the leader, then each new one and each of their proclamations.
  private void observe(GrpcCall<?> call, LeaderRequest request)
      throws EtcdException, StorageException {
    WaitQueue queue = new WaitQueue(keys, changes, call, request.getName());
    try (ChangeSignal signal = new ChangeSignal(changes, queue.range())) {
      call.onEnd(signal::wake);
      long seen = 0;
      KeyValue sent = KeyValue.getDefaultInstance();
      for (long changed = ChangeSignal.ANY_REVISION;
          ;
          changed = signal.await(WaitQueue.RECHECK_INTERVAL)) {
        call.requireOpen();
        if (changed != ChangeSignal.ANY_REVISION && changed <= seen) {
          continue;
        }
        RangeResponse first = firstAt(queue, changed);
        seen = first.getHeader().getRevision();
        Optional<LeaderResponse> leader = leaderIn(first);
        if (leader.isPresent() && !leader.get().getKv().equals(sent)) {
          call.send(leader.get());
          sent = leader.get().getKv();
        }
      }
    }
  }

  /// Reads at a revision, or at the newest if that is gone. The header tells at which.
  private static RangeResponse firstAt(WaitQueue queue, long revision)
      throws EtcdException, StorageException {
    if (revision != ChangeSignal.ANY_REVISION) {
      try {
        RangeResponse first = queue.first(revision);
        return first.toBuilder()
            .setHeader(first.getHeader().toBuilder().setRevision(revision))
            .build();
      } catch (EtcdException e) {
        if (!EtcdError.COMPACTED.matches(e)) {
          throw e;
        }
      }
    }
    return queue.first(0);
  }
}
