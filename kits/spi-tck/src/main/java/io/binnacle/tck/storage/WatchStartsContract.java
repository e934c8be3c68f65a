package io.binnacle.tck.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.storage.ChangeBatch;
import io.binnacle.spi.storage.StorageException;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests the start of watches at older, current and future revisions.
abstract class WatchStartsContract extends ContractGroup {

  @Test
  void aWatchBeginsAfterItsRevision() throws StorageException {
    put("/a", "1");
    long second = put("/a", "2");
    long third = put("/a", "3");
    RecordingWatch watch = watch(ALL, second);
    assertThat(watch.awaitChanges(1).getFirst().revision()).isEqualTo(third);
  }

  @Test
  void aWatchFromZeroDeliversAllChanges() throws StorageException {
    long first = put("/a", "1");
    put("/a", "2");
    RecordingWatch watch = watch(ALL, 0);
    List<ChangeBatch> changes = watch.awaitChanges(2);
    assertThat(changes.getFirst().revision()).isEqualTo(first);
    assertThat(changes).hasSize(2);
  }

  @Test
  void aWatchFromZeroDeliversAllChangesAfterTheCompactedRevision() throws StorageException {
    put("/a", "1");
    long second = put("/a", "2");
    long third = put("/a", "3");
    backend().maintenance().compact(second);
    RecordingWatch watch = watch(ALL, 0);
    List<ChangeBatch> changes = watch.awaitRevision(third);
    assertThat(changes.stream().map(ChangeBatch::revision)).containsExactly(third);
  }

  @Test
  void aWatchFromAFutureRevisionSkipsEarlierChanges() throws StorageException {
    long newest = put("/a", "1");
    RecordingWatch watch = watch(ALL, newest + 2);
    put("/a", "2");
    put("/a", "3");
    long third = put("/a", "4");
    assertThat(watch.awaitChanges(1).stream().map(ChangeBatch::revision)).containsExactly(third);
  }

  @Test
  void aWatchFromAFutureRevisionReportsProgressWhenItIsReached() throws StorageException {
    long next = put("/a", "1") + 1;
    RecordingWatch watch = watch(ALL, next);
    put("/a", "2");
    assertThat(watch.awaitRevision(next)).isEmpty();
  }

  @Test
  void aLongHistoryIsDeliveredCompletely() throws StorageException, InterruptedException {
    // Stores force concurrent commits to the disk together.
    ConcurrencyContract.inParallel(
        thread -> {
          for (int i = thread; i < 3000; i += ConcurrencyContract.THREADS) {
            put("/k" + i % 10, "v" + i);
          }
        });
    RecordingWatch watch = watch(ALL, 1);
    assertThat(watch.awaitRevision(revision())).hasSize(3000);
  }

  @Test
  void aStartBelowTheCompactedRevisionIsRefused() throws StorageException {
    put("/a", "1");
    long second = put("/a", "2");
    put("/a", "3");
    backend().maintenance().compact(second);
    StorageException failure =
        assertRefused(StorageException.Code.COMPACTED, () -> watch(ALL, second - 1));
    assertThat(failure.revision()).isEqualTo(second);
    assertThat(watch(ALL, second).awaitChanges(1)).hasSize(1);
  }
}
