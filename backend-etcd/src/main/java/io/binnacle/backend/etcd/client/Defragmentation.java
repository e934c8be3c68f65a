package io.binnacle.backend.etcd.client;

import io.binnacle.backend.etcd.client.MemberBalancer.Target;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageException.Code;
import io.etcd.jetcd.api.DefragmentRequest;
import io.etcd.jetcd.api.MoveLeaderRequest;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.grpc.Metadata;
import io.grpc.StatusException;
import java.util.ArrayList;
import java.util.List;

/// Defragments members one after another, because each blocks meanwhile. A leader that blocks also
/// renews no lease of the cluster, so it comes last and hands over its leadership first.
record Defragmentation(List<Target> members, Deadline deadline) {

  void run() throws StorageException {
    List<Target> leaders = new ArrayList<>();
    List<Long> successors = new ArrayList<>();
    for (Target member : members) {
      StatusResponse status = call(member, Rpc.STATUS, StatusRequest.getDefaultInstance());
      if (isLeader(status)) {
        leaders.add(member);
      } else {
        defragment(member);
        successors.add(status.getHeader().getMemberId());
      }
    }
    for (Target member : leaders) {
      if (!successors.isEmpty()
          && isLeader(call(member, Rpc.STATUS, StatusRequest.getDefaultInstance()))) {
        MoveLeaderRequest move =
            MoveLeaderRequest.newBuilder().setTargetID(successors.getFirst()).build();
        call(member, Rpc.MOVE_LEADER, move);
      }
      defragment(member);
    }
  }

  private static boolean isLeader(StatusResponse status) {
    return status.getLeader() == status.getHeader().getMemberId();
  }

  /// Returns when the member has also applied the writes that it missed meanwhile.
  private void defragment(Target member) throws StorageException {
    call(member, Rpc.DEFRAGMENT, DefragmentRequest.getDefaultInstance());
    call(member, Rpc.RANGE, member.member().probeRequest());
  }

  private <Q, R> R call(Target member, Rpc<Q, R> rpc, Q request) throws StorageException {
    try {
      return UnaryCall.start(member.channel(), rpc, request, new Metadata(), deadline).await();
    } catch (StatusException e) {
      EtcdClient.throwIfRejected(e.getStatus());
      throw new StorageException(
          Code.TIMEOUT, "cannot defragment " + EtcdClient.describe(member, e), e);
    }
  }
}
