package io.binnacle.backend.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.storage.BackupReader;
import io.binnacle.apimachinery.storage.BackupWriter;
import io.binnacle.apimachinery.storage.DirectorySize;
import io.binnacle.backend.raft.peer.log.LogLimits;
import io.binnacle.mvcc.EntryTree;
import io.binnacle.mvcc.HistoryLimits;
import io.binnacle.mvcc.StoreRevision;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Salvage;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import io.binnacle.testing.Tier;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A backup that comes into the log in several parts.
@Tag(Tier.FULL)
class RestoreTest {
  private static final int KEYS = 450;
  private static final int VALUE_BYTES = 10_000;

  /// A snapshot is due after two thirds of the backup, and no second one.
  private static final LogLimits LIMITS = new LogLimits(100_000, 3_000_000, 8 << 20);

  @TempDir private Path directory = Path.of("unset");

  private RaftBackend backend() {
    return TestMembers.backend(
        directory, HistoryLimits.NONE, LIMITS, Optional.empty(), (_, _) -> {});
  }

  private static StoreRevision state() {
    List<Entry> entries =
        IntStream.range(0, KEYS)
            .mapToObj(i -> Bytes.utf8("/%04d".formatted(i)))
            .map(key -> new Entry(key, Bytes.wrap(new byte[VALUE_BYTES]), 2, 2, 1, 0))
            .toList();
    return new StoreRevision(7, EntryTree.of(entries), List.of());
  }

  private static byte[] backup() throws StorageException {
    ByteArrayOutputStream backup = new ByteArrayOutputStream();
    BackupWriter.write(backup, sink -> state().snapshot(Map.of(), sink));
    return backup.toByteArray();
  }

  /// Only the checksum reveals this damage in the last value.
  private static byte[] damagedBackup() throws StorageException {
    byte[] backup = backup();
    backup[backup.length - VALUE_BYTES / 2] ^= 1;
    return backup;
  }

  private static void assertCorrupt(ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            StorageException.class,
            e -> assertThat(e.reason()).isEqualTo(StorageException.Code.CORRUPT))
        .hasMessageContaining("its checksum does not match");
  }

  /// Starts the store, checks its state, and returns the size of its log.
  private long startWithWholeState() throws Exception {
    RaftBackend backend = backend();
    backend.start();
    try {
      assertThat(backend.maintenance().status().keys()).isEqualTo(KEYS);
      assertThat(backend.maintenance().hash(7).digest()).isEqualTo(state().hash());
    } finally {
      backend.close();
    }
    return DirectorySize.of(directory.resolve("log"));
  }

  @Test
  void aBackupIsWrittenToDiskWhileItIsRead() throws Exception {
    byte[] backup = backup();
    AtomicLong onDiskHalfway = new AtomicLong();
    InputStream probe =
        new InputStream() {
          @Override
          public int read() throws IOException {
            onDiskHalfway.set(DirectorySize.of(directory));
            return -1;
          }

          @Override
          public int read(byte[] bytes, int from, int count) throws IOException {
            return read();
          }
        };
    int half = backup.length / 2;
    List<InputStream> parts =
        List.of(
            new ByteArrayInputStream(backup, 0, half),
            probe,
            new ByteArrayInputStream(backup, half, backup.length - half));

    backend()
        .maintenance()
        .restore(BackupReader.open(new SequenceInputStream(Collections.enumeration(parts))), 0);

    assertThat(onDiskHalfway).hasValueGreaterThan(half * 9L / 10);
    ByteArrayOutputStream salvaged = new ByteArrayOutputStream();
    BackupWriter.write(salvaged, backend().maintenance().recovery().orElseThrow()::salvage);
    assertThat(salvaged.toByteArray()).isEqualTo(backup);
  }

  @Test
  void damageAtTheEndOfABackupLeavesTheDirectoryEmpty() {
    assertCorrupt(
        () ->
            backend()
                .maintenance()
                .restore(BackupReader.open(new ByteArrayInputStream(damagedBackup())), 0));

    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void nothingOfADamagedSavedBackupTakesEffect() throws Exception {
    Path saved = Files.write(directory.resolve("restore"), damagedBackup());
    assertThat(backend().maintenance().verification().orElseThrow().verify())
        .singleElement()
        .asString()
        .contains("checksum");
    ByteArrayOutputStream salvaged = new ByteArrayOutputStream();
    assertCorrupt(
        () ->
            BackupWriter.write(
                salvaged, backend().maintenance().recovery().orElseThrow()::salvage));
    assertThatThrownBy(
            () ->
                BackupReader.readEntries(new ByteArrayInputStream(salvaged.toByteArray()), _ -> {}))
        .isInstanceOf(StorageException.class);
    RaftBackend failing = backend();
    assertCorrupt(failing::start);
    failing.close();
    assertThat(DirectorySize.of(directory.resolve("log"))).isLessThan(KEYS * VALUE_BYTES / 2);

    Files.write(saved, backup());
    startWithWholeState();
  }

  @Test
  void aSavedBackupThatIsAlreadyAppliedIsNotProposedAgain() throws Exception {
    Path saved = Files.write(directory.resolve("restore"), backup());
    long logBytes = startWithWholeState();
    Files.write(saved, backup());

    assertThat(startWithWholeState()).isLessThan(logBytes + KEYS * VALUE_BYTES / 2);
    assertThat(saved).doesNotExist();
  }

  @Test
  void aSnapshotInTheMiddleOfARestoreLostTheEarlierPartsAtTheNextStart() throws Exception {
    StoreRevision state = state();
    Salvage whole = new Salvage(7, KEYS, state.hash(), Optional.empty());
    RaftBackend restored = backend();
    restored.maintenance().restore(BackupReader.open(new ByteArrayInputStream(backup())), 0);
    assertThat(
            BackupWriter.write(
                OutputStream.nullOutputStream(),
                restored.maintenance().recovery().orElseThrow()::salvage))
        .isEqualTo(whole);
    restored.start();
    restored.close();

    startWithWholeState();
    assertThat(
            BackupWriter.write(
                OutputStream.nullOutputStream(),
                backend().maintenance().recovery().orElseThrow()::salvage))
        .isEqualTo(whole);
  }
}
