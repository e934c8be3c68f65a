package io.binnacle.controllermanager;

import io.binnacle.apimachinery.schema.Times;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.function.Consumer;

/// The Lease for a group of controllers, which run on the server that holds it. Has the same fields
/// as Leases of client-go's leader election. Reads come from the cache. Thread-safe.
final class ControllerLease {
  static final String NAMESPACE = "kube-system";

  /// The time for which no Binnacle server takes a Lease after another program has asked for it.
  private static final Duration RESERVATION = Duration.ofSeconds(15);

  private static final GroupVersionResource LEASES =
      new GroupVersionResource("coordination.k8s.io", "v1", "leases");
  private static final String REQUESTED_AT = "binnacle.io/requested-at";
  private static final String SERVER_PREFIX = "binnacle_";

  private final String name;
  private final LeaderElectionTiming timing;
  private final String identity;
  private final ControllerClient client;
  private final Clock clock;

  /// @param identity the identity of this server, which stays the same when it restarts
  ControllerLease(
      String name,
      LeaderElectionTiming timing,
      String identity,
      ControllerClient client,
      Clock clock) {
    this.name = name;
    this.timing = timing;
    this.identity = SERVER_PREFIX + identity;
    this.client = client;
    this.clock = clock;
  }

  /// The state of the Lease.
  ///
  /// @param object empty if there is no Lease
  record State(Optional<ObjectValue> object) {
    String holder() {
      return text("holderIdentity");
    }

    /// Changes with each renewal.
    String renewTime() {
      return text("renewTime");
    }

    private String text(String field) {
      return object.flatMap(lease -> lease.text("spec", field)).orElse("");
    }

    boolean isHeldByServer() {
      return holder().startsWith(SERVER_PREFIX);
    }

    Duration duration() {
      return Duration.ofSeconds(
          object.flatMap(lease -> lease.integer("spec", "leaseDurationSeconds")).orElse(0L));
    }

    Optional<Instant> requestedAt() {
      return object
          .flatMap(lease -> lease.text("metadata", "annotations", REQUESTED_AT))
          .flatMap(State::parse);
    }

    private static Optional<Instant> parse(String time) {
      try {
        return Optional.of(Instant.parse(time));
      } catch (DateTimeParseException malformed) {
        return Optional.empty();
      }
    }
  }

  String name() {
    return name;
  }

  LeaderElectionTiming timing() {
    return timing;
  }

  State read() throws SpiException {
    // A list is answered from the cache without asking the store.
    return new State(
        client.list(LEASES, NAMESPACE).stream()
            .filter(lease -> lease.text("metadata", "name").equals(Optional.of(name)))
            .findFirst());
  }

  /// Waits until this server's cache has all writes that the store has acknowledged.
  void catchUp() throws SpiException {
    client.get(LEASES, new ObjectKey(NAMESPACE, name));
  }

  boolean isOwn(State state) {
    return state.holder().equals(identity);
  }

  /// Returns how long after its last renewal the Lease expires. A server's Lease can come from a
  /// backup of another type of store, where it lasted longer.
  Duration lifetimeOf(State state) {
    return state.isHeldByServer() ? timing.duration() : state.duration();
  }

  /// Whether another program has asked for the Lease and may still take it.
  boolean isReserved(State state) {
    return state
        .requestedAt()
        .filter(time -> Duration.between(time, clock.instant()).abs().compareTo(RESERVATION) < 0)
        .isPresent();
  }

  /// Takes the Lease.
  ///
  /// @param state what was read before
  /// @return false if the Lease has changed since it was read
  boolean tryAcquire(State state) throws SpiException {
    Instant now = clock.instant();
    long transitions =
        state.object().flatMap(lease -> lease.integer("spec", "leaseTransitions")).orElse(0L);
    boolean changesHolder = state.object().isPresent() && !isOwn(state);
    ObjectValue spec =
        ObjectValue.builder()
            .put("holderIdentity", identity)
            .put("leaseDurationSeconds", timing.duration().toSeconds())
            .put("acquireTime", Times.microTime(now))
            .put("renewTime", Times.microTime(now))
            .put("leaseTransitions", changesHolder ? transitions + 1 : transitions)
            .build();
    return write(state, spec);
  }

  /// Renews the Lease.
  ///
  /// @return false if the Lease has changed since it was read
  boolean renew(State state) throws SpiException {
    return write(state, specOf(state).with("renewTime", Times.microTime(clock.instant())));
  }

  /// Gives the Lease back, so that others need not wait until it expires.
  void release() throws SpiException {
    State state = read();
    if (isOwn(state)) {
      Value now = Times.microTime(clock.instant());
      write(
          state,
          specOf(state)
              .with("holderIdentity", Value.of(""))
              .with("leaseDurationSeconds", Value.of(1))
              .with("acquireTime", now)
              .with("renewTime", now));
    }
  }

  private static ObjectValue specOf(State state) {
    return state.object().flatMap(lease -> lease.object("spec")).orElse(ObjectValue.empty());
  }

  private boolean write(State state, ObjectValue spec) throws SpiException {
    try {
      if (state.object().isPresent()) {
        client.update(LEASES, "", state.object().get().with("spec", spec));
      } else {
        client.create(
            LEASES,
            NAMESPACE,
            ObjectValue.builder()
                .put("kind", "Lease")
                .put("apiVersion", LEASES.apiVersion())
                .put(
                    "metadata",
                    ObjectValue.builder().put("name", name).put("namespace", NAMESPACE).build())
                .put("spec", spec)
                .build());
      }
      return true;
    } catch (ControllerClient.ApiFailure e) {
      if (e.kind() == ErrorKind.CONFLICT) {
        return false;
      }
      throw e;
    }
  }

  /// Asks the server that holds the Lease to release it to another program. Does nothing if no
  /// Binnacle server holds it, or if one has been asked already. Thread-safe.
  ///
  /// @param update writes the Lease with that program's credentials
  void requestRelease(Consumer<ObjectValue> update) throws SpiException {
    State state = read();
    if (state.isHeldByServer() && !isReserved(state)) {
      Value now = Value.of(clock.instant().toString());
      update.accept(
          state.object().orElseThrow().withAt(now, "metadata", "annotations", REQUESTED_AT));
    }
  }
}
