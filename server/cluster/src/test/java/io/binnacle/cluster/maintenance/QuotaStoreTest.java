package io.binnacle.cluster.maintenance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.value.Bytes;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What a store takes that is full.
class QuotaStoreTest {
  private static final int QUOTA = 100_000;
  private static final String EXISTING = "/registry/configmaps/default/existing";

  private final AtomicLong time = new AtomicLong();
  private final FakeBackend storage = new FakeBackend();
  private final StorageQuota quota = storage.fixedQuota(QUOTA, Optional.empty());
  private final Store store = new QuotaStore(storage, quota, time::get);

  @BeforeEach
  void fill() throws Exception {
    quota.applyAndCheck();
    put(EXISTING, object("", 1000));
    put("/registry/configmaps/default/large", object("", QUOTA));
  }

  private static String object(String metadata, int size) {
    return "{\"metadata\":{" + metadata + "},\"data\":\"" + "x".repeat(size) + "\"}";
  }

  private void put(String key, String value) throws StorageException {
    commit(new Change.Put(Bytes.utf8(key), Bytes.utf8(value), 0));
  }

  private void commit(Change... changes) throws StorageException {
    store.commit(new Commit(List.of(), List.of(changes), Deadline.usual()));
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '\'',
      value = {
        // A new object, and one that grows.
        "/registry/configmaps/default/new, '', 1, false",
        EXISTING + ", '', 1001, false",
        EXISTING + ", '', 1000, true",
        EXISTING + ", '', 10, true",
        // An object that is being deleted gets a timestamp, and conditions if it is a Namespace.
        EXISTING + ", '\"deletionTimestamp\":\"2026-01-01T00:00:00Z\"', 1500, true",
        EXISTING + ", '\"deletionTimestamp\":\"2026-01-01T00:00:00Z\"', 50000, false",
        EXISTING + ", '\"annotations\":{\"deletionTimestamp\":\"\"}', 1500, false",
        // Whoever renews a lease goes on, and whoever takes over begins.
        "/registry/leases/kube-system/kube-controller-manager, '', 300, true",
        "/registry/leases/kube-system/large, '', 50000, false",
        "/registry/services/endpoints/default/kubernetes, '', 300, true",
        "/registry/endpointslices/default/kubernetes, '', 300, true",
      })
  void writes(String key, String metadata, int size, boolean taken) throws Exception {
    String value = object(metadata, size);
    if (taken) {
      put(key, value);
      assertThat(storage.status().bytesInUse()).isGreaterThan(QUOTA);
    } else {
      assertThatThrownBy(() -> put(key, value))
          .isInstanceOfSatisfying(
              StorageException.class,
              e -> assertThat(e.reason()).isEqualTo(StorageException.Code.NO_SPACE))
          .hasMessageMatching("the store holds 1\\d{5} bytes; its quota is " + QUOTA);
    }
  }

  @Test
  void aDeletionMakesRoomAtOnce() throws Exception {
    assertThatThrownBy(() -> put("/a", "{}")).isInstanceOf(StorageException.class);
    commit(new Change.Delete(Bytes.utf8("/registry/configmaps/default/large")));
    put("/a", "{}");
  }

  /// What other servers of a cluster have written.
  @Test
  void countsDataWrittenElsewhere() throws Exception {
    commit(new Change.Delete(Bytes.utf8("/registry/configmaps/default/large")));
    put("/a", "{}");
    storage.store().commit(Commit.create(Bytes.utf8("/b"), Bytes.wrap(new byte[QUOTA])));
    time.addAndGet(Duration.ofSeconds(1).toNanos());
    assertThatThrownBy(() -> put("/c", "{}")).isInstanceOf(StorageException.class);
  }

  /// Measuring the size may read directories.
  @Test
  void theSizeIsSeldomMeasuredWhileThereIsRoom() throws Exception {
    commit(new Change.Delete(Bytes.utf8("/registry/configmaps/default/large")));
    put("/a", "{}");
    int before = storage.statusAsked.get();
    for (int i = 0; i < 100; i++) {
      put("/c" + i, object("", 50));
    }
    assertThat(storage.statusAsked.get() - before).isLessThan(5);
  }
}
