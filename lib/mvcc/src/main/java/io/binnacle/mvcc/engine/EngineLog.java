package io.binnacle.mvcc.engine;

import io.binnacle.mvcc.commit.CommitLog;
import io.binnacle.mvcc.commit.Row;
import io.binnacle.mvcc.commit.StoreMutation;
import io.binnacle.mvcc.commit.WriteBatch;
import io.binnacle.spi.storage.StorageEngine;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageException.Code;
import io.binnacle.spi.value.Bytes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Writes each batch of commits as one batch of the engine.
record EngineLog(OpenEngine engine, EngineValues values) implements CommitLog {
  @Override
  public void append(WriteBatch batch) throws StorageException, IOException {
    Map<Long, Integer> siblings = new HashMap<>();
    batch
        .revisions()
        .forEach(revision -> siblings.put(revision.number(), revision.events().size()));
    List<StorageEngine.Row> puts = new ArrayList<>();
    List<Bytes> deletes = new ArrayList<>();
    Map<Layout.Setting, Long> settings = new EnumMap<>(Layout.Setting.class);
    for (StoreMutation mutation : batch.mutations()) {
      switch (mutation) {
        case StoreMutation.KeyChanged(Row row) ->
            puts.addAll(
                Layout.encode(
                    new Layout.StoredChange(row, siblings.getOrDefault(row.revision(), 0))));
        case StoreMutation.LeaseGranted(long id, long ttlMillis) -> {
          puts.add(Layout.encodeNumber(Layout.key(Layout.LEASE, id), ttlMillis));
          settings.put(Layout.Setting.LAST_LEASE, id);
        }
        case StoreMutation.LeaseEnded(long id) -> deletes.add(Layout.key(Layout.LEASE, id));
        case StoreMutation.HistoryCompacted(long revision) ->
            settings.put(Layout.Setting.COMPACTED, revision);
        case StoreMutation.QuotaSet(long bytes) -> settings.put(Layout.Setting.QUOTA, bytes);
      }
    }
    settings.forEach((setting, number) -> puts.add(Layout.encodeNumber(setting.key(), number)));
    try {
      engine.write(puts, deletes);
    } catch (StorageException e) {
      if (e.reason() == Code.INDETERMINATE) {
        throw new IOException(e.getMessage(), e);
      }
      throw e;
    }
    batch.revisions().forEach(values::written);
  }
}
