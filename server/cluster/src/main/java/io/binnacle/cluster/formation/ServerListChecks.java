package io.binnacle.cluster.formation;

import io.binnacle.cluster.doctor.Check;
import io.binnacle.cluster.doctor.Finding;
import io.binnacle.cluster.join.ListedServer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Finds what would keep a lost server from being replaced, or let it create a second cluster.
final class ServerListChecks {
  /// As long as a repaired file is reported.
  private static final Duration RECENT = Duration.ofDays(1);

  private final ClusterView view;
  private final ClusterState own;
  private final ThisServer self;

  ServerListChecks(ClusterView view) {
    this.view = view;
    this.own = view.own();
    this.self = view.self();
  }

  List<Finding> findings(Instant now) {
    List<Finding> findings = new ArrayList<>();
    view.splitBrains().forEach(split -> findings.add(split.finding()));
    unlistedVoters().ifPresent(findings::add);
    view.states().forEach((server, state) -> check(server, state).ifPresent(findings::add));
    own.members().keySet().forEach(name -> replacement(name, now).ifPresent(findings::add));
    return findings;
  }

  private Optional<Finding> unlistedVoters() {
    List<String> unlisted =
        own.members().entrySet().stream()
            .filter(member -> member.getValue().voter() && self.item(member.getKey()).isEmpty())
            .map(
                member ->
                    member.getKey()
                        + member.getValue().machine().map(known -> "=" + known.api()).orElse(""))
            .toList();
    if (unlisted.isEmpty() || self.servers().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        Check.SERVER_LIST
            .warning(
                "--servers lacks the voters " + String.join(", ", unlisted),
                "add them to the list on every server, and restart the servers one at a time; remove"
                    + " a voter that does not belong here with \"binnacle member remove\"")
            .about("unlisted"));
  }

  private Optional<Finding> check(ListedServer server, ServerState state) {
    if (view.isMissingMember(server.name())) {
      // The check of the members reports it.
      return Optional.empty();
    }
    Optional<Finding> finding =
        switch (state) {
          case ServerState.Unknown unknown -> silent(server, unknown);
          case ServerState.WithoutData waiting ->
              Optional.of(
                  Check.SERVER_LIST.warning(
                      ClusterView.waits(server, waiting),
                      "provide what it waits for, or stop it if it does not belong here"));
          case ServerState.WithData other ->
              Optional.of(wrongItem(server, "it is the server " + other.name()))
                  .filter(_ -> self.servers().contains(server))
                  .filter(_ -> !other.name().equals(server.name()));
        };
    return finding.map(found -> found.about(server.toString()));
  }

  private Optional<Finding> silent(ListedServer server, ServerState.Unknown state) {
    boolean isMember = own.member(server.name()).isPresent();
    if (state.lacksSecret() && isMember) {
      return Optional.of(
          Check.CLUSTER_SECRET.warning(
              "server %s shares no cluster secret with server %s, so neither can admit the other's replacement"
                  .formatted(server.name(), self.name()),
              "put the same secret into the --cluster-secret-file of every server"));
    }
    // Without a quorum, the members may be unknown or outdated.
    if (!self.servers().contains(server) || !own.hasQuorum()) {
      return Optional.empty();
    }
    return Optional.of(
        isMember
            ? wrongItem(server, state.error())
            : Check.SERVER_LIST.warning(
                "--servers has %s, which is not a member: %s".formatted(server, state.error()),
                "start that server, or remove it from the list on every server"));
  }

  private static Finding wrongItem(ListedServer server, String reason) {
    return Check.SERVER_LIST.warning(
        "the item %s of --servers does not lead to that member: %s".formatted(server, reason),
        "correct the item, or open its port between the servers");
  }

  private Optional<Finding> replacement(String name, Instant now) {
    return own.replacementTime(name)
        .filter(time -> time.plus(RECENT).isAfter(now))
        .map(
            time ->
                Check.REPLACEMENT
                    .warning(
                        "server %s started without data at %s, and replaced the member of its name"
                            .formatted(name, time),
                        ("nothing, if its disk was lost. If its volume was only not mounted, the"
                                + " data there is outdated: keep %s on its new data directory until"
                                + " all members run, then stop it, mount the volume, empty the data"
                                + " directory and start it")
                            .formatted(name))
                    .about(name));
  }
}
