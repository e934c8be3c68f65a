package io.binnacle.backend.etcd.client;

import com.google.protobuf.ByteString;
import io.binnacle.backend.etcd.client.EtcdMember.State;
import io.binnacle.mvcc.StoreErrors;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageException.Code;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/// Selects the etcd member for each call: round-robin over those in the best state. Thread-safe.
final class MemberBalancer implements AutoCloseable {
  /// How long calls wait while no member serves. An election in etcd takes one to two seconds.
  private static final Duration ELECTION_TIME = Duration.ofSeconds(4);

  private static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(20);

  /// How long startup waits for the other members once one of them serves.
  private static final Duration STARTUP_GRACE = Duration.ofSeconds(2);

  private static final Duration PAUSE = Duration.ofMillis(20);

  private final Connector connector;
  private final MemberCheck check;
  private final List<EtcdMember> members;
  private final AtomicInteger turn = new AtomicInteger();

  /// Until when calls wait for a member; null while one is available.
  private volatile @Nullable Deadline outageGrace;

  private volatile boolean closed;

  /// A member that is connected.
  record Target(EtcdMember member, ManagedChannel channel) {}

  MemberBalancer(List<Endpoint> endpoints, Supplier<SSLContext> tls, ByteString key) {
    this.connector = new Connector(tls);
    this.check = new MemberCheck(key);
    this.members =
        endpoints.stream().map(each -> new EtcdMember(each, connector, check, key)).toList();
  }

  /// Waits until a member serves.
  ///
  /// @throws SpiException if none does in time, or if one is unsuitable
  void start() throws SpiException {
    members.forEach(EtcdMember::start);
    Deadline deadline = Deadline.after(STARTUP_TIMEOUT);
    Deadline latest = Deadline.after(STARTUP_TIMEOUT.plus(MemberCheck.LIMITS_TIMEOUT));
    while (!any(State.SERVING)) {
      requireSuitable();
      if (check.isCheckingLimits() && !latest.passed()) {
        // etcd has responded, so the time that the check takes is no outage.
        deadline = Deadline.after(STARTUP_TIMEOUT);
      }
      if (deadline.passed()) {
        throw new StorageException(Code.NO_LEADER, "cannot use etcd: " + problems());
      }
      pause();
    }
    Deadline grace = Deadline.after(STARTUP_GRACE);
    while (any(State.NOT_PROBED) && !grace.passed()) {
      pause();
    }
    requireSuitable();
  }

  private void requireSuitable() throws SpiException {
    for (EtcdMember member : members) {
      EtcdMember.Health health = member.health();
      if (health.state() == State.UNSUITABLE) {
        throw SpiException.misconfigured(
            "cannot use etcd at " + member.endpoint() + ": " + health.problem());
      }
    }
  }

  /// Returns the next member, and waits for one during an election.
  ///
  /// @param worst the worst acceptable state
  Target next(State worst, Deadline deadline) throws StorageException {
    while (true) {
      requireOpen();
      if (deadline.passed()) {
        throw new StorageException(Code.TIMEOUT, "timed out waiting for etcd");
      }
      for (State state : EnumSet.range(State.SERVING, worst)) {
        List<Target> targets = inState(state);
        if (!targets.isEmpty()) {
          if (state != State.NO_LEADER) {
            outageGrace = null;
          }
          return targets.get(Math.floorMod(turn.getAndIncrement(), targets.size()));
        }
      }
      Deadline grace = outageGrace;
      if (grace == null) {
        outageGrace = Deadline.after(ELECTION_TIME);
      } else if (grace.passed()) {
        throw StorageException.lasting(Code.NO_LEADER, "etcd is unavailable: " + problems());
      }
      pause();
    }
  }

  List<Target> inState(State state) {
    List<Target> targets = new ArrayList<>();
    for (EtcdMember member : members) {
      EtcdMember.Health health = member.health();
      if (health.state() == state) {
        health.channel().ifPresent(channel -> targets.add(new Target(member, channel)));
      }
    }
    // gRPC notices a closed connection before the next probe does. With `true`, it also reconnects.
    targets.removeIf(target -> target.channel().getState(true) != ConnectivityState.READY);
    return targets;
  }

  /// Whether calls should leave a member for another one.
  boolean hasBetterThan(EtcdMember member) {
    return member.health().state() != State.SERVING && any(State.SERVING);
  }

  boolean any(State state) {
    return members.stream().anyMatch(member -> member.health().state() == state);
  }

  /// A member that does not serve may not have learned that the alarm was disarmed.
  boolean hasSpaceAlarm() {
    boolean anyServes = any(State.SERVING);
    return members.stream()
        .filter(member -> !anyServes || member.health().state() == State.SERVING)
        .anyMatch(EtcdMember::hasSpaceAlarm);
  }

  private String problems() {
    return members.stream()
        .map(member -> member.endpoint() + ": " + member.health().problem())
        .collect(Collectors.joining("; "));
  }

  void requireOpen() throws StorageException {
    if (closed) {
      throw new StorageException(Code.CLOSED, "the store is closed");
    }
  }

  static void pause() throws StorageException {
    StoreErrors.pause(PAUSE.toMillis(), Code.TIMEOUT, "interrupted while waiting for etcd");
  }

  @Override
  public void close() {
    closed = true;
    members.forEach(EtcdMember::stop);
    Deadline deadline = Deadline.after(Duration.ofSeconds(2));
    try {
      for (EtcdMember member : members) {
        member.awaitStopped(deadline);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    connector.close();
  }
}
