package io.binnacle.tck.engine;

import static io.binnacle.tck.engine.Stores.commit;
import static io.binnacle.tck.engine.Stores.get;
import static io.binnacle.tck.engine.Stores.putting;
import static io.binnacle.tck.engine.Stores.rows;
import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.mvcc.Backup;
import io.binnacle.mvcc.HistoryLimits;
import io.binnacle.mvcc.engine.EngineBackend;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Maintenance;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.SnapshotHeader;
import io.binnacle.spi.storage.SnapshotSource;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageException.Code;
import io.binnacle.spi.value.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What the store on an engine does beyond the storage contract.
class EngineStoreTest {
  private static final String OLD = "old".repeat(100);
  private static final String NEW = "new".repeat(100);

  @TempDir private Path directory = Path.of("unset");
  private final List<String> failures = new CopyOnWriteArrayList<>();
  private volatile Optional<Exception> fault = Optional.empty();

  private EngineBackend startFaulty() throws StorageException {
    FileEngine engine =
        new FileEngine(directory) {
          @Override
          public synchronized List<Row> read(Bytes start, Bytes end, int limit) throws IOException {
            if (fault.orElse(null) instanceof IOException failure) {
              throw failure;
            }
            return super.read(start, end, limit);
          }

          @Override
          public synchronized void write(List<Row> puts, List<Bytes> deletes) throws Exception {
            if (fault.isPresent()) {
              throw fault.get();
            }
            super.write(puts, deletes);
          }
        };
    EngineBackend store =
        new EngineBackend(
            engine,
            new EngineBackend.Options(
                directory, HistoryLimits.NONE, 1 << 20, (reason, _) -> failures.add(reason)));
    store.start();
    return store;
  }

  private void writeTwoVersions() throws StorageException {
    try (EngineBackend store = Stores.start(directory)) {
      commit(store, putting("/a", OLD));
      commit(store, putting("/a", NEW));
    }
  }

  private static void assertFails(Code code, String message, ThrowingCallable call) {
    assertThatThrownBy(call)
        .hasMessageContaining(message)
        .isInstanceOfSatisfying(
            StorageException.class, e -> assertThat(e.reason()).isEqualTo(code));
  }

  @Test
  void compactedRowsAreDeletedInTheBackground() throws Exception {
    writeTwoVersions();
    try (EngineBackend store = Stores.start(directory)) {
      commit(store, putting("/b", "1"));
      store.maintenance().compact(commit(store, new Change.Delete(Bytes.utf8("/b"))));

      eventually(() -> rows(directory, 'c').size() == 1 && rows(directory, 'v').size() == 1);
    }
    try (EngineBackend store = Stores.start(directory)) {
      assertThat(store.store().revision(Consistency.LOCAL)).isEqualTo(5);
      assertThat(get(store, "/a", ReadOptions.latest()).value().utf8()).isEqualTo(NEW);
    }
  }

  @Test
  void aCompactedValueKeepsItsRowWhileItIsHeldButNotAfterARestart() throws Exception {
    writeTwoVersions();
    try (EngineBackend store = Stores.start(directory)) {
      Bytes fromHistory = get(store, "/a", ReadOptions.at(2)).value();
      Bytes replacedLater = get(store, "/a", ReadOptions.latest()).value();
      store.maintenance().compact(commit(store, putting("/a", "short")));

      eventually(() -> rows(directory, 'c').size() == 1);

      assertThat(fromHistory.utf8()).isEqualTo(OLD);
      assertThat(replacedLater.utf8()).isEqualTo(NEW);
    }
    Stores.start(directory).close();
    assertThat(rows(directory, 'v')).isEmpty();
    assertThat(rows(directory, 'o')).isEmpty();
  }

  @Test
  void aPurgeMovesHeldValuesToTheHeap() throws Exception {
    writeTwoVersions();
    try (EngineBackend store = Stores.start(directory)) {
      Bytes held = get(store, "/a", ReadOptions.at(2)).value();
      store.maintenance().compact(3);

      store.maintenance().purging().orElseThrow().purgeHistory();

      assertThat(rows(directory, 'v'))
          .singleElement()
          .satisfies(file -> assertThat(file).hasContent(NEW));
      assertThat(held.utf8()).isEqualTo(OLD);
    }
  }

  @Test
  void aFailedReadHasItsOwnCodeAndTheStoreContinues() throws Exception {
    writeTwoVersions();
    try (EngineBackend store = startFaulty()) {
      fault = Optional.of(new IOException("disk I/O error"));
      assertFails(Code.ENGINE_FAILED, "disk I/O error", () -> get(store, "/a", ReadOptions.at(2)));
      assertFails(Code.ENGINE_FAILED, "disk I/O error", () -> store.maintenance().hash(3));

      fault = Optional.empty();
      assertThat(get(store, "/a", ReadOptions.at(2)).value().utf8()).isEqualTo(OLD);
      assertThat(failures).isEmpty();
    }
  }

