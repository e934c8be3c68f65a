package io.binnacle.backend.raft.peer.lease;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LeaseDeadlinesTest {
  private static final int LEASES = 200_000;

  private final LeaseDeadlines deadlines = new LeaseDeadlines(1, Map.of());

  /// Each lease is renewed at its deadline, while another thread searches for expired ones.
  @Test
  void aLeaseThatWasRenewedIsNotFoundExpired() throws Exception {
    boolean[] renewed = new boolean[LEASES];
    boolean[] expired = new boolean[LEASES];
    AtomicBoolean done = new AtomicBoolean();
    FutureTask<Boolean> search =
        new FutureTask<>(
            () -> {
              while (!done.get()) {
                for (long lease : deadlines.findExpired()) {
                  expired[(int) lease] = true;
                  deadlines.remove(lease);
                }
              }
              return true;
            });
    Thread.ofPlatform().daemon().start(search);
    for (int lease = 0; lease < LEASES; lease++) {
      deadlines.add(lease, 0);
      renewed[lease] = deadlines.renewIfAlive(lease, TimeUnit.HOURS.toMillis(1));
      deadlines.remove(lease);
    }
    done.set(true);
    search.get(1, TimeUnit.MINUTES);

    assertThat(IntStream.range(0, LEASES).filter(lease -> renewed[lease] && expired[lease]))
        .isEmpty();
  }
}
