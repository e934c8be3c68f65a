package io.binnacle.backend.etcd.client;

import com.google.protobuf.ByteString;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.StorageException;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The connection to one etcd member, and a thread that probes its health. Thread-safe.
final class EtcdMember {
  private static final Logger LOG = LoggerFactory.getLogger(EtcdMember.class);
  private static final Duration PROBE_INTERVAL = Duration.ofMillis(500);
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);

  /// The result of the last probe, from the best to the worst.
  enum State {
    /// It completes linearizable reads.
    SERVING,
    /// It is connected, but responds late or not at all.
    SLOW,
    /// It can serve only serializable reads.
    NO_LEADER,
    DOWN,
    /// It has failed the [MemberCheck].
    UNSUITABLE,
    NOT_PROBED
  }

  /// @param channel a checked connection; empty if the state is worse than `NO_LEADER`
  /// @param problem empty if the member is serving
  record Health(State state, Optional<ManagedChannel> channel, String problem) {}

  private final Endpoint endpoint;
  private final Connector connector;
  private final MemberCheck check;
  private final RangeRequest probe;
  private final Thread prober;
  private volatile Health health =
      new Health(State.NOT_PROBED, Optional.empty(), "no response in time");
  private volatile boolean hasSpaceAlarm;

  /// Confined to the prober, like `attempts`.
  private @Nullable ManagedChannel channel;

  private int attempts;

  /// @param key a key that the client may read
  EtcdMember(Endpoint endpoint, Connector connector, MemberCheck check, ByteString key) {
    this.endpoint = endpoint;
    this.connector = connector;
    this.check = check;
    this.probe = RangeRequest.newBuilder().setKey(key).setCountOnly(true).build();
    this.prober = Thread.ofVirtual().name("etcd-probe " + endpoint).unstarted(this::run);
  }

  void start() {
    prober.start();
  }

  Endpoint endpoint() {
    return endpoint;
  }

  Health health() {
    return health;
  }

  /// Whether etcd's NOSPACE alarm was active at the last probe.
  boolean hasSpaceAlarm() {
    return hasSpaceAlarm;
  }

  /// A linearizable read that costs the member next to nothing.
  RangeRequest probeRequest() {
    return probe;
  }

  private void run() {
    try {
      while (true) {
        Health probed = probe();
        if (Thread.interrupted()) {
          return;
        }
        update(probed);
        // Each check of an unsuitable member may send it a large request.
        Thread.sleep(PROBE_INTERVAL.multipliedBy(probed.state() == State.UNSUITABLE ? 10 : 1));
      }
    } catch (InterruptedException e) {
      // The client is closing.
    } finally {
      disconnect();
    }
  }

  private Health probe() {
    ManagedChannel current = channel;
    boolean isChecked = current != null;
    try {
      if (current == null) {
        // A new channel resolves the name again, uses the current certificates, and has no backoff.
        current = connector.open(endpoint, attempts++);
        channel = current;
        Optional<String> problem = check.problem(current);
        if (problem.isPresent()) {
          return disconnected(State.UNSUITABLE, problem.get());
        }
        isChecked = true;
      }
      Deadline deadline = Deadline.after(PROBE_TIMEOUT);
      UnaryCall.start(current, Rpc.RANGE, probe, Rpc.requireLeader(), deadline).await();
      StatusResponse status =
          UnaryCall.start(
                  current, Rpc.STATUS, StatusRequest.getDefaultInstance(), new Metadata(), deadline)
              .await();
      hasSpaceAlarm = status.getErrorsList().stream().anyMatch(error -> error.contains("NOSPACE"));
      return new Health(State.SERVING, Optional.of(current), "");
    } catch (UnknownHostException e) {
      return disconnected(State.DOWN, "unknown host");
    } catch (StatusException e) {
      return failed(e.getStatus(), isChecked);
    }
  }

  private Health failed(Status status, boolean isChecked) {
    Optional<StorageException> rejection = EtcdErrors.rejection(status);
    if (rejection.isPresent()) {
      return disconnected(State.UNSUITABLE, String.valueOf(rejection.get().getMessage()));
    }
    String problem = EtcdErrors.describe(status);
    ManagedChannel current = channel;
    if (!isChecked || current == null || current.getState(false) != ConnectivityState.READY) {
      return disconnected(State.DOWN, problem);
    }
    return new Health(
        EtcdErrors.hasNoLeader(status) ? State.NO_LEADER : State.SLOW,
        Optional.of(current),
        problem);
  }

  private Health disconnected(State state, String problem) {
    disconnect();
    return new Health(state, Optional.empty(), problem);
  }

  private void disconnect() {
    ManagedChannel current = channel;
    channel = null;
    if (current != null) {
      try {
        current.shutdownNow().awaitTermination(1, TimeUnit.SECONDS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private void update(Health probed) {
    State before = health.state();
    health = probed;
    if (probed.state() == before) {
      return;
    }
    if (probed.state() == State.SERVING) {
      LOG.atInfo().addKeyValue("endpoint", endpoint).log("using the etcd member");
    } else {
      (probed.state() == State.UNSUITABLE ? LOG.atError() : LOG.atWarn())
          .addKeyValue("endpoint", endpoint)
          .addKeyValue("cause", probed.problem())
          .log("cannot use the etcd member; retrying");
    }
  }

  /// Ends the probes and all calls.
  void stop() {
    prober.interrupt();
  }

  void awaitStopped(Deadline deadline) throws InterruptedException {
    prober.join(deadline.remaining());
  }
}
