package io.binnacle.backend.raft.peer.membership;

import io.binnacle.backend.raft.peer.call.StallTimeout;
import io.binnacle.backend.raft.peer.status.RaftStatus;
import io.binnacle.backend.raft.peer.transfer.SnapshotTransferState;
import io.binnacle.spi.storage.StorageException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.protocol.exceptions.LeaderNotReadyException;
import org.apache.ratis.protocol.exceptions.NotLeaderException;
import org.apache.ratis.protocol.exceptions.ReconfigurationInProgressException;
import org.apache.ratis.rpc.CallId;
import org.apache.ratis.server.RaftServer;

/// Changes the configuration of the Raft group while this member leads, and waits until the change
/// is committed. Used for one change at a time.
public final class RaftReconfiguration {
  /// The maximum time without progress. While a new member receives a large snapshot, it makes
  /// progress.
  private static final Duration STALL_TIMEOUT = Duration.ofMinutes(10);

  private static final long TRANSFER_MILLIS = 3000;
  private static final long RETRY_MILLIS = 100;
  private static final int ATTEMPTS = 100;

  private final RaftServer server;
  private final RaftServer.Division division;
  private final RaftStatus status;
  private final SnapshotTransferState transfers;
  private final ClientId client = ClientId.randomId();

  /// @param transfers tells whether a new member makes progress
  public RaftReconfiguration(
      RaftServer server,
      RaftServer.Division division,
      RaftStatus status,
      SnapshotTransferState transfers) {
    this.transfers = transfers;
    this.server = server;
    this.division = division;
    this.status = status;
  }

  void addLearner(String id) throws StorageException, IOException {
    List<String> learners = new ArrayList<>(status.learners());
    learners.add(id);
    configure(id, status.voters(), learners);
  }

  /// Adds a voter. Ratis first sends it the log, and changes the configuration when it has caught
  /// up.
  void addVoter(String id) throws StorageException, IOException {
    List<String> voters = new ArrayList<>(status.voters());
    voters.add(id);
    configure(id, voters, status.learners());
  }

  /// Makes a learner a voter, in two steps: removes it, then adds it as a voter. In one step, the
  /// leader would keep the learner's log appender, and Ratis would treat the learner as a member
  /// that never caught up.
  void promote(String id) throws StorageException, IOException {
    configure(id, status.voters(), without(status.learners(), id));
    addVoter(id);
  }

  void remove(String id) throws StorageException, IOException {
    configure(id, without(status.voters(), id), without(status.learners(), id));
  }

  void transferLeadership(String id) throws StorageException, IOException {
    carryOut(
        id,
        () ->
            server.transferLeadershipAsync(
                new TransferLeadershipRequest(
                    client,
                    server.getId(),
                    division.getGroup().getGroupId(),
                    CallId.getAndIncrement(),
                    RaftPeerId.valueOf(id),
                    TRANSFER_MILLIS)));
  }

  /// @param id the member that is added, promoted or removed
  private void configure(String id, List<String> voters, List<String> learners)
      throws StorageException, IOException {
    SetConfigurationRequest.Arguments configuration =
        SetConfigurationRequest.Arguments.newBuilder()
            .setServersInNewConf(peers(voters))
            .setListenersInNewConf(peers(learners))
            .setServersInCurrentConf(peers(status.voters()))
            .setListenersInCurrentConf(peers(status.learners()))
            .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
            .build();
    carryOut(
        id,
        () ->
            server.setConfigurationAsync(
                new SetConfigurationRequest(
                    client,
                    server.getId(),
                    division.getGroup().getGroupId(),
                    CallId.getAndIncrement(),
                    configuration)));
  }

  private interface Request {
    CompletableFuture<RaftClientReply> send() throws IOException;
  }

  /// Sends a request that concerns the member `id`, and waits until it is carried out. Tries again
  /// while another reconfiguration is in progress.
  private void carryOut(String id, Request request) throws StorageException, IOException {
    for (int attempt = 1; ; attempt++) {
      Throwable failure;
      try {
        RaftClientReply reply = await(id, request.send());
        if (reply.isSuccess()) {
          return;
        }
        failure = reply.getException();
      } catch (ReconfigurationInProgressException e) {
        failure = e;
      } catch (ExecutionException e) {
        failure = e.getCause();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw indeterminate("the wait for the change was interrupted");
      } catch (TimeoutException e) {
        throw indeterminate(
            "the change has made no progress for " + STALL_TIMEOUT.toMinutes() + " minutes");
      }
      if (failure instanceof NotLeaderException || failure instanceof LeaderNotReadyException) {
        throw new StorageException(StorageException.Code.NO_LEADER, "leadership was lost");
      }
      if (!(failure instanceof ReconfigurationInProgressException) || attempt == ATTEMPTS) {
        throw new IOException(
            failure == null ? "Ratis gave no reason" : failure.getMessage(), failure);
      }
      pause();
    }
  }

  private RaftClientReply await(String id, CompletableFuture<RaftClientReply> reply)
      throws InterruptedException, ExecutionException, TimeoutException {
    StallTimeout stallTimeout = new StallTimeout(STALL_TIMEOUT, () -> transfers.progressCount(id));
    while (true) {
      try {
        return reply.get(1, TimeUnit.SECONDS);
      } catch (TimeoutException e) {
        if (stallTimeout.hasExpired()) {
          throw e;
        }
      }
    }
  }

  private static void pause() throws StorageException {
    try {
      TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw indeterminate("the wait for the change was interrupted");
    }
  }

  private static StorageException indeterminate(String message) {
    return new StorageException(StorageException.Code.INDETERMINATE, message);
  }

  private static List<String> without(List<String> ids, String id) {
    return ids.stream().filter(other -> !other.equals(id)).toList();
  }

  /// Converts ids to Ratis' peers. These need no addresses, since `RatisTransport` finds the
  /// members.
  private static List<RaftPeer> peers(List<String> ids) {
    return ids.stream().map(id -> RaftPeer.newBuilder().setId(id).build()).toList();
  }
}
