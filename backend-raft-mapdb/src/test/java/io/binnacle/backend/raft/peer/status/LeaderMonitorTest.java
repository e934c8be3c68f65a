package io.binnacle.backend.raft.peer.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.spi.storage.StorageException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LeaderMonitorTest {
  private Optional<String> leader = Optional.empty();
  private int requests;
  private boolean isOnlyVoter;
  private final LeaderMonitor monitor =
      new LeaderMonitor(() -> leader, () -> isOnlyVoter, List::of);

  private int request() throws StorageException {
    return monitor.run(
        () -> {
          requests++;
          if (leader.isEmpty()) {
            throw new StorageException(StorageException.Code.NO_LEADER, "nobody leads");
          }
          return requests;
        });
  }

  private void assertFails(boolean lasting) {
    assertThatThrownBy(this::request)
        .isInstanceOfSatisfying(
            StorageException.class,
            e -> {
              assertThat(e.reason()).isEqualTo(StorageException.Code.NO_LEADER);
              assertThat(e.isLasting()).isEqualTo(lasting);
            });
  }

  @Test
  void theOnlyVoterNeverBlamesOtherMembers() {
    isOnlyVoter = true;
    leader = Optional.empty();
    for (int i = 0; i < 100; i++) {
      monitor.poll();
    }
    assertFails(/* lasting= */ false);
    assertThatThrownBy(this::request).hasMessageContaining("starting, overloaded or was paused");
  }

  @Test
  void requestsAreRejectedAtOnceWhenNoElectionCanBeUnderWay() throws Exception {
    for (int half = 1; half < 10; half++) {
      monitor.poll();
      assertFails(false);
    }
    assertThat(requests).isEqualTo(9);
    monitor.poll();
    assertFails(true);
    assertThat(requests).as("no request was made").isEqualTo(9);
    leader = Optional.of("b");
    assertThat(request()).as("no poll is needed to go on").isEqualTo(10);
    monitor.poll();
    leader = Optional.empty();
    assertFails(false);
  }

  @Test
  void aRequestThatWaitedUntilTheLeaderWasMissingFailsForLong() {
    assertThatThrownBy(
            () ->
                monitor.run(
                    () -> {
                      for (int half = 0; half < 10; half++) {
                        monitor.poll();
                      }
                      throw new StorageException(StorageException.Code.NO_LEADER, "nobody leads");
                    }))
        .isInstanceOfSatisfying(StorageException.class, e -> assertThat(e.isLasting()).isTrue());
  }
}
