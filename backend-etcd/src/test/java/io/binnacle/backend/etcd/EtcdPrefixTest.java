package io.binnacle.backend.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.binnacle.apimachinery.storage.BackupReader;
import io.binnacle.apimachinery.storage.BackupWriter;
import io.binnacle.backend.etcd.client.EtcdClient;
import io.binnacle.backend.etcd.client.Rpc;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.ChangeBatch;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Event;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.ListOptions;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageException.Code;
import io.binnacle.spi.storage.StorageLimits;
import io.binnacle.spi.value.Bytes;
import io.binnacle.testing.EtcdCluster;
import io.binnacle.testing.Polling;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What the storage contract leaves out: other users of etcd, the election, and the startup checks.
@Tag(Tier.LONG)
@Tag(Suite.ETCD)
class EtcdPrefixTest {
  private static final Bytes KEY = Bytes.utf8("/key");

  @TempDir private Path directory;
  private final List<AutoCloseable> running = new ArrayList<>();
  private EtcdCluster etcd;

  /// Another client of the same etcd.
  private EtcdClient other;

  @BeforeEach
  void start() throws Exception {
    etcd = closeLater(EtcdCluster.start(directory.resolve("etcd"), 1));
    other = closeLater(store("other", "/other").connect());
  }

  @AfterEach
  void stop() throws Exception {
    for (AutoCloseable part : running.reversed()) {
      part.close();
    }
  }

  private <T extends AutoCloseable> T closeLater(T part) {
    running.add(part);
    return part;
  }

  private EtcdBackend store(String server, String prefix) {
    return closeLater(new TestServer(directory.resolve(server)).store(etcd, prefix));
  }

  private EtcdBackend started(String server, String prefix) throws SpiException {
    EtcdBackend store = store(server, prefix);
    store.start();
    return store;
  }

  private long writeDirectly(RequestOp operation) throws StorageException {
    TxnRequest txn = TxnRequest.newBuilder().addSuccess(operation).build();
    return other.write(Rpc.TXN, txn, Deadline.usual()).getHeader().getRevision();
  }

  private long putDirectly(String key) throws StorageException {
    return writeDirectly(Requests.put(ByteString.copyFromUtf8(key), ByteString.copyFromUtf8("x")));
  }

  private static long put(EtcdBackend store, Bytes key, long leaseId) throws StorageException {
    List<Change> put = List.of(new Change.Put(key, key, leaseId));
    return store.store().commit(new Commit(List.of(), put, Deadline.usual())).revision();
  }

  private static Entry entry(EtcdBackend store, Bytes key) throws StorageException {
    return store.store().read(key, ReadOptions.latest()).entry().orElseThrow();
  }

