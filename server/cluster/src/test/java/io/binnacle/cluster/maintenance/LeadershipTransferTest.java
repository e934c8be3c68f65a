package io.binnacle.cluster.maintenance;

import static io.binnacle.spi.storage.Member.Role.FOLLOWER;
import static io.binnacle.spi.storage.Member.Role.LEADER;
import static io.binnacle.spi.storage.Member.Role.LEARNER;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.storage.Member;
import io.binnacle.testing.Polling;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class LeadershipTransferTest {
  private static final Member A = reachable("a", LEADER, 0);
  private static final Member B = reachable("b", FOLLOWER, 5);
  private static final Member C = reachable("c", FOLLOWER, 2);
  private static final Member DOWN = new Member("down", "down:2380", FOLLOWER, 0, 0, false);
  private static final Member NO_VOTER = reachable("learner", LEARNER, 0);

  private final FakeMembership membership = new FakeMembership();

  private static Member reachable(String id, Member.Role role, long lag) {
    return new Member(id, id + ":2380", role, 10 - lag, lag);
  }

  private List<String> requestsWith(Member... members) throws InterruptedException {
    membership.members = List.of(members);
    new LeadershipTransfer(membership, Duration.ofMinutes(1)).run();
    return membership.asked;
  }

  @Test
  void theReachableVoterWithTheLeastLagTakesOver() throws Exception {
    assertThat(requestsWith(A, B, C, DOWN, reachable("e", FOLLOWER, 9), NO_VOTER))
        .containsExactly("lead c");
  }

  @Test
  void aFollowerLeavesTheLeaderAlone() throws Exception {
    membership.self = "b";
    assertThat(requestsWith(A, B, C)).isEmpty();
  }

  @Test
  void nobodyTakesOverIfTheQuorumEndsWithThisMember() throws Exception {
    assertThat(requestsWith(A)).isEmpty();
    assertThat(requestsWith(A, B)).isEmpty();
    assertThat(requestsWith(A, B, NO_VOTER)).isEmpty();
    assertThat(requestsWith(A, B, DOWN)).isEmpty();
  }

  @Test
  void aTransferThatHangsIsInterrupted() throws Exception {
    AtomicBoolean wasInterrupted = new AtomicBoolean();
    membership.members = List.of(A, B, C);
    membership.duringTransfer =
        () -> {
          try {
            new CountDownLatch(1).await();
          } catch (InterruptedException e) {
            wasInterrupted.set(true);
          }
        };

    new LeadershipTransfer(membership, Duration.ofMillis(10)).run();

    Polling.eventually(wasInterrupted::get);
  }
}
