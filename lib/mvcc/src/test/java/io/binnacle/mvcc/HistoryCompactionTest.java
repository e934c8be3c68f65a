package io.binnacle.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.mvcc.memory.MemoryBackend;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HistoryCompactionTest {
  private static final Bytes KEY = Bytes.utf8("/key");
  private static final HistoryLimits TWELVE_HOURS = new HistoryLimits(Duration.ofHours(12), 100);

  private final MemoryBackend store = new MemoryBackend(System::nanoTime, Duration.ZERO);
  private long nanos;
  private long oldestThatFits;

  @BeforeEach
  void startStore() {
    store.start();
  }

  @AfterEach
  void closeStore() {
    store.close();
  }

  @Test
  void historyIsKeptForOneToTwoTimesTheAge() throws StorageException {
    HistoryCompaction compaction = startProcess();
    runForHours(compaction, 23);
    assertThat(retainedRevisions()).isEqualTo(24);
    for (int hour = 0; hour < 48; hour++) {
      runForHours(compaction, 1);
      assertThat(retainedRevisions()).isBetween(12L, 23L);
    }
  }

  @Test
  void historyFromBeforeARestartCountsAsNew() throws StorageException {
    runForHours(startProcess(), 10);
    nanos += Duration.ofDays(3).toNanos();

    HistoryCompaction restarted = startProcess();
    runForHours(restarted, 23);
    assertThat(store.maintenance().compactedRevision()).isZero();
    runForHours(restarted, 1);
    assertThat(retainedRevisions()).isEqualTo(12);
  }

  @Test
  void aStoreThatIsStoppedEveryEveningIsLimitedByItsRevisions() throws StorageException {
    for (int day = 0; day < 30; day++) {
      runForHours(startProcess(), 10);
    }
    assertThat(retainedRevisions()).isBetween(100L, 110L);
  }

  @Test
  void theSizeLimitDropsOnlyWhatDoesNotFit() throws StorageException {
    HistoryCompaction compaction = startProcess();
    runForHours(compaction, 9);
    oldestThatFits = 3;
    runForHours(compaction, 1);
    assertThat(store.maintenance().compactedRevision()).isEqualTo(3);
  }

  private HistoryCompaction startProcess() {
    return new HistoryCompaction(
        store, TWELVE_HOURS, Optional.of(() -> oldestThatFits), () -> nanos);
  }

  /// Writes one revision in each hour.
  private void runForHours(HistoryCompaction compaction, int hours) throws StorageException {
    for (int hour = 0; hour < hours; hour++) {
      List<Change> put = List.of(new Change.Put(KEY, KEY, 0));
      store.store().commit(new Commit(List.of(), put, Deadline.usual()));
      nanos += Duration.ofHours(1).toNanos();
      compaction.compactIfDue();
    }
  }

  private long retainedRevisions() throws StorageException {
    return store.maintenance().status().revision() - store.maintenance().compactedRevision();
  }
}
