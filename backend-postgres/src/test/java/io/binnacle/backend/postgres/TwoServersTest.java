package io.binnacle.backend.postgres;

import static io.binnacle.backend.postgres.Servers.failureOf;
import static io.binnacle.backend.postgres.Servers.get;
import static io.binnacle.backend.postgres.Servers.put;
import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.Condition;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Leadership;
import io.binnacle.spi.storage.Lease;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.SnapshotHeader;
import io.binnacle.spi.storage.SnapshotSink;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageException.Code;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.value.Bytes;
import io.binnacle.testing.Polling;
import io.binnacle.testing.PostgresServer;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag(Tier.LONG)
@Tag(Suite.OPERATIONS)
class TwoServersTest {
  private final PostgresPlugin.Config config = TestDatabase.newSchema();
  @TempDir Path folder;
  private Servers servers;
  private PostgresBackend a;
  private PostgresBackend b;

  @BeforeEach
  void start() throws SpiException {
    servers = new Servers(folder);
    a = servers.start(config, "a");
    b = servers.start(config, "b");
  }

  @AfterEach
  void stop() {
    servers.close();
  }

  private static Leadership leadership(StorageBackend backend) {
    return backend.leadership().orElseThrow();
  }

  @Test
  void aServerReadsWritesThatAnotherAcknowledged() throws Exception {
    for (int i = 0; i < 50; i++) {
      put(i % 2 == 0 ? a : b, "/key", "v" + i);
      assertThat(get(i % 2 == 0 ? b : a, "/key")).contains("v" + i);
    }
  }

