package io.binnacle.backend.raft.peer.ratis;

import io.binnacle.backend.raft.peer.call.StallTimeout;
import io.binnacle.backend.raft.peer.status.RaftStatus;
import io.binnacle.backend.raft.peer.transfer.SnapshotTransferState;
import io.binnacle.mvcc.StoreErrors;
import io.binnacle.spi.storage.StorageException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.protocol.exceptions.LeaderNotReadyException;
import org.apache.ratis.protocol.exceptions.NotLeaderException;
import org.apache.ratis.protocol.exceptions.ReconfigurationInProgressException;
import org.apache.ratis.protocol.exceptions.ReconfigurationTimeoutException;
import org.apache.ratis.rpc.CallId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Changes the configuration of the Raft group while this member leads, and waits until the change
/// is committed. Used for one change at a time; [#cancelStaging] may be called by any thread.
///
/// Ratis *stages* a new member: it sends it the log, and changes the configuration only when the
/// member has caught up. Meanwhile, it accepts no other change.
public final class RaftReconfiguration {
  private static final Logger LOG = LoggerFactory.getLogger(RaftReconfiguration.class);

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

  /// The member that is being staged; empty once that is canceled.
  private final AtomicReference<Optional<String>> staged = new AtomicReference<>(Optional.empty());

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

  public void addLearner(String id) throws StorageException, IOException {
    renewConfiguration();
    stage(id, status.voters(), with(status.learners(), id));
  }

  /// Makes a voter of a new member or of a learner, once it has the log.
  ///
  /// A learner is removed first. In one step, Ratis would not wait for it to catch up, and could
  /// not start a leader while the joint configuration has the member in both roles.
  public void addVoter(String id) throws StorageException, IOException {
    if (status.learners().contains(id)) {
      remove(id);
    } else {
      renewConfiguration();
    }
    stage(id, with(status.voters(), id), status.learners());
  }

  /// Writes the configuration to the end of the log again.
  ///
  /// For Ratis, a member has caught up when it has the last configuration entry and lags by less
  /// than 1,000 entries, which may be the whole log. A smaller limit might never be met under load.
  /// With this entry, the member needs everything that was written before it was staged.
  ///
  /// Ratis skips a configuration that is unchanged, so this one has another priority. That has no
  /// effect on elections, since all members have the same.
  private void renewConfiguration() throws StorageException, IOException {
    configure(status.self(), status.voters(), status.learners(), priority() + 1);
  }

  private int priority() {
    return division.getRaftConf().getCurrentPeers().stream()
        .mapToInt(RaftPeer::getPriority)
        .max()
        .orElse(0);
  }

  /// Changes to a configuration with the new member `id`. After a failure, Ratis does not go on
  /// staging.
  private void stage(String id, List<String> voters, List<String> learners)
      throws StorageException, IOException {
    staged.set(Optional.of(id));
    try {
      configure(id, voters, learners, priority());
    } catch (StorageException | IOException e) {
      if (staged.get().isEmpty() && !status.isConfigured(id)) {
        throw new StorageException(
            StorageException.Code.MEMBER,
            "the member " + id + " is being removed from the cluster",
            e);
      }
      if (!replicatesToConfiguration()) {
        stepDown(id);
      }
      throw e;
    } finally {
      staged.set(Optional.empty());
    }
  }

  /// Returns false if this member leads, and sends the log to more or fewer members than are
  /// configured. There are more while Ratis is staging. There are fewer when it has given up: it
  /// then also drops the learners that were added in this term, and the log appenders that it
  /// restarted.
  private boolean replicatesToConfiguration() {
    long[] followers = division.getInfo().getFollowerNextIndices();
    return followers == null || followers.length == status.others().size();
  }

  /// Ends the staging of a member, at the cost of an election. Does nothing if it is not being
  /// staged.
  public void cancelStaging(String id) throws StorageException, IOException {
    Optional<String> current = staged.get();
    if (current.equals(Optional.of(id))
        && !status.isConfigured(id)
        && staged.compareAndSet(current, Optional.empty())) {
      stepDown(id);
    }
  }

