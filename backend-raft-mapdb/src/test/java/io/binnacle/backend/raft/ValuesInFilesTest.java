package io.binnacle.backend.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.backend.raft.peer.log.LogLimits;
import io.binnacle.backend.raft.value.StoredValue;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.Condition;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.ListOptions;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import io.binnacle.testing.Tier;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The values of a member leave the heap for its log and its snapshots.
@Tag(Tier.FULL)
class ValuesInFilesTest {
  private static final int SEGMENT_BYTES = 64 << 10;
  private static final LogLimits LIMITS = new LogLimits(100_000, SEGMENT_BYTES);

  /// Around the limits for staying in the heap, for one row of a snapshot, and for a log file.
  private static final int[] LENGTHS = {10, 255, 256, 3000, 8128, 8129, 16_256, 70_000};

  private static final int KEYS = 24;

  private final Random random = new Random(1);
  private final Map<Bytes, Bytes> expected = new TreeMap<>();

  @SuppressWarnings("NullAway.Init")
  private Cluster cluster;

  @BeforeEach
  void start(@TempDir Path directory) throws Exception {
    cluster = new Cluster(directory, LIMITS);
    cluster.begin("a");
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void valuesStayReadableWhileTheyMoveToTheLogAndToSnapshots() throws Exception {
    Map<Bytes, Bytes> firstWritten = writeAllKeys();
    List<Entry> held = entries("a");
    closeLogFile();
    assertInFiles(held);
    assertThat(snapshots("a")).isEmpty();
    assertValues(held, firstWritten);

    // The held values are compacted, and all files that had them are deleted.
    for (int round = 0; round < 3; round++) {
      writeAllKeys();
      compact();
      snapshot();
      assertInFiles(entries("a"));
      assertValues(entries("a"), expected);
    }
    assertValues(held, firstWritten);

    writeAllKeys();
    List<Entry> newest = entries("a");
    closeLogFile();
    cluster.stop("a");
    cluster.start("a");
    assertValues(newest, expected);
    assertInFiles(entries("a"));
    assertValues(entries("a"), expected);
    assertThat(cluster.failure("a")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aMemberStopsAtADamagedValueAndItsNextStartRepairsTheSnapshot(boolean truncated)
      throws Exception {
    writeAllKeys();
    snapshot();
    writeAllKeys();
    snapshot();
    cluster.stop("a");
    cluster.start("a");
    List<Entry> entries = entries("a");
    Path newest = snapshots("a").getLast();
    try (RandomAccessFile file = new RandomAccessFile(newest.toFile(), "rw")) {
      long length = file.length();
      file.setLength(100);
      file.setLength(truncated ? 100 : length);
    }

    assertThatThrownBy(() -> assertValues(entries, expected))
        .isInstanceOf(UncheckedIOException.class);
    Cluster.await(() -> cluster.failure("a").isPresent());
    assertThat(cluster.failure("a").orElseThrow()).contains(newest.toString(), "restart");

    cluster.stop("a");
    cluster.start("a");
    assertValues(entries("a"), expected);
  }

  @Test
  void aNewMemberReadsFromTheSnapshotThatItReceivesAndFromItsOwnLog() throws Exception {
    writeAllKeys();
    cluster.member("a").maintenance().purging().orElseThrow().purgeHistory();

    cluster.join("b", /* learner= */ false);
    assertThat(snapshots("b")).hasSize(1);
    assertInFiles(entries("b"));
    assertValues(entries("b"), expected);

    writeAllKeys();
    closeLogFile();
    assertInFiles(entries("b"));
    assertValues(entries("b"), expected);
  }

  @Test
  void aPurgeClosesTheDeletedFilesThatHeldValuesWouldKeepOpen() throws Exception {
    Map<Bytes, Bytes> firstWritten = writeAllKeys();
    List<Entry> held = entries("a");
    closeLogFile();
    assertInFiles(held);
    writeAllKeys();
    compact();

    cluster.member("a").maintenance().purging().orElseThrow().purgeHistory();

    assertThat(held.stream().flatMap(entry -> StoredValue.of(entry.value()).stream()))
        .isNotEmpty()
        .allMatch(StoredValue::isOnlyInHeap);
    assertValues(held, firstWritten);
  }

  /// Writes each key, after a failed write of another value, and returns all values.
  private Map<Bytes, Bytes> writeAllKeys() throws StorageException {
    for (int i = 0; i < KEYS; i++) {
      int length = LENGTHS[random.nextInt(LENGTHS.length)];
      commit(List.of(new Condition(key(i), Long.MAX_VALUE)), key(i), value(length));
      put(key(i), length);
    }
    return Map.copyOf(expected);
  }

  private void put(Bytes key, int length) throws StorageException {
    Bytes value = value(length);
    commit(List.of(), key, value);
    expected.put(key, value);
  }

  /// Fills the open log file, and lets the member notice that it is closed.
  private void closeLogFile() throws StorageException {
    for (int i = 0; i < 3; i++) {
      commit(List.of(), Bytes.utf8("/filler"), value(SEGMENT_BYTES));
    }
  }

  private void commit(List<Condition> conditions, Bytes key, Bytes value) throws StorageException {
    List<Change> put = List.of(new Change.Put(key, value, 0));
    cluster.member("a").store().commit(new Commit(conditions, put, Deadline.usual()));
  }

  private void compact() throws StorageException {
    RaftBackend member = cluster.member("a");
    member.maintenance().compact(member.store().revision(Consistency.LOCAL));
  }

  /// Takes a snapshot, and waits until the values are in it.
  private void snapshot() throws Exception {
    Bytes marker = Bytes.utf8("/marker");
    commit(List.of(), marker, value(LENGTHS[3]));
    Bytes last =
        cluster
            .member("a")
            .store()
            .read(marker, ReadOptions.latest())
            .entry()
            .orElseThrow()
            .value();
    Cluster.await(
        () -> {
          cluster.member("a").runningMember().orElseThrow().maintenance().snapshot();
          return !StoredValue.of(last).orElseThrow().isOnlyInHeap();
        });
  }

  private List<Entry> entries(String member) throws StorageException {
    KeyRange keys = KeyRange.prefix(Bytes.utf8("/key/"));
    return cluster.member(member).store().list(keys, ListOptions.latest()).entries();
  }

  private static void assertInFiles(List<Entry> entries) throws InterruptedException {
    List<StoredValue> values = new ArrayList<>();
    for (Entry entry : entries) {
      if (entry.value().length() >= 256) {
        values.add(StoredValue.of(entry.value()).orElseThrow());
      }
    }
    Cluster.await(() -> values.stream().noneMatch(StoredValue::isOnlyInHeap));
  }

  private static void assertValues(List<Entry> entries, Map<Bytes, Bytes> values) {
    assertThat(entries).hasSameSizeAs(values.keySet());
    for (Entry entry : entries) {
      Bytes value = values.getOrDefault(entry.key(), Bytes.empty());
      assertThat(entry.value().equals(value)).as("%s", entry.key()).isTrue();
    }
  }

  private List<Path> snapshots(String member) throws IOException {
    try (Stream<Path> files = Files.walk(cluster.path(member))) {
      return files.filter(file -> file.toString().endsWith(".mapdb")).sorted().toList();
    }
  }

  private Bytes value(int length) {
    byte[] value = new byte[length];
    random.nextBytes(value);
    return Bytes.wrap(value);
  }

  private static Bytes key(int number) {
    return Bytes.utf8("/key/" + number);
  }
}
