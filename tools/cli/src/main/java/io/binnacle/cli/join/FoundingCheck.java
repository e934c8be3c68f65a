package io.binnacle.cli.join;

import io.binnacle.cluster.formation.ServerState;
import io.binnacle.cluster.formation.ThisServer;
import io.binnacle.cluster.join.ListedServer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Decides whether servers without data may create a cluster. Thread-safe.
///
/// Each one must be sure that it has never had one: it has no trace of one on its disks, and has
/// listened for long enough without a member calling it.
final class FoundingCheck {
  /// With a list of one, only a call shows a cluster that has grown since.
  private static final Duration LISTENING_ALONE = Duration.ofSeconds(5);

  /// The names are sent to other servers.
  enum State {
    EMPTY("has no data"),
    LISTENING("has just started"),
    CALLED(
        "is called by a member of a cluster; add that cluster's servers to --servers, or stop them"),
    /// May have received a cluster's keys.
    JOINING("is joining"),
    /// A missing store is not a first start: its disk may only be unmounted.
    LOST("has been a member, but has no store; restore it, or empty its data directory"),
    HAS_BACKUPS(
        "has no data, but backups of a cluster; restore one, or move them away and restart it");

    private final String description;

    State(String description) {
      this.description = description;
    }
  }

  private final State disks;
  private final String settings;
  private final Supplier<Optional<String>> callingMember;
  private final LongSupplier nanoTime;
  private final long listensUntil;

  /// @param disks what this machine's files show
  /// @param callingMember returns the address of a member that has called this server lately
  FoundingCheck(
      ThisServer self,
      boolean storeOnly,
      State disks,
      Supplier<Optional<String>> callingMember,
      LongSupplier nanoTime) {
    this.disks = disks;
    this.settings = self.servers() + (storeOnly ? " with --store-only" : "");
    this.callingMember = callingMember;
    this.nanoTime = nanoTime;
    Duration listening =
        self.servers().size() == 1 ? LISTENING_ALONE : PeerPortListener.CALL_INTERVAL;
    this.listensUntil = nanoTime.getAsLong() + listening.toNanos();
  }

  /// What founders must agree on.
  String settings() {
    return settings;
  }

  State state() {
    if (disks != State.EMPTY) {
      return disks;
    }
    if (callingMember.get().isPresent()) {
      return State.CALLED;
    }
    return nanoTime.getAsLong() - listensUntil < 0 ? State.LISTENING : State.EMPTY;
  }

  /// Returns why the listed servers cannot create a cluster.
  List<String> obstacles(Map<ListedServer, ServerState> states) {
    List<String> obstacles = new ArrayList<>();
    states.forEach(
        (server, state) ->
            obstacle(server, state).ifPresent(why -> obstacles.add(server.name() + ": " + why)));
    callingMember.get().ifPresent(address -> obstacles.add("the calling member is at " + address));
    return obstacles;
  }

  private Optional<String> obstacle(ListedServer server, ServerState state) {
    return switch (state) {
      case ServerState.Unknown unknown -> Optional.of(unknown.error());
      case ServerState.WithData _ -> Optional.of("has data");
      // Otherwise one server could be counted twice.
      case ServerState.WithoutData other when !other.name().equals(server.name()) ->
          Optional.of(server.api().text() + " is the server " + other.name());
      case ServerState.WithoutData other when !other.state().equals(State.EMPTY.name()) ->
          Optional.of(describe(other.state()));
      case ServerState.WithoutData other when !other.settings().equals(settings) ->
          Optional.of("has other settings, " + other.settings());
      case ServerState.WithoutData _ -> Optional.empty();
    };
  }

  private static String describe(String state) {
    return Stream.of(State.values())
        .filter(known -> known.name().equals(state))
        .map(known -> known.description)
        .findAny()
        .orElse("has an unknown state");
  }
}
