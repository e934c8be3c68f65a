package io.binnacle.cluster.formation;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.address.HostAndPort;
import io.binnacle.cluster.join.ListedServer;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class JoinConditionsTest {
  private static final ListedServer A = new ListedServer("a", new HostAndPort("a", 6443));
  private static final ListedServer B = new ListedServer("b", new HostAndPort("b", 6443));
  private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");

  private static Optional<String> obstacleWithClockAhead(Duration skew) {
    ClusterState cluster =
        new ClusterState(
            "id",
            ClusterState.Origin.unrecorded(NOW, /* isNew= */ true),
            /* hasQuorum= */ true,
            1,
            Map.of(
                "a",
                new ClusterState.KnownMember(
                    "a:2380", /* voter= */ true, /* reachable= */ true, Optional.empty())),
            List.of());
    return new JoinConditions(
            new ThisServer(B, "b:2380", DataVolume.UNKNOWN, List.of(A, B)),
            "b-00000000",
            Clock.fixed(NOW.plus(skew), ZoneOffset.UTC),
            () -> 0)
        .obstacle(
            Map.of(
                A,
                new ServerState.WithData(
                    "a", List.of(), NOW.toEpochMilli(), Optional.of(cluster))));
  }

  @Test
  void aServerWithAWrongClockWaitsAndNamesIt() {
    assertThat(obstacleWithClockAhead(Duration.ofMinutes(1))).isEmpty();
    assertThat(obstacleWithClockAhead(Duration.ofDays(2))).get().asString().contains("clock");
    assertThat(obstacleWithClockAhead(Duration.ofDays(-2))).get().asString().contains("clock");
  }
}
