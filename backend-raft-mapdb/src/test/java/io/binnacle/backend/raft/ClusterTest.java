package io.binnacle.backend.raft;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.binnacle.backend.raft.machine.Operation;
import io.binnacle.backend.raft.machine.OperationId;
import io.binnacle.backend.raft.peer.log.LogLimits;
import io.binnacle.backend.raft.peer.membership.MemberChange;
import io.binnacle.backend.raft.tls.TestNetwork;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Member;
import io.binnacle.spi.storage.Membership;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.Release;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageProblem;
import io.binnacle.spi.value.Bytes;
import io.binnacle.testing.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Members find each other, agree, and go on without one of them.
@Tag(Tier.FULL)
class ClusterTest {
  @TempDir private Path directory = Path.of("unset");

  @SuppressWarnings("NullAway.Init")
  private Cluster cluster;

  @BeforeEach
  void makeCluster() throws Exception {
    cluster = new Cluster(directory, LogLimits.DEFAULT);
  }

  @AfterEach
  void closeCluster() {
    cluster.close();
  }

  private void three() throws Exception {
    cluster.begin("a");
    cluster.join("b", false);
    cluster.join("c", false);
  }

  @Test
  void membersMeasureTheirDisksAndTheWayToEachOther() throws Exception {
    cluster.begin("a");
    cluster.join("b", false);
    CountingMeters meters = cluster.meters();
    assertThat(meters.count("etcd_disk_wal_fsync_duration")).isPositive();
    Cluster.await(() -> meters.count("etcd_network_peer_round_trip_time") > 0);
    cluster.stop("b");
    Cluster.await(() -> meters.count("etcd_network_peer_sent_failures") > 0);
  }

  @Test
  void membersReportTheirReleases() throws Exception {
    Membership members = cluster.begin("a").membership().orElseThrow();
    cluster.join("b", true);
    Optional<Release> ofA = Optional.of(new Release("of a", Set.of("old", "new")));
    Optional<Release> ofB = Optional.of(new Release("of b", Set.of("old", "new")));
    Cluster.await(() -> members.releases().equals(Map.of("a", ofA, "b", ofB)));
    cluster.stop("b");
    assertThat(members.releases()).isEqualTo(Map.of("a", ofA, "b", Optional.empty()));
  }

  @Test
  void aClusterGrowsToThreeMembersThatAllAcceptWrites() throws Exception {
    StorageBackend first = cluster.begin("a");
    put(first, "/before", "1");
    cluster.join("b", false);
    cluster.join("c", false);
    Membership membership = first.membership().orElseThrow();
    // A stall of the machine can cause an election, so any member may lead by now.
    Cluster.await(() -> roles(membership).equals(rolesWithLeader(cluster.leading())));
    for (String name : List.of("a", "b", "c")) {
      put(cluster.member(name), "/by-" + name, name);
    }
    for (String name : List.of("a", "b", "c")) {
      assertThat(read(cluster.member(name), "/before")).isEqualTo("1");
      assertThat(read(cluster.member(name), "/by-a")).isEqualTo("a");
      assertThat(read(cluster.member(name), "/by-b")).isEqualTo("b");
      assertThat(read(cluster.member(name), "/by-c")).isEqualTo("c");
    }
  }

  private static Map<String, Member.Role> roles(Membership membership) {
    try {
      return membership.members().stream().collect(toMap(Member::id, Member::role));
    } catch (StorageException e) {
      throw new AssertionError(e);
    }
  }

  private static Map<String, Member.Role> rolesWithLeader(Optional<String> leader) {
    Map<String, Member.Role> roles = new HashMap<>();
    List.of("a", "b", "c").forEach(name -> roles.put(name, Member.Role.FOLLOWER));
    // Without a leader, the result matches no list of members.
    roles.put(leader.orElse("nobody"), Member.Role.LEADER);
    return roles;
  }

