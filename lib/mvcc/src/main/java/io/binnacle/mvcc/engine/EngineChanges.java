package io.binnacle.mvcc.engine;

import io.binnacle.mvcc.commit.Row;
import io.binnacle.mvcc.commit.RowHistory;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.StorageEngine;
import io.binnacle.spi.storage.StorageException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Reads changes from the engine, without their separate values. Thread-safe.
record EngineChanges(OpenEngine engine, EngineValues values) implements RowHistory.Reader {
  private static final int CHUNK_ROWS = 500;

  /// Returns the changes of the next few whole revisions above `after`, in the order of the
  /// commits.
  List<Row> chunk(long after, long upTo) throws StorageException {
    List<Row> rows = new ArrayList<>();
    engine.scan(
        Layout.key(Layout.CHANGE, after + 1),
        Layout.key(Layout.CHANGE, upTo + 1),
        stored -> {
          if (rows.size() >= CHUNK_ROWS
              && Layout.numberIn(stored.key()) != rows.getLast().revision()) {
            return false;
          }
          rows.add(values.decode(stored).row());
          return true;
        });
    rows.sort(Comparator.comparingLong(Row::revision).thenComparingInt(Row::position));
    return rows;
  }

  /// Rows may be missing if a compaction overtakes the call, which the timeline checks afterward.
  @Override
  public RowHistory.Changes changes(KeyRange range, long after, long upTo) throws StorageException {
    List<Row> rows = chunk(after, upTo);
    List<RowHistory.RowWithPrevious> changes = new ArrayList<>();
    for (Row row : rows) {
      if (range.contains(row.key())) {
        changes.add(new RowHistory.RowWithPrevious(row, previous(row)));
      }
    }
    return new RowHistory.Changes(changes, rows.isEmpty() ? upTo : rows.getLast().revision());
  }

  private Optional<Row> previous(Row row) throws StorageException {
    Optional<StorageEngine.Row> stored =
        row.previousRevision() == 0
            ? Optional.empty()
            : engine.get(Layout.key(Layout.CHANGE, row.previousRevision(), row.key()));
    return stored.isEmpty() ? Optional.empty() : Optional.of(values.decode(stored.get()).row());
  }

  /// Reads the changes up to a revision with their values.
  ///
  /// @throws StorageException `CORRUPT` at the first that is damaged
  void verify(long upTo) throws StorageException {
    engine.scan(
        Layout.key(Layout.CHANGE, 0),
        Layout.key(Layout.CHANGE, upTo + 1),
        stored -> {
          Optional<EngineValues.Value> value = EngineValues.of(values.decode(stored).row().value());
          if (value.isPresent()) {
            value.get().read();
          }
          return true;
        });
  }
}
