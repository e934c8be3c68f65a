package io.binnacle.backend.raft.peer.proposal;

import io.binnacle.backend.raft.machine.Operation;
import io.binnacle.backend.raft.peer.apply.ProposedEntry;
import io.binnacle.backend.raft.peer.status.RaftStatus;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.CallId;
import org.apache.ratis.server.RaftServer;

/// Appends entries to the log of Ratis while this member leads. Thread-safe.
public final class RatisProposer {
  private final RaftPeerId self;

  /// The group's division of the Ratis server. It is called directly, since a call through the
  /// server would switch to another thread and wait there.
  private final RaftClientAsynchronousProtocol division;

  private final RaftGroupId group;
  private final RaftStatus status;
  private final ClientId client = ClientId.randomId();

  public RatisProposer(RaftServer.Division division, RaftGroupId group, RaftStatus status) {
    if (!(division instanceof RaftClientAsynchronousProtocol asyncProtocol)) {
      throw new IllegalStateException(
          "the division of the Ratis server accepts no client requests");
    }
    this.self = division.getId();
    this.division = asyncProtocol;
    this.group = group;
    this.status = status;
  }

  /// Appends an entry to the log if this member is the leader. Does not try again after a failure.
  CompletableFuture<ProposalResult> propose(List<Operation> operations) {
    if (!status.isLeader()) {
      return CompletableFuture.completedFuture(ProposalResult.NOT_PROPOSED);
    }
    ProposedEntry entry = new ProposedEntry(operations);
    RaftClientRequest request =
        RaftClientRequest.newBuilder()
            .setClientId(client)
            .setServerId(self)
            .setGroupId(group)
            .setCallId(CallId.getAndIncrement())
            .setMessage(entry)
            .setType(RaftClientRequest.writeRequestType())
            .build();
    try {
      return division
          .submitClientRequestAsync(request)
          .handle(
              (reply, failure) -> {
                if (reply != null && reply.isSuccess()) {
                  return ProposalResult.COMMITTED;
                }
                return failedResult(entry.mayBeInLog());
              });
    } catch (IOException e) {
      return CompletableFuture.completedFuture(failedResult(entry.mayBeInLog()));
    }
  }

  /// Returns the result of an attempt that failed.
  private static ProposalResult failedResult(boolean mayBeInLog) {
    return mayBeInLog ? ProposalResult.UNKNOWN : ProposalResult.NOT_PROPOSED;
  }
}