  @Test
  void concurrentIncrementsAreNotLostAndBothWatchThemWithoutGaps() throws Exception {
    Revisions onA = Revisions.watch(a);
    Revisions onB = Revisions.watch(b);
    put(a, "/counter", "0");
    List<Future<Boolean>> writers = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (PostgresBackend backend : List.of(a, b, a, b)) {
        writers.add(threads.submit(() -> increment(backend.store(), 25)));
      }
    }
    for (Future<Boolean> writer : writers) {
      writer.get();
    }
    assertThat(get(b, "/counter")).contains("100");
    onA.awaitAllThrough(102);
    onB.awaitAllThrough(102);
  }

  private static boolean increment(Store store, int times) throws StorageException {
    Bytes key = Bytes.utf8("/counter");
    for (int done = 0; done < times; ) {
      Entry entry = store.read(key, ReadOptions.latest()).entry().orElseThrow();
      Bytes next = Bytes.utf8(Integer.toString(Integer.parseInt(entry.value().utf8()) + 1));
      CommitResult result = store.commit(Commit.replace(key, entry.modRevision(), next));
      done += result instanceof CommitResult.Committed ? 1 : 0;
    }
    return true;
  }

  @Test
  void theOtherServerIsNotifiedOfCommitsBeforeItsNextRenewal() throws Exception {
    Revisions onB = Revisions.watch(b);
    // With renewals alone, no series would be prompt. A busy machine only needs more attempts.
    Polling.eventually(
        () -> {
          Deadline prompt = Deadline.after(LeaderElection.INTERVAL.multipliedBy(5));
          for (int i = 0; i < 10; i++) {
            onB.awaitAllThrough(put(a, "/key", "v" + i));
          }
          return !prompt.passed();
        });
  }

  @Test
  void aCompactionDoesNotEndAWatchThatIsBehind() throws Exception {
    Revisions onB = Revisions.watch(b);
    CompletableFuture<Boolean> release = new CompletableFuture<>();
    onB.gate = release;
    onB.awaitAllThrough(put(a, "/key", "1"));
    put(a, "/key", "2");
    long last = put(a, "/key", "3");
    a.maintenance().compact(last);
    release.complete(true);
    onB.awaitAllThrough(last);
  }

  @Test
  void theFirstLeadsAndTheSecondAfterIt() throws Exception {
    String cluster = leadership(a).cluster();
    assertThat(leadership(a).isLeader()).isTrue();
    assertThat(leadership(b))
        .isEqualTo(new Leadership(cluster, "b", Optional.of("a"), List.of("a", "b")));

    a.close();
    assertThat(leadership(a).isLeader()).isFalse();
    eventually(() -> leadership(b).isLeader());
    assertThat(leadership(servers.start(config, "a")).leader()).contains("b");
  }

  @Test
  void aStalledLeaderGoesToTheEndOfTheQueue() throws Exception {
    a.setStalled(true);
    eventually(() -> leadership(b).isLeader());
    assertThat(leadership(a).isLeader()).isFalse();

    a.setStalled(false);
    eventually(() -> leadership(a).servers().equals(List.of("b", "a")) && a.health().writable());
  }

  @Test
  void aLeaderThatCannotRenewStopsLeadingBeforeTheOtherBegins() throws Exception {
    TestDatabase.execute(config, "ALTER TABLE binnacle_servers ADD CHECK (name <> 'a') NOT VALID");
    eventually(() -> leadership(b).isLeader());
    assertThat(leadership(a).leader()).isEmpty();
    assertThat(a.health().writable()).isFalse();
  }

  @Test
  void theLeaderExpiresALeaseOfTheOther() throws Exception {
    Lease lease = b.leases().grant(Duration.ofSeconds(1));
    Bytes key = Bytes.utf8("/key");
    b.store().commit(Commit.of(Condition.absent(key), new Change.Put(key, key, lease.id())));
    Revisions.watch(b).awaitAllThrough(3);
    assertThat(get(b, "/key")).isEmpty();
  }

  @Test
  void aNameThatIsInUseIsRejected(@TempDir Path elsewhere) {
    try (Servers others = new Servers(elsewhere)) {
      assertThatThrownBy(() -> others.start(config, "a"))
          .hasMessage("another server \"a\" uses the database; choose another --name");
    }
    assertThat(TestDatabase.number(config, "SELECT count(*) FROM binnacle_servers")).isEqualTo(2);
  }

  @Test
  void aCopyOfADataDirectoryStopsTheServerThatItReplaces(@TempDir Path elsewhere) throws Exception {
    Files.createDirectory(elsewhere.resolve("a"));
    Files.copy(folder.resolve("a/server-id"), elsewhere.resolve("a/server-id"));
    try (Servers others = new Servers(elsewhere)) {
      PostgresBackend copy = others.start(config, "a");
      eventually(() -> !servers.stopReasons.isEmpty());
      assertThat(servers.stopReasons.getFirst()).contains("another server \"a\"");
      assertThat(leadership(a).isLeader()).isFalse();
      assertThat(leadership(copy).isLeader()).isTrue();
    }
  }

  @Test
  void aLeaderWhoseRequestsUseAllConnectionsKeepsItsRow() throws Exception {
    CompletableFuture<Boolean> release = new CompletableFuture<>();
    CountDownLatch blocked = new CountDownLatch(config.connections());
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < config.connections(); i++) {
        SnapshotSink stalled =
            new SnapshotSink() {
              @Override
              public void add(Entry entry) {}

              @Override
              public void begin(SnapshotHeader header) {
                blocked.countDown();
                release.join();
              }
            };
        var _ = threads.submit(() -> a.maintenance().snapshot(stalled));
      }
      try {
        eventually(() -> blocked.getCount() == 0);
        String expiry =
            "SELECT extract(epoch FROM expires)::bigint FROM binnacle_servers WHERE name = 'a'";
        long before = TestDatabase.number(config, expiry);
        eventually(() -> TestDatabase.number(config, expiry) > before + 1);
        assertThat(leadership(b).leader()).contains("a");
      } finally {
        release.complete(true);
      }
    }
  }

  @Test
  void bothContinueAfterACrashOfTheDatabase() throws Exception {
    Revisions onB = Revisions.watch(b);
    put(a, "/before", "1");

    PostgresServer.shared().crash();
    try {
      eventually(() -> !a.health().readable() && !b.health().readable());
      assertThat(failureOf(() -> put(a, "/during", "1"))).isEqualTo(Code.NO_LEADER);
      eventually(() -> leadership(a).leader().isEmpty() && leadership(b).leader().isEmpty());
    } finally {
      PostgresServer.shared().start();
    }

    eventually(() -> a.health().writable() && b.health().writable());
    onB.awaitAllThrough(put(a, "/after", "1"));
    assertThat(get(b, "/before")).contains("1");
    assertThat(get(b, "/during")).isEmpty();
    assertThat(leadership(a).leader()).isPresent().isEqualTo(leadership(b).leader());
  }
}