  private static byte[] snapshot(EtcdBackend store) throws StorageException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    BackupWriter.write(out, store.maintenance()::snapshot);
    return out.toByteArray();
  }

  private void restore(String server, String prefix, byte[] snapshot) throws StorageException {
    store(server, prefix)
        .maintenance()
        .restore(BackupReader.open(new ByteArrayInputStream(snapshot)), 1000);
  }

  @Test
  void storesWithDifferentPrefixesShareOnlyRevisionsAndCompactions() throws Exception {
    EtcdBackend first = started("a", "/first");
    EtcdBackend second = started("b", "/first2");
    RecordedChanges watch = RecordedChanges.after(first.store(), 0);
    long written = put(first, KEY, 0);
    put(second, KEY, second.leases().grant(Duration.ofMinutes(1)).id());
    long last = put(second, Bytes.utf8("/more"), 0);

    long revision = first.store().revision(Consistency.LINEARIZABLE);
    assertThat(revision).isEqualTo(written + 2);
    assertThat(watch.upTo(revision)).extracting(ChangeBatch::revision).containsExactly(written);
    assertThat(first.leases().list()).isEmpty();
    assertThat(first.maintenance().status().keys()).isEqualTo(1);

    second.maintenance().compact(last - 1);
    assertThat(first.maintenance().compactedRevision()).isEqualTo(revision - 1);
    assertThatThrownBy(() -> RecordedChanges.after(first.store(), written))
        .hasMessageContaining("compacted");
  }

  @Test
  void aStalledLeaderGoesToTheEndOfTheQueue() throws Exception {
    EtcdBackend a = started("a", "/test");
    EtcdBackend b = started("b", "/test");

    a.setStalled(true);
    Polling.eventually(() -> b.leadership().orElseThrow().isLeader());
    assertThat(a.leadership().orElseThrow().isLeader()).isFalse();

    a.setStalled(false);
    Polling.eventually(() -> a.leadership().orElseThrow().servers().equals(List.of("b", "a")));
  }

  @Test
  void aRestartedLeaderGoesToTheEndOfTheQueue() throws Exception {
    EtcdBackend a = started("a", "/test");
    EtcdBackend b = started("b", "/test");
    assertThat(b.leadership().orElseThrow().servers()).containsExactly("a", "b");
    assertThatThrownBy(() -> started("elsewhere/b", "/test"))
        .hasMessageContaining("another server \"b\"");

    a.close();
    Polling.eventually(() -> b.leadership().orElseThrow().isLeader());

    assertThat(started("a", "/test").leadership().orElseThrow().servers())
        .containsExactly("b", "a");
  }

  @Test
  void restoredEntriesKeepTheirRevisionsThroughUpdates() throws Exception {
    EtcdBackend source = started("a", "/source");
    for (int commit = 0; commit < 5; commit++) {
      List<Change> puts = new ArrayList<>();
      for (int i = 0; i < StorageLimits.COMMIT_CHANGES; i++) {
        puts.add(new Change.Put(Bytes.utf8("/" + commit + "/" + i), KEY, 0));
      }
      source.store().commit(new Commit(List.of(), puts, Deadline.usual()));
    }
    long created = put(source, KEY, 0);
    long updated = put(source, KEY, source.leases().grant(Duration.ofMinutes(10)).id());
    List<Entry> entries = source.store().list(KeyRange.all(), ListOptions.latest()).entries();
    Entry original = entry(source, KEY);

    restore("b", "/target", snapshot(source));
    EtcdBackend target = started("b", "/target");

    assertThat(target.store().list(KeyRange.all(), ListOptions.latest()).entries())
        .hasSize(5 * StorageLimits.COMMIT_CHANGES + 1)
        .isEqualTo(entries);
    RecordedChanges watch = RecordedChanges.after(target.store(), 0);
    assertThat(target.store().commit(Commit.replace(KEY, created, KEY)))
        .isEqualTo(new CommitResult.Conflict(updated + 1000, List.of(Optional.of(original))));
    long replaced = target.store().commit(Commit.replace(KEY, updated, KEY)).revision();
    Entry expected = new Entry(KEY, KEY, created, updated + 1001, 3, 0);
    assertThat(entry(target, KEY)).isEqualTo(expected);
    assertThat(watch.upTo(replaced).getFirst().events())
        .containsExactly(new Event.Put(expected, Optional.of(original)));
    assertThat(target.store().commit(Commit.delete(KEY, updated)))
        .isInstanceOf(CommitResult.Conflict.class);

    target.store().commit(Commit.delete(KEY, replaced));
    long recreated = put(target, KEY, 0);
    assertThat(entry(target, KEY)).isEqualTo(new Entry(KEY, KEY, recreated, recreated, 1, 0));
  }

  @Test
  void anInterruptedRestoreIsRepeatedButAUsedStoreIsKept() throws Exception {
    EtcdBackend source = started("a", "/source");
    put(source, KEY, 0);
    byte[] snapshot = snapshot(source);
    putDirectly("/target/binnacle/restoring");
    putDirectly("/target/binnacle/keys/leftover");
    assertThatThrownBy(() -> started("b", "/target")).hasMessageContaining("has not finished");

    restore("b", "/target", snapshot);
    restore("c", "/target", snapshot);
    EtcdBackend target = started("c", "/target");
    assertThat(target.store().count(KeyRange.all(), ReadOptions.latest())).isEqualTo(1);

    target.store().commit(Commit.delete(KEY, entry(target, KEY).modRevision()));
    assertThatThrownBy(() -> restore("d", "/target", snapshot))
        .hasMessageContaining("already holds a store");
    assertThat(target.store().count(KeyRange.all(), ReadOptions.latest())).isZero();
  }

  /// The keys as the first release with this store writes them.
  @Test
  void aStoreInFormatOneOpens() throws Exception {
    String revisions =
        "000000042f6b6579" + "0000000000000005" + "0000000000000007" + "0000000000000003";
    TxnRequest batch =
        TxnRequest.newBuilder()
            .addSuccess(Requests.put(text("/old/binnacle/keys/key"), text("/key")))
            .addSuccess(
                Requests.put(text("/old/binnacle/restored/0"), ByteString.fromHex(revisions)))
            .build();
    other.write(Rpc.TXN, batch, Deadline.usual());
    writeDirectly(
        Requests.put(
            text("/old/binnacle/store"),
            text("format=1 id=0b0e8a52-6f0d-4b53-9c56-3f1f4c1f7a10 revision=100")));

    EtcdBackend store = started("a", "/old");

    assertThat(entry(store, KEY)).isEqualTo(new Entry(KEY, KEY, 5, 7, 3, 0));
    assertThat(store.maintenance().compactedRevision()).isEqualTo(100);
    assertThat(store.session().keyspace().leaseIds().toEtcd(1)).isEqualTo(0x7496a90000000001L);
  }

  private static ByteString text(String text) {
    return ByteString.copyFromUtf8(text);
  }

  @ParameterizedTest
  @CsvSource({
    "/registry/namespaces/default, binnacle import",
    "/registry/binnacle/unknown, but no store",
    "/registry/binnacle/store, unknown format"
  })
  void aPrefixWithOtherDataIsLeftAlone(String key, String message) throws Exception {
    byte[] snapshot = snapshot(started("source", "/source"));
    long revision = putDirectly(key);

    assertThatThrownBy(() -> started("a", "/registry")).hasMessageContaining(message);
    assertThatThrownBy(() -> restore("a", "/registry", snapshot)).hasMessageContaining(message);

    assertThat(putDirectly("/next")).isEqualTo(revision + 1);
  }

  @Test
  void aServerDoesNotContinueWithoutItsStore() throws Exception {
    TestServer server = new TestServer(directory.resolve("a"));
    closeLater(server.store(etcd, "/test")).start();

    writeDirectly(Requests.deletePrefix(text("/test/")));

    Polling.eventually(() -> !server.failures().isEmpty());
    assertThat(server.failures().getFirst()).contains("was deleted or replaced");
    assertThatThrownBy(() -> started("a", "/test")).hasMessageContaining("is empty");
    started("b", "/test");
    assertThatThrownBy(() -> started("a", "/test")).hasMessageContaining("holds another store");
  }

  @ParameterizedTest
  @CsvSource({"10485760, 255", "10400000, 256", "1572864, 128"})
  void lowLimitsFailStartup(int bytes, int operations) throws Exception {
    List<String> flags = List.of("--max-request-bytes=" + bytes, "--max-txn-ops=" + operations);
    etcd = closeLater(EtcdCluster.start(directory.resolve("small"), 1, flags));

    assertThatThrownBy(() -> started("a", "/test"))
        .hasMessageContaining(String.join(" ", EtcdCluster.STORE_LIMITS));
    assertThat(etcd.get(0, "/metrics")).contains("\netcd_mvcc_put_total 0\n");
  }

  @Test
  void membersOfTwoClustersFailStartup() throws Exception {
    EtcdCluster second = closeLater(EtcdCluster.start(directory.resolve("second"), 1));
    List<String> urls = List.of(etcd.servers(), second.servers());

    assertThatThrownBy(closeLater(new TestServer(directory.resolve("a")).store(urls, "/t"))::start)
        .hasMessageContaining("list the members of one cluster");
  }

  @Test
  void aFullEtcdRejectsPutsButNotDeletions() throws Exception {
    List<String> flags = new ArrayList<>(EtcdCluster.STORE_LIMITS);
    flags.add("--quota-backend-bytes=1000000");
    etcd = closeLater(EtcdCluster.start(directory.resolve("full"), 1, flags));
    EtcdBackend store = started("a", "/test");
    long created = put(store, KEY, 0);
    Commit large = Commit.create(Bytes.utf8("/large"), Bytes.wrap(new byte[2_000_000]));

    Polling.eventually(
        () -> {
          StorageException failure =
              assertThatExceptionOfType(StorageException.class)
                  .isThrownBy(() -> store.store().commit(large.within(Duration.ofSeconds(10))))
                  .actual();
          return failure.reason() == Code.NO_SPACE;
        });

    assertThat(store.store().commit(Commit.delete(KEY, created)))
        .isInstanceOf(CommitResult.Committed.class);
  }
}
