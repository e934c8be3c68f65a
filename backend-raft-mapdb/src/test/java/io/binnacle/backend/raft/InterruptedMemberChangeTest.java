package io.binnacle.backend.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.backend.raft.peer.MemberInternals;
import io.binnacle.backend.raft.peer.RaftMember;
import io.binnacle.backend.raft.peer.log.LogLimits;
import io.binnacle.backend.raft.peer.membership.MemberChange;
import io.binnacle.backend.raft.peer.membership.MemberIdentity;
import io.binnacle.backend.raft.peer.status.RaftStatus;
import io.binnacle.backend.raft.tls.TestNetwork;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Member;
import io.binnacle.spi.storage.Membership;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.testing.Polling;
import io.binnacle.testing.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Interrupts changes of the member `x`. A step is a log entry of the change, which the leader has
/// written and no other member has received.
@Tag(Tier.FULL)
class InterruptedMemberChangeTest {
  private static final Duration ELECTION_TIMEOUT = Duration.ofMillis(600);

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Cluster cluster;

  enum Change {
    /// The registration, two entries that renew the configuration, and two that add the voter.
    JOIN(5),
    /// Two entries that remove the learner, and two that add the voter.
    PROMOTE(4),
    /// Two entries that remove the voter, and one that removes the registration.
    REMOVE(3);

    private final int steps;

    Change(int steps) {
      this.steps = steps;
    }
  }

  enum Victim {
    LEADER,
    SUBJECT,
    BOTH
  }

  InterruptedMemberChangeTest(@TempDir Path directory) throws Exception {
    cluster = new Cluster(directory, LogLimits.DEFAULT, Duration.ZERO, ELECTION_TIMEOUT);
  }

  @AfterEach
  void close() throws InterruptedException {
    interruptChanges();
    cluster.close();
  }

  @ParameterizedTest
  @CsvSource({"JOIN,5,BOTH", "PROMOTE,4,LEADER"})
  void theSecondVoterVotesBeforeItsChangeIsComplete(Change change, int step, Victim victim)
      throws Exception {
    interruptAndRepeat(1, change, step, victim);
  }

  static List<Arguments> steps() {
    List<Arguments> cases = new ArrayList<>();
    for (Change change : Change.values()) {
      for (int step = 1; step <= change.steps; step++) {
        cases.add(Arguments.of(3, change, step, Victim.LEADER));
        cases.add(Arguments.of(2, change, step, Victim.SUBJECT));
        // The entries that a single voter commits alone cannot be held back one by one.
        if (change == Change.REMOVE ? step == 1 : step >= change.steps - 2) {
          for (Victim victim : Victim.values()) {
            cases.add(Arguments.of(1, change, step, victim));
          }
        }
      }
    }
    return cases;
  }

  @ParameterizedTest(name = "{0} other voters, {1}, step {2}, {3} stopped")
  @MethodSource("steps")
  void anInterruptedChangeCanBeRepeated(int voters, Change change, int step, Victim victim)
      throws Exception {
    interruptAndRepeat(voters, change, step, victim);
  }

  @Test
  void aServerWithoutTheEndOfTheLogDoesNotVoteAndCanBeRemoved() throws Exception {
    begin(1);
    // The snapshot gives it all but a few entries.
    cluster.member("a").member().maintenance().purgeHistory();
    ReplicationBarrier barrier = barrierAt(1);
    Future<?> join = threads.submit(() -> cluster.join("x", false));
    barrier.awaitRejections(60);
    assertThat(voters()).containsExactly("a");
    assertThat(membership().joining()).extracting(Member::id).containsExactly("x");
    ClusterTest.put(cluster.member("a"), "/during", "1");

    repeat(() -> finish(Change.REMOVE));
    assertThatThrownBy(join::get).hasMessageContaining("removed from the cluster");
    assertThat(membership().joining()).isEmpty();
    barrier.lift();
  }

  @ParameterizedTest(name = "learner: {0}")
  @ValueSource(booleans = {false, true})
  void aServerJoinsAgainIfTheNextLeaderLacksTheEntryThatAddsIt(boolean learner) throws Exception {
    begin(3);
    membership().moveLeadership("b");
    assertReplicatesTo("c");
    ReplicationBarrier barrier = barrierAt(Change.JOIN.steps - 1);
    barrier.exempt("x");
    int port = TestNetwork.freePort();
    RaftBackend joiner = cluster.prepareJoin("x", learner, port, port);
    Future<?> _ =
        threads.submit(
            () -> {
              joiner.start();
              return joiner;
            });
    barrier.awaitRejections(1);
    repeat(() -> new RaftStatus(MemberInternals.division(joiner.member())).isBeingAdded());

    interruptChanges();
    cluster.stop("x");
    cluster.stop("b");
    barrier.lift();
    ClusterTest.put(cluster.member(cluster.leader()), "/in-the-next-term", "1");
    // No voter is added while another is down.
    cluster.start("b");
    cluster.start("x");

    repeat(() -> membership().members().size() == 4);
    assertReplicatesTo("x");
  }

