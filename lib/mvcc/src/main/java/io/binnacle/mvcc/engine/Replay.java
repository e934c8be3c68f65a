package io.binnacle.mvcc.engine;

import io.binnacle.mvcc.EntryTree;
import io.binnacle.mvcc.StoreRevision;
import io.binnacle.mvcc.commit.HistorySize;
import io.binnacle.mvcc.commit.Row;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/// Rebuilds the newest state from the engine's changes, and checks that none is missing. Confined
/// to one thread.
final class Replay {
  /// The revision of an empty store.
  private static final long FIRST_REVISION = 1;

  private final SortedMap<Bytes, Entry> live = new TreeMap<>();
  private final HistorySize historySize = new HistorySize();
  private long revision;

  /// How many more changes the current revision has.
  private int awaitedChanges;

  private Replay(long revision) {
    this.revision = revision;
  }

  /// @throws StorageException `CORRUPT` if a row is damaged or missing
  static Replay of(OpenEngine engine, EngineValues values) throws StorageException {
    Replay replay = new Replay(Math.max(FIRST_REVISION, engine.get(Layout.Setting.CLEANED)));
    Bytes history = Layout.key(Layout.CHANGE, replay.revision + 1);
    engine.scan(
        Layout.key(Layout.CHANGE, 0),
        history,
        stored -> {
          Row row = values.decode(stored).row();
          replay.live.put(row.key(), row.entry(UnaryOperator.identity()));
          return true;
        });
    long expected = engine.get(Layout.Setting.KEYS_AT_CLEANED);
    if (replay.live.size() != expected) {
      throw Layout.damaged(
          "it has %d of %d keys at revision %d"
              .formatted(replay.live.size(), expected, replay.revision));
    }
    engine.scan(
        history,
        Layout.end(Layout.CHANGE),
        stored -> {
          replay.apply(values.decode(stored));
          return true;
        });
    if (replay.awaitedChanges != 0 || replay.revision < engine.get(Layout.Setting.COMPACTED)) {
      throw replay.incomplete();
    }
    return replay;
  }

  private void apply(Layout.StoredChange change) throws StorageException {
    Row row = change.row();
    if (awaitedChanges == 0) {
      revision++;
      awaitedChanges = change.siblings();
    }
    if (row.revision() != revision) {
      throw incomplete();
    }
    awaitedChanges--;
    Entry replaced =
        row.deleted()
            ? live.remove(row.key())
            : live.put(row.key(), row.entry(UnaryOperator.identity()));
    if (replaced != null) {
      historySize.add(revision, replaced);
    }
  }

  private StorageException incomplete() {
    return Layout.damaged("changes are missing from revision " + revision + " on");
  }

  StoreRevision newest() {
    return new StoreRevision(revision, EntryTree.of(List.copyOf(live.values())), List.of());
  }

  HistorySize historySize() {
    return historySize;
  }
}
