package io.binnacle.backend.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.ChangeBatch;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Event;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.ListOptions;
import io.binnacle.spi.storage.Page;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageException.Code;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.value.Bytes;
import io.binnacle.testing.EtcdCluster;
import io.binnacle.testing.Polling;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Two servers on three etcd members that fail.
@Tag(Tier.LONG)
@Tag(Suite.ETCD)
class EtcdFailoverTest {
  private static final int MEMBERS = 3;
  private static final int WRITERS = 6;
  private static final int WRITES_PER_PHASE = 200;
  private static final Pattern RECEIVED_BYTES =
      Pattern.compile("\netcd_network_client_grpc_received_bytes_total (\\S+)");

  @TempDir private Path directory;
  private EtcdCluster etcd;
  private EtcdBackend a;
  private EtcdBackend b;

  private final AtomicBoolean isLoadRunning = new AtomicBoolean(true);
  private final Map<Bytes, Long> acknowledged = new ConcurrentHashMap<>();
  private final Map<Bytes, Code> failed = new ConcurrentHashMap<>();

  @BeforeEach
  void start() throws Exception {
    etcd = EtcdCluster.start(directory.resolve("etcd"), MEMBERS);
    a = new TestServer(directory.resolve("a")).store(etcd, "/test");
    b = new TestServer(directory.resolve("b")).store(etcd, "/test");
    a.start();
    b.start();
  }

  @AfterEach
  void stop() {
    isLoadRunning.set(false);
    a.close();
    b.close();
    etcd.close();
  }

  @Test
  void failingLeadersLoseNoAcknowledgedWriteAndNoEvent() throws Exception {
    long start = a.store().revision(Consistency.LINEARIZABLE);
    // Consecutive watches go to different members.
    List<RecordedChanges> watches = new ArrayList<>();
    for (int i = 0; i < 2 * MEMBERS; i++) {
      watches.add(RecordedChanges.after((i < MEMBERS ? a : b).store(), start));
    }

    underLoad(
        () -> {
          for (int round = 0; round < 3; round++) {
            awaitWrites();
            etcd.kill(etcd.leader());
            awaitWrites();
            etcd.startStopped();
          }
          // A paused member keeps its connections open.
          int leader = etcd.leader();
          etcd.signal(leader, "STOP");
          awaitWrites();
          long revision = a.store().revision(Consistency.LINEARIZABLE);
          b.store().revision(Consistency.LINEARIZABLE);
          for (RecordedChanges watch : watches) {
            watch.upTo(revision);
          }
          etcd.signal(leader, "CONT");
          awaitWrites();
        });

    Page stored = a.store().list(KeyRange.all(), ListOptions.latest());
    b.store().revision(Consistency.LINEARIZABLE);
    Map<Bytes, Long> revisions = new HashMap<>();
    stored.entries().forEach(entry -> revisions.put(entry.key(), entry.modRevision()));
    assertThat(revisions).containsAllEntriesOf(acknowledged);
    assertThat(stored.entries()).as("no write is applied twice").allMatch(e -> e.version() == 1);
    assertThat(failed).containsValue(Code.INDETERMINATE);
    assertThat(failed.keySet().stream().filter(revisions::containsKey).map(failed::get))
        .allMatch(Code.INDETERMINATE::equals);
    List<ChangeBatch> expected =
        stored.entries().stream()
            .sorted(Comparator.comparingLong(Entry::modRevision))
            .map(e -> new ChangeBatch(e.modRevision(), List.of(new Event.Put(e, Optional.empty()))))
            .toList();
    for (RecordedChanges watch : watches) {
      assertThat(
              watch.upTo(stored.revision()).stream().filter(e -> e.revision() <= stored.revision()))
          .isEqualTo(expected);
    }
    IO.println(
        "acknowledged %d, failed %d, of which %d were applied"
            .formatted(acknowledged.size(), failed.size(), revisions.size() - acknowledged.size()));
  }

  @Test
  void requestsGoToAllMembers() throws Exception {
    long[] before = new long[MEMBERS];
    for (int member = 0; member < MEMBERS; member++) {
      before[member] = receivedBytes(member);
    }
    int valueBytes = 100_000;
    for (int i = 0; i < 90; i++) {
      a.store().commit(Commit.create(Bytes.utf8("/" + i), Bytes.wrap(new byte[valueBytes])));
    }
    for (int member = 0; member < MEMBERS; member++) {
      assertThat(receivedBytes(member) - before[member]).isGreaterThan(10L * valueBytes);
    }
  }

  private long receivedBytes(int member) throws InterruptedException {
    Matcher metric = RECEIVED_BYTES.matcher(etcd.get(member, "/metrics"));
    assertThat(metric.find()).isTrue();
    return (long) Double.parseDouble(metric.group(1));
  }

  @Test
  void withoutAQuorumOnlyLocalReadsWork() throws Exception {
    Bytes key = Bytes.utf8("/key");
    long created = a.store().commit(Commit.create(key, key)).revision();
    RecordedChanges watch = RecordedChanges.after(a.store(), created);
    // Every member has the key once it has served a linearizable read.
    for (int i = 0; i < 10 * MEMBERS; i++) {
      a.store().read(key, ReadOptions.latest());
    }

    etcd.kill(0);
    etcd.kill(1);
    Polling.eventually(() -> !a.health().writable());

    assertThat(a.leadership().orElseThrow().leader()).isEmpty();
    Polling.eventually(
        () -> failureOf(a, Commit.delete(key, 1_000)).equals(Optional.of(Code.NO_LEADER)));
    assertThat(a.store().read(key, ReadOptions.local()).entry()).isPresent();

    etcd.startStopped();
    Polling.eventually(() -> a.health().writable() && b.health().writable());
    long deleted = b.store().commit(Commit.delete(key, created)).revision();
    assertThat(watch.upTo(deleted)).extracting(ChangeBatch::revision).containsExactly(deleted);
    Polling.eventually(() -> isLeader(a) != isLeader(b));
  }

  private static boolean isLeader(EtcdBackend server) {
    return server.leadership().orElseThrow().isLeader();
  }

  private static Optional<Code> failureOf(EtcdBackend server, Commit commit) {
    try {
      server.store().commit(commit);
      return Optional.empty();
    } catch (StorageException e) {
      return Optional.of(e.reason());
    }
  }

  private interface Faults {
    void inject() throws Exception;
  }

  private void underLoad(Faults faults) throws Exception {
    List<Future<?>> writers = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < WRITERS; i++) {
        Store store = (i % 2 == 0 ? a : b).store();
        String prefix = "/" + i + "/";
        writers.add(threads.submit(() -> write(store, prefix)));
      }
      try {
        faults.inject();
      } finally {
        isLoadRunning.set(false);
      }
    }
    for (Future<?> writer : writers) {
      writer.get();
    }
  }

  /// The puts have no conditions, so one that is sent twice shows in the key's version.
  private void write(Store store, String prefix) {
    for (int i = 0; isLoadRunning.get(); i++) {
      Bytes key = Bytes.utf8(prefix + i);
      List<Change> put = List.of(new Change.Put(key, key, 0));
      try {
        Commit commit = new Commit(List.of(), put, Deadline.after(Duration.ofSeconds(3)));
        acknowledged.put(key, store.commit(commit).revision());
      } catch (StorageException e) {
        failed.put(key, e.reason());
      }
    }
  }

  private void awaitWrites() throws Exception {
    int target = acknowledged.size() + WRITES_PER_PHASE;
    Polling.eventually(() -> acknowledged.size() >= target);
  }
}
