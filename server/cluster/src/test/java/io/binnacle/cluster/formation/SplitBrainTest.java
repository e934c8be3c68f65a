package io.binnacle.cluster.formation;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.address.HostAndPort;
import io.binnacle.cluster.doctor.Finding;
import io.binnacle.cluster.join.ListedServer;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SplitBrainTest {
  private static final ListedServer A = new ListedServer("a", new HostAndPort("a", 6443));
  private static final ListedServer B = new ListedServer("b", new HostAndPort("b", 6443));
  private static final long BUMP = 50_000_000_000L;

  private static ClusterState.Origin origin(long created, long inherited, long first) {
    return new ClusterState.Origin(created, inherited, first, /* isUnknown= */ false, "");
  }

  private static ClusterSide side(
      ListedServer server, ClusterState.Origin origin, long revision, List<ListedServer> list) {
    ClusterState cluster =
        new ClusterState(
            "of-" + server.name(), origin, /* hasQuorum= */ true, revision, Map.of(), List.of());
    List<String> items = list.stream().map(ListedServer::toString).toList();
    return new ClusterSide(
        cluster,
        Map.of(server, new ServerState.WithData(server.name(), items, 0, Optional.of(cluster))));
  }

  private static SplitBrain seenBy(
      ListedServer server, List<ListedServer> list, ClusterSide own, ClusterSide other) {
    return new SplitBrain(
        new ThisServer(server, server.name() + ":2380", DataVolume.UNKNOWN, list), own, other);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "an empty cluster,                     5000, 0,    0,    900,  a",
    "only leases ahead of a small cluster, 300,  0,    0,    900,  a",
    "a new cluster in use for long,        5000, 0,    0,    9000, b",
    "a restore beside its cluster,         5000, 4000, 1,    0,    a",
    "an old server after a restore,        5000, 4000, 1,    3000, b",
    "a restore beside an empty cluster,    300,  400,  1,    0,    b"
  })
  void bothSidesAdviseToKeepTheClusterWithMoreWrites(
      String name, long older, long inherited, int bumps, long newerWrites, String kept) {
    List<ListedServer> both = List.of(A, B);
    long first = inherited + bumps * BUMP;
    ClusterSide a = side(A, origin(1, 0, 0), older, both);
    ClusterSide b = side(B, origin(2, inherited, first), first + newerWrites, both);

    Finding finding = seenBy(A, both, a, b).finding();

    assertThat(finding.remedy())
        .contains("keep the cluster on " + kept + "=")
        .isEqualTo(seenBy(B, both, b, a).finding().remedy());
    assertThat(finding.message())
        .contains("revision " + older + ")", "revision " + (first + newerWrites) + ")");
    assertThat(seenBy(A, both, a, b).fencesSelf()).isFalse();
    assertThat(seenBy(B, both, b, a).fencesSelf()).isTrue();
  }

  @Test
  void theRevisionOfARestoreWithoutARecordIsNotTakenForWrites() {
    List<ListedServer> both = List.of(A, B);
    ClusterSide a = side(A, origin(1, 0, 0), 5000, both);
    ClusterSide b =
        side(
            B,
            ClusterState.Origin.unrecorded(Instant.ofEpochMilli(2), /* isNew= */ false),
            BUMP,
            both);

    assertThat(seenBy(B, both, b, a).finding().remedy()).contains("keep the cluster on a=");
  }

  @Test
  void aRecoveredClusterPrevailsOverItsFormerMembers() {
    List<ListedServer> both = List.of(A, B);
    ClusterSide a = side(A, origin(1, 0, 0), 5000, both);
    ClusterSide b =
        side(B, new ClusterState.Origin(2, 5000, BUMP, /* isUnknown= */ false, "of-a"), BUMP, both);

    assertThat(seenBy(A, both, a, b).fencesSelf()).isTrue();
    assertThat(seenBy(B, both, b, a).fencesSelf()).isFalse();
  }

  @Test
  void aRestoredServerDoubtsAServerThatDoesNotTellItsCluster() {
    ClusterView view =
        new ClusterView(
            new ThisServer(B, "b:2380", DataVolume.UNKNOWN, List.of(A, B)),
            side(B, origin(2, 5000, BUMP), BUMP, List.of()).cluster(),
            Map.of(A, ServerState.of(ObjectValue.of("state", Value.of("member")))));

    assertThat(view.doubtAfterRestore(/* isEarly= */ false)).get().asString().contains("a=a:6443");
  }

  @Test
  void aMistakeInTheListOfAnOlderClusterDoesNotStopAnother() {
    ClusterSide a = side(A, origin(1, 0, 0), 10, List.of(A, B));
    ClusterSide b = side(B, origin(2, 0, 0), 10, List.of(B));

    assertThat(seenBy(B, List.of(B), b, a).fencesSelf()).isFalse();
  }
}
