package io.binnacle.backend.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.storage.BackupWriter;
import io.binnacle.backend.raft.peer.log.LogLimits;
import io.binnacle.mvcc.HistoryLimits;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.value.Bytes;
import io.binnacle.testing.Tier;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The first snapshot of a member is damaged, so there is no older one to fall back on.
@Tag(Tier.FULL)
class DamagedOnlySnapshotTest {
  private static final Bytes BEFORE = Bytes.utf8("/before");
  private static final Bytes AFTER = Bytes.utf8("/after");
  private static final LogLimits LIMITS = new LogLimits(100_000, 24 << 10);

  @TempDir private Path directory = Path.of("unset");

  @BeforeEach
  void damageTheSnapshot() throws Exception {
    RaftBackend store = backend();
    store.start();
    try {
      store.store().commit(Commit.create(BEFORE, BEFORE));
      store.maintenance().defragment();
      store.store().commit(Commit.create(AFTER, AFTER));
    } finally {
      store.close();
    }
    for (Path snapshot : files("snapshot-.*mapdb")) {
      byte[] bytes = Files.readAllBytes(snapshot);
      bytes[100] ^= 1;
      Files.write(snapshot, bytes);
    }
  }

  @Test
  void theLogReplacesItAndAPurgeDeletesIt() throws Exception {
    assertThat(backend().maintenance().verification().orElseThrow().verify())
        .singleElement()
        .asString()
        .contains("no data is lost");
    assertThat(
            BackupWriter.write(
                    OutputStream.nullOutputStream(),
                    backend().maintenance().recovery().orElseThrow()::salvage)
                .keys())
        .isEqualTo(2);

    RaftBackend store = backend();
    store.start();
    try {
      assertThat(store.store().count(KeyRange.all(), ReadOptions.latest())).isEqualTo(2);
    } finally {
      store.close();
    }
    assertThat(files("snapshot-.*"))
        .singleElement()
        .matches(file -> file.startsWith(directory.resolve("damaged")));
    assertThat(backend().maintenance().verification().orElseThrow().verify()).isEmpty();

    RaftBackend purged = backend();
    purged.start();
    try {
      purged.maintenance().purging().orElseThrow().purgeHistory();
    } finally {
      purged.close();
    }
    assertThat(directory.resolve("damaged")).doesNotExist();
  }

  @Test
  void aLogThatEndsBeforeItDoesNotReplaceIt() throws Exception {
    Path snapshot = files("snapshot-.*mapdb").getFirst();
    // As if a leader had sent it to this member, which was far behind.
    Path later =
        Files.move(
            snapshot, snapshot.resolveSibling("snapshot-%016x-%016x.mapdb".formatted(1, 1000)));

    assertThat(backend().maintenance().verification().orElseThrow().verify())
        .singleElement()
        .asString()
        .contains("restore a backup");
    assertThatThrownBy(backend()::start).hasMessageContaining(later.toString());
    assertThat(later).exists();
  }

  private RaftBackend backend() {
    return TestMembers.backend(
        directory, HistoryLimits.NONE, LIMITS, Optional.empty(), (_, _) -> {});
  }

  private List<Path> files(String name) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files.filter(file -> String.valueOf(file.getFileName()).matches(name)).toList();
    }
  }
}