  /// Only a new term makes Ratis end a staging early, or create the log appenders again.
  private void stepDown(String id) throws StorageException, IOException {
    LOG.atWarn()
        .addKeyValue("member", id)
        .log("stepping down as the leader to end an unfinished join or promotion");
    requestTransfer(null);
  }

  public void remove(String id) throws StorageException, IOException {
    configure(id, without(status.voters(), id), without(status.learners(), id), priority());
  }

  public void transferLeadership(String id) throws StorageException, IOException {
    requestTransfer(RaftPeerId.valueOf(id));
  }

  /// @param successor null to leave the choice to an election
  private void requestTransfer(@Nullable RaftPeerId successor)
      throws StorageException, IOException {
    carryOut(
        status.self(),
        () ->
            server.transferLeadershipAsync(
                new TransferLeadershipRequest(
                    client,
                    server.getId(),
                    division.getGroup().getGroupId(),
                    CallId.getAndIncrement(),
                    successor,
                    TRANSFER_MILLIS)));
  }

  /// @param id the member that is added, promoted or removed
  private void configure(String id, List<String> voters, List<String> learners, int priority)
      throws StorageException, IOException {
    SetConfigurationRequest.Arguments configuration =
        SetConfigurationRequest.Arguments.newBuilder()
            .setServersInNewConf(peers(voters, priority))
            .setListenersInNewConf(peers(learners, priority))
            .setServersInCurrentConf(peers(status.voters(), priority))
            .setListenersInCurrentConf(peers(status.learners(), priority))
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
        RaftClientReply reply = await(request.send(), id);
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
      if (failure instanceof ReconfigurationTimeoutException) {
        throw notAdded(id, failure);
      }
      if (!(failure instanceof ReconfigurationInProgressException) || attempt == ATTEMPTS) {
        throw new IOException(
            failure == null ? "Ratis gave no reason" : failure.getMessage(), failure);
      }
      StoreErrors.pause(
          RETRY_MILLIS,
          StorageException.Code.INDETERMINATE,
          "the wait for the change was interrupted");
    }
  }

  /// Ratis checks its staging timeout only while the leader has nothing else to do, so under load
  /// it would wait forever for a new member that has stopped.
  private RaftClientReply await(CompletableFuture<RaftClientReply> reply, String id)
      throws StorageException, InterruptedException, ExecutionException, TimeoutException {
    StallTimeout stall = new StallTimeout(STALL_TIMEOUT, () -> transfers.progressCount(id));
    long limit =
        RaftServerConfigKeys.stagingTimeout(server.getProperties()).toLong(TimeUnit.SECONDS);
    while (true) {
      try {
        return reply.get(1, TimeUnit.SECONDS);
      } catch (TimeoutException e) {
        if (!status.isConfigured(id) && status.silence(id).toSeconds() > limit) {
          throw notAdded(id, e);
        }
        if (stall.hasExpired()) {
          throw e;
        }
      }
    }
  }

  private static StorageException notAdded(String id, Throwable cause) {
    return new StorageException(
        StorageException.Code.TIMEOUT,
        "the member "
            + id
            + " was not added, because it or a learner stopped responding; try again",
        cause);
  }

  private static StorageException indeterminate(String message) {
    return new StorageException(StorageException.Code.INDETERMINATE, message);
  }

  private static List<String> with(List<String> ids, String id) {
    return Stream.concat(ids.stream(), Stream.of(id)).toList();
  }

  private static List<String> without(List<String> ids, String id) {
    return ids.stream().filter(other -> !other.equals(id)).toList();
  }

  /// Converts ids to Ratis' peers. These need no addresses, since `RatisTransport` finds the
  /// members.
  private static List<RaftPeer> peers(List<String> ids, int priority) {
    return ids.stream()
        .map(id -> RaftPeer.newBuilder().setId(id).setPriority(priority).build())
        .toList();
  }
}