  @Test
  void aBusyLeaderGivesUpOnANewVoterThatHasStopped() throws Exception {
    begin(1);
    cluster.join("x", true);
    ReplicationBarrier barrier = barrierAt(1);
    Future<?> promotion =
        threads.submit(
            () -> {
              membership().promote("x");
              return null;
            });
    barrier.awaitRejections(20);
    cluster.stop("x");
    barrier.lift();

    Polling.eventually(
        Duration.ofMinutes(2),
        () -> {
          repeat(
              () -> {
                ClusterTest.put(cluster.member("a"), "/load", "1");
                return true;
              });
          return promotion.isDone();
        });

    assertThatThrownBy(promotion::get).hasMessageContaining("stopped responding");
    cluster.join("y", false);
    assertThat(voters()).containsExactly("a", "y");
  }

  @Test
  void aNewJoinReplacesOneThatFailed() throws Exception {
    begin(1);
    MemberChange lost =
        new MemberChange.Add("x-lost", "x", "127.0.0.1:" + TestNetwork.freePort(), false);
    assertThatThrownBy(() -> cluster.member("a").member().membership().change(lost))
        .hasMessageContaining("cannot reach x");
    assertThat(membership().joining()).extracting(Member::reachable).containsExactly(false);
    assertThatThrownBy(() -> membership().promote("x")).hasMessageContaining("unreachable");

    cluster.join("x", false);
    assertThat(voters()).containsExactly("a", "x");
    assertThat(membership().joining()).isEmpty();
    assertThatThrownBy(() -> cluster.member("a").member().membership().change(lost))
        .hasMessageContaining("was removed");
  }

  @Test
  void aVoterIsReplacedOnlyWhenItHasStopped() throws Exception {
    begin(3);
    Optional<String> former = MemberIdentity.read(cluster.path("c")).map(MemberIdentity::member);
    MemberChange add =
        new MemberChange.Add("c-new", "c", "127.0.0.1:" + TestNetwork.freePort(), false, former);
    RaftMember follower = cluster.member("b").member();
    assertThatThrownBy(() -> follower.membership().change(add))
        .hasMessageContaining("still running");
    cluster.stop("c");
    for (int attempt = 0; attempt < 2; attempt++) {
      assertThatThrownBy(() -> follower.membership().change(add))
          .hasMessageContaining("cannot reach c");
      assertThat(voters()).containsExactly("a", "b");
    }
  }

  @Test
  void aLearnerStillFollowsAfterAnotherServerFailedToJoin() throws Exception {
    begin(1);
    cluster.join("learner", true);
    cluster.join("x", true);
    cluster.stop("learner");
    // Ratis waits for the stopped learner too, and then drops both.
    assertThatThrownBy(() -> membership().promote("x")).hasMessageContaining("stopped responding");
    repeat(() -> finish(Change.PROMOTE));
    cluster.start("learner");
    assertReplicatesTo("learner");
  }

  @Test
  void aFormerLeaderLearnsOfAJoinThatOverwritesItsLastEntry() throws Exception {
    begin(3);
    ClusterTest.put(cluster.member("a"), "/before", "1");
    String former = cluster.leader();
    RaftBackend leader = cluster.member(former);
    ReplicationBarrier barrier = barrierAt(1);
    var _ =
        threads.submit(
            () -> {
              ClusterTest.put(leader, "/uncommitted", "1");
              return null;
            });
    barrier.awaitRejections(1);
    cluster.stop(former);
    barrier.lift();
    // No voter could join while the former leader is down.
    cluster.join("x", true);

    Membership view = cluster.start(former).membership().orElseThrow();
    assertReplicatesTo(former);
    assertThat(view.joining()).isEmpty();
    assertThat(view.members()).hasSize(4);
  }

  @Test
  void aJoinFinishesUnderSteadyWrites() throws Exception {
    begin(1);
    RaftBackend leader = cluster.member("a");
    Future<?> join = threads.submit(() -> cluster.join("x", false));
    for (int i = 0; !join.isDone(); i++) {
      ClusterTest.put(leader, "/load/" + i, "1");
    }
    join.get();
    assertThat(voters()).containsExactly("a", "x");
  }

