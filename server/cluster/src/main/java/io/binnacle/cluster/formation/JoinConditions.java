package io.binnacle.cluster.formation;

import io.binnacle.cluster.join.ListedServer;
import io.binnacle.spi.storage.Membership;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/// Decides whether a server without data may ask a cluster to admit it. The secret shows that it is
/// allowed to; these conditions show that an administrator has meant it to. Confined to one thread.
///
/// The leader checks the quorum and the silence of a replaced member again when the store joins.
public final class JoinConditions {
  /// Certificates are valid from this long before they were issued.
  private static final Duration LARGEST_CLOCK_SKEW = Duration.ofMinutes(5);

  private final ThisServer self;
  private final String founderId;
  private final Clock clock;
  private final LongSupplier nanoTime;

  /// Since when each check has found that only the delay of a replacement is left.
  private OptionalLong silentSince = OptionalLong.empty();

  /// @param founderId the member ID that this server has offered for a new cluster
  public JoinConditions(ThisServer self, String founderId, Clock clock, LongSupplier nanoTime) {
    this.self = self;
    this.founderId = founderId;
    this.clock = clock;
    this.nanoTime = nanoTime;
  }

  /// Returns why this server must not join now, with the remedy.
  ///
  /// @param states those of the listed servers, and of the members that call this one
  public Optional<String> obstacle(Map<ListedServer, ServerState> states) {
    OptionalLong since = silentSince;
    silentSince = OptionalLong.empty();
    List<ClusterSide> sides = ClusterSide.of(states);
    if (sides.size() > 1) {
      return Optional.of(twoClusters(sides));
    }
    if (sides.isEmpty()) {
      return Optional.empty();
    }
    ClusterSide side = sides.getFirst();
    Optional<String> skew = clockSkew(side);
    if (skew.isPresent() || isFounder(side)) {
      return skew;
    }
    ClusterState cluster = side.cluster();
    if (!cluster.hasQuorum()) {
      return Optional.of("the cluster has no leader; run \"binnacle doctor\" on " + side.names());
    }
    Optional<ClusterState.KnownMember> namesake = cluster.member(self.name());
    if (namesake.isEmpty()) {
      return otherList(side, states).or(() -> voterIsDown(cluster));
    }
    if (namesake.get().reachable()) {
      return Optional.of(
          "the member \"%s\" is running at %s, so it is not replaced; stop this server, or give it another name"
              .formatted(self.name(), namesake.get().peerAddress()));
    }
    Optional<String> obstacle =
        unmountedVolume(side)
            .or(() -> namesake.get().voter() ? Optional.empty() : voterIsDown(cluster));
    if (obstacle.isPresent() || namesake.get().peerAddress().equals(self.peerAddress())) {
      // Two servers cannot have one address, so this one is meant, even if its list is outdated.
      return obstacle;
    }
    return otherList(side, states).or(() -> delay(since, namesake.get()));
  }

  /// Whether the cluster was created with this server as one of its first voters.
  public boolean isFounder(ClusterSide side) {
    return side.views().anyMatch(view -> view.founders().contains(founderId));
  }

  /// Has no revisions, so that the text stays the same.
  private static String twoClusters(List<ClusterSide> sides) {
    return sides.stream()
        .map(side -> side.cluster().id() + " on " + side.names())
        .collect(
            Collectors.joining(
                "; ",
                "the servers belong to different clusters: ",
                "; correct --servers, or run \"binnacle doctor\" on them"));
  }

  private Optional<String> clockSkew(ClusterSide side) {
    for (ServerState.WithData server : side.servers().values()) {
      Duration skew = Duration.ofMillis(clock.millis() - server.timeMillis());
      if (skew.abs().compareTo(LARGEST_CLOCK_SKEW) <= 0) {
        return Optional.empty();
      }
    }
    return Optional.of(
        "this machine's clock differs from theirs by over %d minutes, so certificates would be rejected; synchronize the clocks with NTP"
            .formatted(LARGEST_CLOCK_SKEW.toMinutes()));
  }

  /// A server of another cluster that shares the secret can list some of the voters by mistake, but
  /// not all of them.
  private Optional<String> otherList(ClusterSide side, Map<ListedServer, ServerState> states) {
    List<String> missing = new ArrayList<>();
    side.cluster()
        .members()
        .forEach(
            (name, member) -> {
              if (member.voter()
                  && !name.equals(self.name())
                  && self.item(name).filter(item -> leadsTo(item, member, states)).isEmpty()) {
                missing.add(name + member.machine().map(known -> "=" + known.api()).orElse(""));
              }
            });
    return missing.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "--servers lacks the cluster's voters %s; add them if this server is meant for that cluster, or else remove %s"
                .formatted(String.join(", ", missing), side.names()));
  }

  private static boolean leadsTo(
      ListedServer item, ClusterState.KnownMember member, Map<ListedServer, ServerState> states) {
    if (states.get(item) instanceof ServerState.WithData server) {
      return server.name().equals(item.name());
    }
    // A member that is down cannot confirm it, and two lost members must not wait for each other.
    return !member.reachable()
        || member.machine().map(known -> known.api().equals(item.api().text())).orElse(false)
        || member.peerAddress().startsWith(item.api().text().replaceFirst("\\d+$", ""));
  }

  private Optional<String> voterIsDown(ClusterState cluster) {
    List<String> down =
        cluster.members().entrySet().stream()
            .filter(member -> member.getValue().voter() && !member.getValue().reachable())
            .map(Map.Entry::getKey)
            .toList();
    return down.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "no voter is added while another is down; first start or remove "
                + String.join(", ", down));
  }

  private Optional<String> unmountedVolume(ClusterSide side) {
    return side.views()
        .flatMap(view -> view.machine(self.name()).stream())
        .filter(known -> known.volume().isMissingAt(self.volume()))
        .findAny()
        .map(
            known ->
                ("the member \"%s\" had its data on a volume that is not mounted now, at %s; mount it"
                        + " and restart this server, or, if that disk is lost and this directory"
                        + " is to replace it, run \"binnacle member remove %1$s\"")
                    .formatted(self.name(), known.volume().mountPoint()));
  }

  private Optional<String> delay(OptionalLong since, ClusterState.KnownMember namesake) {
    long now = nanoTime.getAsLong();
    silentSince = OptionalLong.of(since.orElse(now));
    return now - silentSince.getAsLong() >= Membership.REPLACEMENT_DELAY.toNanos()
        ? Optional.empty()
        : Optional.of(
            ("the member \"%s\" at %s may only be restarting, so it is replaced when it has been"
                    + " silent for %d minutes; to replace it now, run \"binnacle member remove %1$s\"")
                .formatted(
                    self.name(), namesake.peerAddress(), Membership.REPLACEMENT_DELAY.toMinutes()));
  }
}