  @Test
  void aRejectedWriteChangesNothingAndAnUnknownOutcomeStopsTheStore() throws Exception {
    try (EngineBackend store = startFaulty()) {
      fault = Optional.of(new StorageException(Code.NO_SPACE, "the disk is full"));
      assertFails(Code.NO_SPACE, "the disk is full", () -> commit(store, putting("/a", OLD)));
      fault = Optional.empty();
      assertThat(commit(store, putting("/a", NEW))).isEqualTo(2);

      fault = Optional.of(new IllegalStateException("fsync failed"));
      assertFails(Code.INDETERMINATE, "fsync failed", () -> commit(store, putting("/a", OLD)));

      eventually(() -> !failures.isEmpty());
      assertThat(failures).singleElement().asString().contains("fsync failed");
      assertThat(store.health().writable()).isFalse();
    }
  }

  @Test
  void everyDamagedOrMissingChangeAndValueIsFound() throws Exception {
    writeTwoVersions();
    try (EngineBackend store = Stores.start(directory)) {
      store.maintenance().compact(3);
      commit(store, putting("/b", OLD));
      commit(store, putting("/b", "1"), putting("/c", NEW));
      store.maintenance().defragment();
    }
    Maintenance.Verification verification =
        Stores.create(directory).maintenance().verification().orElseThrow();
    List<Path> files = new ArrayList<>(rows(directory, 'f'));
    files.addAll(rows(directory, 'c'));
    files.addAll(rows(directory, 'v'));
    assertThat(files).hasSize(8);

    for (Path file : files) {
      byte[] intact = Files.readAllBytes(file);
      byte[] damaged = intact.clone();
      damaged[damaged.length / 2] ^= 1;
      Files.write(file, damaged);
      assertThat(verification.verify())
          .as("%s", file)
          .singleElement()
          .asString()
          .contains("checksum");
      Files.delete(file);
      assertThat(verification.verify())
          .as("%s", file)
          .singleElement()
          .asString()
          .contains("damaged");
      Files.write(file, intact);
    }
    assertThat(verification.verify()).isEmpty();
  }

  @Test
  void aScrubFindsADamagedValueWhichIsNeverServed() throws Exception {
    writeTwoVersions();
    Files.writeString(rows(directory, 'v').getLast(), OLD);
    try (EngineBackend store = Stores.start(directory)) {
      assertThat(store.maintenance().scrubbing().orElseThrow().scrub())
          .isEqualTo(store.maintenance().fileProblems())
          .singleElement()
          .asString()
          .contains("/a at revision 3");
      assertFails(Code.CORRUPT, "checksum", () -> store.maintenance().hash(3));
    }
  }

  @Test
  void anEngineThatHasLostAllRowsIsNotANewStore() throws Exception {
    Stores.start(directory).close();
    Files.delete(rows(directory, 'f').getFirst());

    assertFails(Code.CORRUPT, "missing or empty", () -> Stores.start(directory));
  }

  @Test
  void anInterruptedRestoreDoesNotStartButCanBeRepeatedOnce() throws Exception {
    Bytes large = Bytes.wrap(new byte[3 << 20]);
    Backup lost =
        new Backup(9, new TreeMap<>(), List.of(new Entry(Bytes.utf8("/lost"), large, 9, 9, 1, 0)));
    SnapshotSource source = lost.source();
    SnapshotSource killed =
        new SnapshotSource() {
          @Override
          public SnapshotHeader header() {
            return source.header();
          }

          @Override
          public Optional<Entry> next() throws StorageException {
            return Optional.of(
                source.next().orElseThrow(() -> new IllegalStateException("killed")));
          }
        };
    Maintenance files = Stores.create(directory).maintenance();
    assertThatThrownBy(() -> files.restore(killed, 0)).hasMessage("killed");
    assertFails(Code.CORRUPT, "has not finished", () -> Stores.start(directory));

    files.restore(new Backup(7, new TreeMap<>(), List.of()).source(), 0);

    assertThat(rows(directory, 'v')).isEmpty();
    assertFails(Code.UNSUPPORTED, "already holds a store", () -> files.restore(lost.source(), 0));
    try (EngineBackend store = Stores.start(directory)) {
      assertThat(store.store().revision(Consistency.LOCAL)).isEqualTo(7);
    }
  }
}