  /// The new member stores and commits the whole log, but the leader never gets the response. In an
  /// idle cluster, no later entry tells the leader that the member has caught up.
  @Test
  @Timeout(value = 2, unit = TimeUnit.MINUTES)
  void aJoinCompletesWhenTheResponseToTheLastEntriesIsLost() throws Exception {
    String value = "x".repeat(100_000);
    put(cluster.begin("a"), "/key", value);
    int port = TestNetwork.freePort();
    try (Gateway gateway = new Gateway(port, value.length() / 2, Gateway.Harm.DROP_RESPONSES)) {
      StorageBackend joined = cluster.join("b", false, port, gateway.port());
      assertThat(gateway.passed())
          .as("the log was sent again")
          .isGreaterThan(value.length() * 3L / 2);
      assertThat(read(joined, "/key")).isEqualTo(value);
    }
  }

  @Test
  void theOthersContinueWithoutTheLeader() throws Exception {
    three();
    put(cluster.member("b"), "/key", "1");
    String leader = cluster.leader();
    cluster.stop(leader);
    String next = cluster.leader();
    String other = cluster.follower();
    put(cluster.member(other), "/key", "2");
    assertThat(read(cluster.member(next), "/key")).isEqualTo("2");
    cluster.start(leader);
    assertThat(read(cluster.member(leader), "/key")).isEqualTo("2");
  }

  @Test
  void anIsolatedMemberRejectsRequestsInTimeAndRecovers() throws Exception {
    three();
    put(cluster.member("a"), "/key", "1");
    cluster.stop("b");
    cluster.stop("c");
    StorageBackend alone = cluster.member("a");
    Deadline late = Deadline.after(Duration.ofMinutes(2));
    assertThatThrownBy(() -> put(alone, "/key", "2", late))
        .isInstanceOfSatisfying(
            StorageException.class,
            e ->
                assertThat(e.reason())
                    .isIn(StorageException.Code.NO_LEADER, StorageException.Code.INDETERMINATE));
    assertThatThrownBy(() -> read(alone, "/key", late)).isInstanceOf(StorageException.class);
    assertThat(late.remaining()).as("left until the deadline").isPositive();
    assertThat(alone.store().read(Bytes.utf8("/key"), stale()).entry()).isPresent();
    assertThat(alone.health().writable()).isFalse();
    assertThat(alone.membership().orElseThrow().members())
        .extracting(Member::id, Member::reachable)
        .containsExactlyInAnyOrder(tuple("a", true), tuple("b", false), tuple("c", false));
    cluster.start("b");
    Cluster.await(() -> alone.health().writable());
    put(alone, "/key", "3");
    assertThat(read(cluster.member("b"), "/key")).isEqualTo("3");
  }

  /// The others learn of each change by a message of its own: here the regular ones of a leader
  /// come only every ten minutes.
  @Test
  void aChangeReachesTheOthersWithoutPolling() throws Exception {
    try (Cluster quiet =
        new Cluster(
            directory.resolve("quiet"), LogLimits.DEFAULT, Duration.ZERO, Duration.ofMinutes(20))) {
      quiet.begin("a");
      quiet.join("b", false);
      quiet.join("c", false);
      for (int i = 0; i < 50; i++) {
        putAtOnce(quiet.member("a"), 8);
        long revision = quiet.member("a").store().revision(Consistency.LOCAL);
        for (String other : List.of("b", "c")) {
          Cluster.await(() -> localRevision(quiet.member(other)) >= revision);
        }
      }
    }
  }

