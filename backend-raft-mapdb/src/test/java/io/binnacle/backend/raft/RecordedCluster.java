package io.binnacle.backend.raft;

import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.storage.BackupReader;
import io.binnacle.apimachinery.storage.BackupWriter;
import io.binnacle.backend.raft.peer.log.LogLimits;
import io.binnacle.backend.raft.tls.TestNetwork;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.FileProblem;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.LastGoodState;
import io.binnacle.spi.storage.ListOptions;
import io.binnacle.spi.storage.Member;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;

/// A cluster with small log files that remembers the writes which it has acknowledged.
final class RecordedCluster implements AutoCloseable {
  private static final LogLimits LIMITS = new LogLimits(100_000, 8 << 10);
  private static final int WRITES_PER_ROUND = 20;

  private final Cluster cluster;
  private final Random random;
  private final List<String> names = new ArrayList<>();
  private final Map<Bytes, Bytes> acknowledged = new TreeMap<>();

  /// The expected state at each revision.
  private final NavigableMap<Long, Map<Bytes, Bytes>> states = new TreeMap<>();

  RecordedCluster(Path directory, Random random, Duration electionTimeout) throws Exception {
    this.cluster = new Cluster(directory, LIMITS, Duration.ZERO, electionTimeout);
    this.random = random;
  }

  interface Step {
    void run() throws Exception;
  }

  /// Repeats a step while it fails, as during an election or a repair.
  static void retry(Step step) throws Exception {
    AtomicReference<Throwable> last = new AtomicReference<>();
    try {
      eventually(
          () -> {
            try {
              step.run();
              return true;
            } catch (AssertionError | StorageException | UncheckedIOException e) {
              last.set(e);
              return false;
            }
          });
    } catch (AssertionError timeout) {
      throw new AssertionError("timed out: " + last.get(), last.get());
    }
  }

  Cluster members() {
    return cluster;
  }

  List<String> names() {
    return List.copyOf(names);
  }

  /// Starts the members, and writes until each has every kind of [StoreFile].
  void fill(String... members) throws Exception {
    for (String name : members) {
      prepare(name).start();
    }
    for (int round = 0; round < 2; round++) {
      writeRound();
      for (String name : names) {
        snapshot(name);
      }
    }
    writeRound();
    for (String name : names) {
      retry(() -> assertHasAllWrites(name));
    }
  }

  RaftBackend prepare(String name) throws IOException {
    names.add(name);
    int port = TestNetwork.freePort();
    return names.size() == 1
        ? cluster.prepare(name)
        : cluster.prepareJoin(name, /* learner= */ false, port, port);
  }

  void snapshot(String name) throws Exception {
    retry(() -> assertHasAllWrites(name));
    List<Path> before = StoreFile.snapshots(cluster.path(name));
    retry(
        () -> {
          if (StoreFile.snapshots(cluster.path(name)).equals(before)) {
            cluster.member(name).maintenance().defragment();
          }
          assertThat(StoreFile.snapshots(cluster.path(name))).isNotEqualTo(before);
        });
  }

  /// About half of the values are replaced later, and so are only in the history.
  void writeRound() throws Exception {
    for (int i = 0; i < WRITES_PER_ROUND; i++) {
      String key = random.nextBoolean() ? "/replaced" : "/key/" + states.size();
      Bytes value = randomValue();
      retry(() -> put(key, value));
    }
  }

  Bytes randomValue() {
    byte[] value = new byte[1000 + random.nextInt(1000)];
    random.nextBytes(value);
    return Bytes.wrap(value);
  }

  /// A write that fails must be repeated, since it may have taken effect.
  void put(String key, Bytes value) throws StorageException {
    assertThat(cluster.leading()).as("the leader").isPresent();
    Commit commit =
        new Commit(List.of(), List.of(new Change.Put(Bytes.utf8(key), value, 0)), Deadline.usual());
    long revision =
        cluster
            .member(cluster.leading().orElse(names.getFirst()))
            .store()
            .commit(commit)
            .revision();
    acknowledged.put(Bytes.utf8(key), value);
    states.put(revision, new TreeMap<>(acknowledged));
  }

  void assertHasAllWrites(String name) throws StorageException {
    Map<Bytes, Bytes> found = new TreeMap<>();
    cluster
        .member(name)
        .store()
        .list(KeyRange.all(), ListOptions.latest())
        .entries()
        .forEach(entry -> found.put(entry.key(), entry.value()));
    assertThat(found.equals(acknowledged)).as("%s has all acknowledged writes", name).isTrue();
  }

  /// Checks that a stopped member offers a state that the store once had, and returns it.
  LastGoodState lastGoodState(String name) throws Exception {
    ByteArrayOutputStream backup = new ByteArrayOutputStream();
    LastGoodState last =
        BackupWriter.write(
            backup,
            cluster.stopped(name).maintenance().recovery().orElseThrow()::salvageLastGoodState);
    Map<Bytes, Bytes> found = new TreeMap<>();
    BackupReader.readEntries(
        new ByteArrayInputStream(backup.toByteArray()),
        entry -> found.put(entry.key(), entry.value()));
    assertThat(last.state().revision())
        .as("not older than the newest snapshot")
        .isGreaterThan(2 * WRITES_PER_ROUND);
    assertThat(found.equals(states.headMap(last.state().revision(), true).lastEntry().getValue()))
        .as("the state at its revision")
        .isTrue();
    return last;
  }

  /// Checks that all members are voters with all writes and intact files.
  void assertHealthy() throws StorageException {
    for (String name : names) {
      RaftBackend member = cluster.member(name);
      assertThat(member.maintenance().fileProblems()).as(name).allMatch(FileProblem::repaired);
      assertThat(member.health().writable()).as("%s: %s", name, member.health()).isTrue();
    }
    for (String name : names) {
      assertThat(cluster.member(name).maintenance().scrubbing().orElseThrow().scrub())
          .as(name)
          .isEmpty();
      assertHasAllWrites(name);
      assertThat(cluster.member(name).membership().orElseThrow().members())
          .allMatch(member -> member.reachable() && member.role() != Member.Role.LEARNER)
          .extracting(Member::id)
          .containsExactlyInAnyOrderElementsOf(names);
    }
  }

  @Override
  public void close() {
    cluster.close();
  }
}
