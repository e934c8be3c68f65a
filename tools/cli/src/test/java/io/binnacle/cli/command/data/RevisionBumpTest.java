package io.binnacle.cli.command.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.testing.TestRun;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RevisionBumpTest {
  private static final Instant NOW = Instant.parse("2027-01-05T12:00:00Z");

  private static long restore(long revision, Instant now) throws Exception {
    return revision + RevisionBump.byClock(Clock.fixed(now, ZoneOffset.UTC)).amountFor(revision);
  }

  /// Each restore takes any backup so far, also one of an earlier restore.
  @Test
  void everyRestoreStartsAboveAllRevisionsBeforeIt() throws Exception {
    Random random = new Random(TestRun.current().seed(RevisionBumpTest.class));
    List<Long> backups = new ArrayList<>(List.of(1042L));
    long highest = 5_000_000_000L;
    Instant now = NOW;
    for (int i = 0; i < 1000; i++) {
      long revision = restore(backups.get(random.nextInt(backups.size())), now);
      assertThat(revision).isGreaterThan(highest).isLessThan(8_000_000_000_000L);

      int seconds = random.nextInt(1, 100_000);
      highest = revision + random.nextLong(10_000L * seconds);
      backups.add(random.nextLong(revision, highest + 1));
      now = now.plusSeconds(seconds);
    }
  }

  @Test
  void aClockThatIsBehindTheDataIsRejected() throws Exception {
    long revision = restore(1, NOW);

    assertThatThrownBy(() -> restore(revision, NOW.minusSeconds(1)))
        .hasMessageContainingAll("2027-01-05T11:59:59Z", "clock", "--revision-bump");
    assertThatThrownBy(() -> restore(1, Instant.EPOCH)).hasMessageContaining("clock");
  }
}
