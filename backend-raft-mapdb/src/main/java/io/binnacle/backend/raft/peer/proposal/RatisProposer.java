package io.binnacle.backend.raft.peer.proposal;

import io.binnacle.backend.raft.peer.apply.RatisStateMachine;
import io.binnacle.backend.raft.peer.status.RaftStatus;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.CallId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;

/// Appends entries to the log of Ratis while this member leads. Thread-safe.
public final class RatisProposer {
  private final RaftPeerId self;

  /// The group's division of the Ratis server. It is called directly, since a call through the
  /// server would switch to another thread and wait there.
  private final RaftClientAsynchronousProtocol division;

  private final RaftGroupId group;
  private final RatisStateMachine stateMachine;
  private final RaftStatus status;
  private final ClientId client = ClientId.randomId();

  public RatisProposer(
      RaftServer.Division division,
      RaftGroupId group,
      RatisStateMachine stateMachine,
      RaftStatus status) {
    if (!(division instanceof RaftClientAsynchronousProtocol asyncProtocol)) {
      throw new IllegalStateException(
          "the division of the Ratis server accepts no client requests");
    }
    this.self = division.getId();
    this.division = asyncProtocol;
    this.group = group;
    this.stateMachine = stateMachine;
    this.status = status;
  }

  /// Appends an entry to the log if this member is the leader. Does not try again after a failure.
  CompletableFuture<ProposalResult> propose(byte[] entry) {
    if (!status.isLeader()) {
      return CompletableFuture.completedFuture(ProposalResult.NOT_PROPOSED);
    }
    AtomicBoolean mayBeInLog = new AtomicBoolean();
    long call = CallId.getAndIncrement();
    stateMachine.runBeforeAppend(call, () -> mayBeInLog.set(true));
    RaftClientRequest request =
        RaftClientRequest.newBuilder()
            .setClientId(client)
            .setServerId(self)
            .setGroupId(group)
            .setCallId(call)
            .setMessage(Message.valueOf(UnsafeByteOperations.unsafeWrap(entry)))
            .setType(RaftClientRequest.writeRequestType())
            .build();
    try {
      return division
          .submitClientRequestAsync(request)
          .handle(
              (reply, failure) -> {
                stateMachine.forgetCall(call);
                if (reply != null && reply.isSuccess()) {
                  return ProposalResult.COMMITTED;
                }
                return failedResult(mayBeInLog.get());
              });
    } catch (IOException e) {
      stateMachine.forgetCall(call);
      return CompletableFuture.completedFuture(failedResult(mayBeInLog.get()));
    }
  }

  /// Returns the result of an attempt that failed.
  private static ProposalResult failedResult(boolean mayBeInLog) {
    return mayBeInLog ? ProposalResult.UNKNOWN : ProposalResult.NOT_PROPOSED;
  }
}
