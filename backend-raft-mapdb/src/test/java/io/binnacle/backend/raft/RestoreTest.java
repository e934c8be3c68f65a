package io.binnacle.backend.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.backend.raft.peer.log.LogLimits;
import io.binnacle.mvcc.Backup;
import io.binnacle.mvcc.EntryTree;
import io.binnacle.mvcc.HistoryLimits;
import io.binnacle.mvcc.StoreRevision;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Salvage;
import io.binnacle.spi.value.Bytes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A backup that comes into the log in several parts.
class RestoreTest {
  private static final int KEYS = 450;
  private static final int VALUE_BYTES = 10_000;

  /// A snapshot is due after two thirds of the backup, and no second one.
  private static final LogLimits LIMITS = new LogLimits(100_000, 3_000_000, 8 << 20);

  @TempDir private Path directory = Path.of("unset");

  private RaftBackend backend() {
    return new RaftBackend(
        directory, HistoryLimits.NONE, Duration.ZERO, LIMITS, Optional.empty(), (_, _) -> {});
  }

  @Test
  void aSnapshotInTheMiddleOfARestoreLostTheEarlierPartsAtTheNextStart() throws Exception {
    List<Entry> entries =
        IntStream.range(0, KEYS)
            .mapToObj(i -> Bytes.utf8("/%04d".formatted(i)))
            .map(key -> new Entry(key, Bytes.wrap(new byte[VALUE_BYTES]), 2, 2, 1, 0))
            .toList();
    StoreRevision state = new StoreRevision(7, EntryTree.of(entries), List.of());
    Salvage whole = new Salvage(7, KEYS, state.hash(), Optional.empty());
    ByteArrayOutputStream backup = new ByteArrayOutputStream();
    Backup.write(state, Map.of(), backup);
    RaftBackend restored = backend();
    restored.maintenance().restore(new ByteArrayInputStream(backup.toByteArray()), 0);
    assertThat(restored.maintenance().salvage(OutputStream.nullOutputStream())).isEqualTo(whole);
    restored.start();
    restored.close();

    RaftBackend again = backend();
    again.start();
    try {
      assertThat(again.maintenance().status().keys()).isEqualTo(KEYS);
      assertThat(again.maintenance().hash(7).digest()).isEqualTo(state.hash());
    } finally {
      again.close();
    }
    assertThat(backend().maintenance().salvage(OutputStream.nullOutputStream())).isEqualTo(whole);
  }
}