  private void interruptAndRepeat(int voters, Change change, int step, Victim victim)
      throws Exception {
    begin(voters);
    if (change != Change.JOIN) {
      cluster.join("x", change == Change.PROMOTE);
    }
    ClusterTest.put(cluster.member("a"), "/before", "1");
    String leader = cluster.leader();
    ReplicationBarrier barrier = barrierAt(step);
    Future<?> attempt =
        threads.submit(() -> change == Change.JOIN ? cluster.join("x", false) : finish(change));
    barrier.awaitRejections(1);

    List<String> stopped =
        switch (victim) {
          case LEADER -> List.of(leader);
          case SUBJECT -> List.of("x");
          case BOTH -> List.of(leader, "x");
        };
    boolean isJoining = change == Change.JOIN;
    if (isJoining && victim != Victim.LEADER) {
      interruptChanges();
    }
    stopped.forEach(cluster::stop);
    barrier.lift();
    // With the last entry of an addition pending, the two other voters are not a majority of four.
    if (voters == 3 && step < change.steps) {
      cluster.leader();
    }
    // A member that is being removed is needed only as one of two voters.
    restart(
        stopped.stream()
            .filter(name -> !name.equals("x") || change != Change.REMOVE || voters == 1)
            .toList(),
        change);
    if (isJoining && victim == Victim.LEADER) {
      attempt.get(1, TimeUnit.MINUTES);
    }

    repeat(() -> finish(change));
    repeat(
        () ->
            membership().joining().isEmpty()
                && voters().size() == (change == Change.REMOVE ? voters : voters + 1));
    String reader = change == Change.REMOVE ? "a" : "x";
    assertReplicatesTo(reader);
    assertThat(ClusterTest.read(cluster.member(reader), "/before")).isEqualTo("1");
  }

  /// Starts members at the same time, since each may wait for the other.
  private void restart(List<String> names, Change change) throws Exception {
    Map<String, FutureTask<RaftBackend>> starts = new LinkedHashMap<>();
    names.forEach(name -> starts.put(name, new FutureTask<>(() -> cluster.start(name))));
    starts.values().forEach(Thread.ofPlatform().daemon()::start);
    for (Map.Entry<String, FutureTask<RaftBackend>> start : starts.entrySet()) {
      try {
        start.getValue().get(1, TimeUnit.MINUTES);
      } catch (ExecutionException e) {
        // Its removal may complete during its startup.
        if (change != Change.REMOVE || !start.getKey().equals("x")) {
          throw e;
        }
      }
    }
  }

  /// Does what an administrator would, and returns whether the change is complete. A join needs no
  /// help.
  private boolean finish(Change change) throws StorageException {
    if (change == Change.PROMOTE) {
      membership().promote("x");
    } else if (change == Change.REMOVE) {
      cluster.member("a").member().requests().awaitAcknowledged(Deadline.usual());
      if (voters().contains("x") || !membership().joining().isEmpty()) {
        membership().remove("x");
      }
    }
    return voters().contains("x") == (change != Change.REMOVE);
  }

  private void begin(int voters) throws Exception {
    cluster.begin("a");
    repeat(() -> voters().contains("a"));
    for (String name : List.of("b", "c").subList(0, voters - 1)) {
      cluster.join(name, false);
    }
  }

  private ReplicationBarrier barrierAt(int step) throws StorageException {
    long last =
        membership().members().stream()
            .mapToLong(member -> member.appliedIndex() + member.lag())
            .max()
            .orElseThrow();
    return ReplicationBarrier.at(membership().cluster(), last + step);
  }

  private void assertReplicatesTo(String name) throws Exception {
    ClusterTest.put(cluster.member("a"), "/after", "2");
    repeat(() -> ClusterTest.read(cluster.member(name), "/after").equals("2"));
  }

  private void interruptChanges() throws InterruptedException {
    threads.shutdownNow();
    assertThat(threads.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
  }

  private Membership membership() {
    return cluster.member("a").membership().orElseThrow();
  }

  private List<String> voters() throws StorageException {
    return membership().members().stream()
        .filter(member -> member.role() != Member.Role.LEARNER)
        .map(Member::id)
        .toList();
  }

  private interface Attempt {
    boolean succeeds() throws StorageException;
  }

  private static void repeat(Attempt attempt) throws InterruptedException {
    Cluster.await(
        () -> {
          try {
            return attempt.succeeds();
          } catch (StorageException e) {
            return false;
          }
        });
  }
}
