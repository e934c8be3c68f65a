package io.binnacle.backend.h2;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.backend.h2.sql.Tables;
import io.binnacle.mvcc.HistoryLimits;
import io.binnacle.mvcc.commit.Row;
import io.binnacle.mvcc.commit.RowHistory;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The size of the history in the tables, and reads of a part of it.
class LongHistoryTest {
  private static final int VALUE_BYTES = 300_000;
  private static final Bytes A = Bytes.utf8("/a");
  private static final Bytes B = Bytes.utf8("/b");

  /// Sorts last only if bytes are compared without a sign.
  private static final Bytes LAST = Bytes.utf8("/é");

  @TempDir private Path directory = Path.of("unset");

  @Test
  void theSizeLimitCountsHistoryFromBeforeARestart() throws SpiException {
    H2Backend store = open(HistoryLimits.NONE);
    long newest = 0;
    for (int i = 0; i < 10; i++) {
      newest = put(store, A);
    }
    long threeVersions = 3L * (A.length() + VALUE_BYTES);
    assertThat(store.engine().state().oldestRevisionWithin(3 * threeVersions)).isZero();
    assertThat(store.engine().state().oldestRevisionWithin(threeVersions)).isEqualTo(newest - 3);
    store.close();

    H2Backend limited = open(new HistoryLimits(Duration.ofHours(12), 0, threeVersions));
    Deadline deadline = Deadline.after(Duration.ofMinutes(1));
    while (limited.maintenance().compactedRevision() == 0 && !deadline.passed()) {
      LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
    }
    assertThat(limited.maintenance().compactedRevision()).isEqualTo(newest - 3);
    limited.close();
  }

  @Test
  void theTablesReturnOnlyTheRangeAndEndWithAWholeRevision() throws SpiException, IOException {
    H2Backend store = open(HistoryLimits.NONE);
    long first = put(store, A, B);
    put(store, LAST);
    long last = put(store, A);
    store.close();

    try (Tables tables = Tables.open(directory)) {
      RowHistory.Changes ofOneKey = tables.changes(KeyRange.single(A), 0, last, Long.MAX_VALUE);
      assertThat(rows(ofOneKey).map(Row::revision)).containsExactly(first, last);
      assertThat(ofOneKey.rows().getLast().previous().map(Row::revision)).contains(first);
      assertThat(
              rows(tables.changes(KeyRange.all().from(B), 0, last, Long.MAX_VALUE)).map(Row::key))
          .containsExactly(B, LAST);

      RowHistory.Changes limited = tables.changes(KeyRange.all(), 0, last, 1);
      assertThat(rows(limited).map(Row::key)).containsExactly(A, B);
      assertThat(limited.end()).isEqualTo(first);
    }
  }

  @Test
  void anOldStateIsRestoredFromChangesThatTakeSeveralReads() throws SpiException {
    H2Backend store = open(HistoryLimits.NONE);
    long old = put(store, A, B);
    store.store().commit(new Commit(List.of(), List.of(new Change.Delete(B)), Deadline.usual()));
    for (int i = 0; i < 10; i++) {
      put(store, A);
    }
    put(store, B, LAST);
    put(store, LAST);
    store.close();

    // After a restart, only the newest revision is in memory.
    H2Backend restarted = open(HistoryLimits.NONE);
    ReadOptions then = ReadOptions.at(old);
    assertThat(restarted.store().read(A, then).entry().map(Entry::modRevision)).contains(old);
    assertThat(restarted.store().read(B, then).entry().map(Entry::modRevision)).contains(old);
    assertThat(restarted.store().read(LAST, then).entry()).isEmpty();
    restarted.close();
  }

  private static Stream<Row> rows(RowHistory.Changes changes) {
    return changes.rows().stream().map(RowHistory.RowWithPrevious::row);
  }

  private H2Backend open(HistoryLimits limits) throws SpiException {
    H2Backend store = new H2Backend(directory, limits, (_, _) -> {});
    store.start();
    return store;
  }

  private static long put(H2Backend store, Bytes... keys) throws StorageException {
    List<Change> puts =
        Stream.of(keys)
            .<Change>map(key -> new Change.Put(key, Bytes.wrap(new byte[VALUE_BYTES]), 0))
            .toList();
    return store.store().commit(new Commit(List.of(), puts, Deadline.usual())).revision();
  }
}