  private static void putAtOnce(StorageBackend member, int writers) throws Exception {
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<?>> puts = new ArrayList<>();
      for (int i = 0; i < writers; i++) {
        String key = "/key" + i;
        puts.add(
            threads.submit(
                () -> {
                  put(member, key, "1");
                  return key;
                }));
      }
      for (Future<?> put : puts) {
        put.get();
      }
    }
  }

  private static long localRevision(StorageBackend member) {
    try {
      return member.store().revision(Consistency.LOCAL);
    } catch (StorageException e) {
      return 0;
    }
  }

  @Test
  void leadershipIsTransferredAndMembersAreRemoved() throws Exception {
    three();
    Membership membership = cluster.member("b").membership().orElseThrow();
    membership.moveLeadership("c");
    assertThat(cluster.leader()).isEqualTo("c");
    // The member that began the cluster had no leader to catch up with at its start.
    Cluster.await(() -> cluster.member("a").health().writable());
    membership.remove("c");
    Cluster.await(() -> cluster.failure("c").isPresent());
    assertThat(cluster.failure("c").orElseThrow()).contains("removed");
    cluster.stop("c");
    put(cluster.member("a"), "/key", "1");
    assertThat(membership.members()).extracting(Member::id).containsExactlyInAnyOrder("a", "b");
    assertThatThrownBy(() -> cluster.start("c"))
        .isInstanceOf(SpiException.class)
        .hasMessageContaining("removed from its cluster");
    membership.remove("b");
    assertThat(read(cluster.member("a"), "/key")).isEqualTo("1");
    assertThatThrownBy(() -> cluster.member("a").membership().orElseThrow().remove("a"))
        .hasMessageContaining("last voter");
  }

  @Test
  void aRemovalThatWouldCostTheQuorumIsRejected() throws Exception {
    three();
    Membership membership = cluster.member("a").membership().orElseThrow();
    membership.moveLeadership("a");
    cluster.stop("c");

    for (String healthy : List.of("a", "b")) {
      assertThatThrownBy(() -> membership.remove(healthy))
          .hasMessage(
              "removing %s would leave the cluster without a quorum: 1 of 2 voters would be"
                  + " reachable; first start or remove the unreachable members: c",
              healthy);
    }
    put(cluster.member("b"), "key", "value");
    membership.remove("c");
    assertThat(membership.members()).extracting(Member::id).containsExactlyInAnyOrder("a", "b");
  }

  /// The long election timeout keeps a leader in office that has lost its quorum.
  @Test
  void aReplacementThatWouldCostTheQuorumCanBeTriedAgain() throws Exception {
    try (Cluster quiet =
        new Cluster(
            directory.resolve("quiet"), LogLimits.DEFAULT, Duration.ZERO, Duration.ofMinutes(20))) {
      quiet.begin("a");
      quiet.join("b", false);
      quiet.join("c", false);
      quiet.stop("b");
      quiet.stop("c");
      MemberChange replacement =
          new MemberChange.AddOrReplace(
              new MemberChange.Add(
                  "new-b", "b", "127.0.0.1:" + quiet.port("b"), /* learner= */ false));

      assertThatThrownBy(() -> quiet.member("a").member().membership().change(replacement))
          .hasMessageContaining("removing b would leave the cluster without a quorum")
          .isInstanceOfSatisfying(
              StorageException.class,
              e -> assertThat(e.reason()).isEqualTo(StorageException.Code.TIMEOUT));
    }
  }

  /// Writers once stood still for seconds. Here heartbeats and elections are ten minutes away, so a
  /// write that had to wait for one would fail.
  @Test
  void writesContinueWhileADeadMemberIsRemoved() throws Exception {
    try (Cluster quiet =
            new Cluster(
                directory.resolve("quiet"),
                LogLimits.DEFAULT,
                Duration.ZERO,
                Duration.ofMinutes(20));
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      quiet.begin("a");
      for (String name : List.of("b", "c", "d")) {
        quiet.join(name, false);
      }
      quiet.stop("d");
      Membership membership = quiet.member("b").membership().orElseThrow();
      Future<?> removal =
          threads.submit(
              () -> {
                membership.remove("d");
                return "d";
              });
      do {
        putAtOnce(quiet.member("a"), 2);
        putAtOnce(quiet.member("c"), 2);
      } while (!removal.isDone());
      removal.get();
      put(quiet.member("c"), "/key", "1");
      assertThat(membership.members())
          .extracting(Member::id, Member::role)
          .containsExactlyInAnyOrder(
              tuple("a", Member.Role.LEADER),
              tuple("b", Member.Role.FOLLOWER),
              tuple("c", Member.Role.FOLLOWER));
    }
  }

  @Test
  void allThreeComeBackTogether() throws Exception {
    try (ClusterFixture fixture = new ClusterFixture(directory.resolve("again"))) {
      put(fixture.open(), "/key", "0");
      for (int round = 1; round <= 3; round++) {
        fixture.crash();
        StorageBackend store = fixture.reopen();
        assertThat(read(store, "/key")).isEqualTo(String.valueOf(round - 1));
        put(store, "/key", String.valueOf(round));
      }
    }
  }

  @Test
  void aMemberBehindTheLogGetsASnapshot() throws Exception {
    try (Cluster small = new Cluster(directory.resolve("small"), new LogLimits(100, 64 << 10))) {
      small.begin("a");
      small.join("b", false);
      small.join("c", false);
      small.stop("c");
      for (int i = 0; i < 600; i++) {
        put(small.member("b"), "/key" + i % 50, "value " + i);
      }
      StorageBackend late = small.start("c");
      Cluster.await(() -> late.health().readable());
      assertThat(read(late, "/key49")).isEqualTo("value 599");
      long revision = small.member("a").store().revision(Consistency.LINEARIZABLE);
      assertThat(late.store().revision(Consistency.LINEARIZABLE)).isEqualTo(revision);
      assertThat(late.maintenance().hash(revision).digest())
          .isEqualTo(small.member("a").maintenance().hash(revision).digest());
      put(late, "/after", "1");
      StorageBackend fresh = small.join("d", false);
      assertThat(read(fresh, "/after")).isEqualTo("1");
      small.stop("c");
      assertThat(read(small.start("c"), "/after")).isEqualTo("1");
    }
  }

  @Test
  void aMemberWithDifferentStateIsReported() throws Exception {
    try (Cluster watched =
        new Cluster(directory.resolve("watched"), LogLimits.DEFAULT, Duration.ofMillis(100))) {
      StorageBackend first = watched.begin("a");
      watched.join("b", false);
      put(first, "/key", "1");
      assertThat(first.health().message()).isEmpty();
      RaftBackend wrong = watched.member(watched.follower());
      OperationId never = new OperationId(new UUID(1, 1), 1);
      Change.Put astray = new Change.Put(Bytes.utf8("/astray"), Bytes.utf8("1"), 0);
      wrong
          .stateMachine()
          .apply(1, List.of(new Operation.Write(never, List.of(), List.of(astray))));
      put(first, "/key", "2");
      StorageBackend leader = watched.member(watched.leader());
      Cluster.await(() -> leader.health().message().contains("the members' data differs"));
      assertThat(leader.problems()).extracting(StorageProblem::id).contains("data-differs");
      assertThat(leader.health().message()).contains(wrong.membership().orElseThrow().self());
      assertThat(leader.health().readable()).isTrue();
    }
  }

  @Test
  void aLearnerFollowsAndVotesOncePromoted() throws Exception {
    cluster.begin("a");
    cluster.join("b", true);
    Membership membership = cluster.member("a").membership().orElseThrow();
    assertThat(membership.members())
        .extracting(Member::id, Member::role)
        .contains(tuple("b", Member.Role.LEARNER));
    put(cluster.member("b"), "/key", "1");
    cluster.stop("b");
    put(cluster.member("a"), "/key", "2");
    cluster.start("b");
    assertThat(read(cluster.member("b"), "/key")).isEqualTo("2");
    membership.promote("b");
    membership.promote("b");
    assertThat(membership.members())
        .extracting(Member::id, Member::role)
        .contains(tuple("b", Member.Role.FOLLOWER));
    assertThatThrownBy(() -> membership.promote("nobody")).hasMessageContaining("no member nobody");
  }

  static void put(StorageBackend store, String key, String value) throws StorageException {
    put(store, key, value, Deadline.after(Duration.ofMinutes(1)));
  }

  private static void put(StorageBackend store, String key, String value, Deadline deadline)
      throws StorageException {
    CommitResult result =
        store
            .store()
            .commit(
                new Commit(
                    List.of(),
                    List.of(new Change.Put(Bytes.utf8(key), Bytes.utf8(value), 0)),
                    deadline));
    assertThat(result).isInstanceOf(CommitResult.Committed.class);
  }

  static String read(StorageBackend store, String key) throws StorageException {
    return read(store, key, Deadline.after(Duration.ofMinutes(1)));
  }

  private static String read(StorageBackend store, String key, Deadline deadline)
      throws StorageException {
    return store
        .store()
        .read(
            Bytes.utf8(key),
            new ReadOptions(Consistency.LINEARIZABLE, OptionalLong.empty(), deadline))
        .entry()
        .map(Entry::value)
        .map(Bytes::utf8)
        .orElse("nothing");
  }

  private static ReadOptions stale() {
    return new ReadOptions(
        Consistency.LOCAL, OptionalLong.empty(), Deadline.after(Duration.ofMinutes(1)));
  }
}
