package io.binnacle.backend.raft.peer.repair;

import io.binnacle.backend.raft.channel.Handshake;
import io.binnacle.backend.raft.channel.LocalProcess;
import io.binnacle.backend.raft.channel.PeerConnections;
import io.binnacle.backend.raft.channel.PeerDirectory;
import io.binnacle.backend.raft.channel.PeerTraffic;
import io.binnacle.backend.raft.channel.PeerTransport;
import io.binnacle.backend.raft.channel.Refusal;
import io.binnacle.backend.raft.channel.RefusedByMemberException;
import io.binnacle.backend.raft.machine.MemberRegistry;
import io.binnacle.backend.raft.peer.call.CallKind;
import io.binnacle.backend.raft.peer.health.MemberReport;
import io.binnacle.backend.raft.peer.membership.Founders;
import io.binnacle.backend.raft.peer.membership.MemberAddressFile;
import io.binnacle.backend.raft.peer.membership.MemberIdentity;
import io.binnacle.backend.raft.peer.membership.MemberLookup;
import io.binnacle.backend.raft.peer.membership.PendingRejoin;
import io.binnacle.spi.PeerNetwork;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.StorageProblem;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/// Finds out whether the cluster works without this member, which does not run. The probe connects
/// as this member, so the others reject it if it was removed or is a duplicate. It also tells them
/// why this member is out.
public final class QuorumProbe {
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(200);

  private final PeerNetwork network;
  private final PeerTransport transport;
  private final Duration timeout;
  private final Function<Refusal, IOException> whenRejected;
  private final Consumer<StorageProblem> whenWaiting;

  /// @param whenRejected records such a refusal, and returns the exception for it
  /// @param whenWaiting called with the problem when a probe begins
  public QuorumProbe(
      PeerNetwork network,
      PeerTransport transport,
      Duration timeout,
      Function<Refusal, IOException> whenRejected,
      Consumer<StorageProblem> whenWaiting) {
    this.network = network;
    this.transport = transport;
    this.timeout = timeout;
    this.whenRejected = whenRejected;
    this.whenWaiting = whenWaiting;
  }

  PeerNetwork network() {
    return network;
  }

  /// A leader that has proved its majority.
  ///
  /// @param neededBytes the disk space that a new member needs; empty if the leader does not say
  record Quorum(OptionalLong neededBytes) {}

  /// @param availableBytes the disk space that a new member would have
  /// @param isEnough whether to stop waiting
  /// @return the last quorum; empty if there was none within the timeout
  Optional<Quorum> awaitQuorum(
      Path directory,
      MemberIdentity identity,
      StorageProblem problem,
      long availableBytes,
      Predicate<Quorum> isEnough)
      throws IOException, SpiException, InterruptedException {
    whenWaiting.accept(problem);
    byte[] report = MemberReport.of(network.name(), problem).encode();
    network.setMemberId(identity.member());
    MemberAddressFile known = new MemberAddressFile(directory);
    List<String> addresses = PendingRejoin.of(identity.member(), known, network).addresses();
    // The length of the log is checked only to keep an outdated copy from voting.
    LocalProcess self =
        new LocalProcess(
            identity.member(),
            network.advertisedAddress(),
            /* isMoving= */ false,
            () -> Long.MAX_VALUE);
    Handshake handshake = new Handshake(network, identity.cluster(), self);
    PeerDirectory peers =
        new PeerDirectory(
            handshake, new MemberLookup(() -> MemberRegistry.EMPTY, known, Founders.NONE), Map::of);
    PeerConnections connections = transport.connect(handshake, peers, new PeerTraffic(), _ -> {});
    Optional<Quorum> quorum = Optional.empty();
    try {
      for (Deadline deadline = Deadline.after(timeout);
          !deadline.passed();
          Thread.sleep(RETRY_INTERVAL)) {
        for (String address : addresses) {
          Future<byte[]> answer = CallKind.REPORT.request(connections, address, report);
          // Only a refusal of the connection matters, which is known by now.
          if (answer.isDone()) {
            await(answer);
          }
        }
        for (String address : addresses) {
          // Only a leader that a majority confirms has a read index.
          if (await(CallKind.READ_INDEX.request(connections, address)).isPresent()) {
            quorum = Optional.of(new Quorum(spaceToJoin(connections, address, availableBytes)));
            if (isEnough.test(quorum.get())) {
              return quorum;
            }
          }
        }
      }
      return quorum;
    } finally {
      connections.close();
    }
  }

  private OptionalLong spaceToJoin(PeerConnections connections, String address, long available)
      throws IOException, InterruptedException {
    byte[] body = ByteBuffer.allocate(Long.BYTES).putLong(available).array();
    return await(CallKind.SPACE_TO_JOIN.request(connections, address, body)).stream()
        .mapToLong(answer -> ByteBuffer.wrap(answer).getLong())
        .findFirst();
  }

  /// Returns empty if the call has failed.
  private Optional<byte[]> await(Future<byte[]> answer) throws IOException, InterruptedException {
    try {
      return Optional.of(answer.get(timeout.toMillis(), TimeUnit.MILLISECONDS));
    } catch (ExecutionException | TimeoutException e) {
      if (e.getCause() instanceof RefusedByMemberException refused && refused.refusal().isFinal()) {
        throw whenRejected.apply(refused.refusal());
      }
      return Optional.empty();
    }
  }
}
