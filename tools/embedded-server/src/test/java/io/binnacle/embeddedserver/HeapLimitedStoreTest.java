package io.binnacle.embeddedserver;

import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.embedded.ControlPlaneException;
import io.binnacle.mvcc.memory.MemoryBackend;
import io.binnacle.process.HeapGauge;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.value.Bytes;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HeapLimitedStoreTest {
  private static final int KIB = 1 << 10;
  private static final int MIB = 1 << 20;

  private long liveBytes;
  private long freedAfterMeasuring;
  private long garbageBytes;
  private long freedSinceMeasuring;
  private int measurements;
  private final HeapGauge gauge =
      new HeapGauge() {
        @Override
        public boolean mayBeAtLeast(long bytes) {
          return liveBytes + garbageBytes + freedSinceMeasuring >= bytes;
        }

        @Override
        public boolean isAtLeast(long bytes) {
          measurements++;
          return liveBytes + freedSinceMeasuring >= bytes;
        }

        @Override
        public boolean isAtLeastNow(long bytes) {
          freedSinceMeasuring = 0;
          boolean result = isAtLeast(bytes);
          liveBytes -= freedAfterMeasuring;
          return result;
        }

        @Override
        public void noteChange(long bytes) {}
      };
  private final SharedHeap heap = new SharedHeap(100 * MIB, gauge);
  private final MemoryBackend storage = new MemoryBackend(System::nanoTime, Duration.ZERO);
  private final Store large = new HeapLimitedStore(storage, heap);
  private final Store small = new HeapLimitedStore(storage, heap);

  @BeforeEach
  void start() throws Exception {
    storage.start();
    put(large, "configmaps/a", 600 * KIB);
    put(large, "configmaps/b", 600 * KIB);
  }

  @AfterEach
  void stop() {
    storage.close();
  }

  @Test
  void stopsLargeControlPlanesFirstThenNewOnesThenAll() throws Exception {
    liveBytes = 64 * MIB;
    assertThat(canPut(large, "configmaps/c", 1)).isTrue();

    liveBytes = 79 * MIB;
    assertThat(canPut(large, "configmaps/d", 1)).isFalse();
    heap.requireRoom(0);

    liveBytes = 84 * MIB;
    assertThat(canPut(small, "configmaps/e", 1)).isTrue();
    assertThatThrownBy(() -> SeparateThread.call(this::startAnother))
        .isInstanceOfSatisfying(
            ControlPlaneException.class, failure -> assertThat(SharedHeap.isFull(failure)).isTrue())
        .hasMessageContaining("100 MiB", "-Xmx");

    liveBytes = 85 * MIB;
    assertThat(canPut(small, "configmaps/f", 1)).isFalse();
  }

  private static boolean hasRoom(SharedHeap heap) throws InterruptedException {
    try {
      heap.requireRoom(0);
      return true;
    } catch (SpiException full) {
      return false;
    }
  }

  private boolean startAnother() throws Exception {
    heap.requireRoom(0);
    return true;
  }

  @Test
  void measuresAgainIfAControlPlaneHasJustStopped() throws Exception {
    freedAfterMeasuring = 50 * MIB;

    eventually(
        () -> {
          liveBytes = 90 * MIB;
          heap.noteStopped();
          return hasRoom(heap);
        });
  }

  @Test
  void theJvmOfATestHasNoLimits() throws Exception {
    assertThatCode(() -> SharedHeap.ofProcess().requireRoom(Runtime.getRuntime().maxMemory()))
        .doesNotThrowAnyException();
  }

  @Test
  void aHugeHeapIsFullOnlyWhenFewGigabytesAreLeft() throws Exception {
    SharedHeap huge = new SharedHeap(64L << 30, gauge);

    liveBytes = 62L << 30;
    assertThat(hasRoom(huge)).isTrue();
    liveBytes = 63L << 30;
    assertThat(hasRoom(huge)).isFalse();
  }

  @Test
  void doesNotMeasureForWritesThatItCannotReject() throws Exception {
    liveBytes = 90 * MIB;

    put(large, "leases/a", KIB);
    put(large, "leases/a", KIB);
    commit(large, new Change.Delete(key("configmaps/b")));

    assertThat(measurements).isZero();
  }

  @Test
  void anEncryptedObjectCanBeMarkedAsDeleted() throws Exception {
    String encrypted = "k8s:enc:aesgcm:v1:key:" + "x".repeat(100);
    commit(large, new Change.Put(key("secrets/a"), Bytes.utf8(encrypted), 0));
    Bytes marked = Bytes.utf8(encrypted + "x".repeat(100));
    liveBytes = 90 * MIB;

    commit(large, new Change.Put(key("secrets/a"), marked, 0));

    assertThatThrownBy(() -> commit(large, new Change.Put(key("secrets/b"), marked, 0)))
        .hasMessageContaining("no more room");
  }

  @Test
  void aForkNeedsRoomForTheDataOfItsParent() throws Exception {
    liveBytes = 60 * MIB;

    heap.requireRoom(9 * MIB);
    assertThatThrownBy(() -> heap.requireRoom(11 * MIB)).hasMessageContaining("nearly full");
  }

  @Test
  void aControlPlaneThatDeletesItsObjectsCanWriteAgain() throws Exception {
    liveBytes = 70 * MIB;

    commit(large, new Change.Delete(key("configmaps/a")));

    assertThat(canPut(large, "configmaps/c", 1)).isTrue();
  }

  @Test
  void leasesUseAReserveThatIsLimited() throws Exception {
    liveBytes = 70 * MIB;

    int created = 0;
    while (created < 100 && canPut(large, "leases/" + created, 10 * KIB)) {
      created++;
    }

    assertThat(created).isEqualTo(39);
    assertThat(canPut(large, "leases/0", 10 * KIB)).as("a renewal").isTrue();
  }

  @Test
  void keepsOnlyTheRecentHistoryOfLargeObjects() throws Exception {
    for (int i = 0; i < 40; i++) {
      put(large, "configmaps/a", 600 * KIB);
      assertThat(storage.store().revision(Consistency.LOCAL))
          .isLessThanOrEqualTo(storage.maintenance().compactedRevision() + 15);
    }

    assertThat(storage.store().revision(Consistency.LOCAL))
        .isGreaterThan(storage.maintenance().compactedRevision() + 5);
  }

  @Test
  void garbageDoesNotShortenTheHistory() throws Exception {
    garbageBytes = 90 * MIB;

    for (int i = 0; i < 4; i++) {
      put(large, "configmaps/a", 600 * KIB);
    }

    assertThat(storage.maintenance().compactedRevision()).isLessThan(2);
  }

  @Test
  void othersCanWriteRightAfterALargeControlPlaneHasStopped() throws Exception {
    freedSinceMeasuring = 90 * MIB;

    heap.noteStopped();

    assertThat(canPut(small, "configmaps/c", 1)).isTrue();
  }

  private static boolean canPut(Store store, String name, int size) {
    try {
      put(store, name, size);
      return true;
    } catch (StorageException e) {
      assertThat(e.reason()).isEqualTo(StorageException.Code.NO_SPACE);
      return false;
    }
  }

  private static void put(Store store, String name, int size) throws StorageException {
    commit(store, new Change.Put(key(name), Bytes.wrap(new byte[size]), 0));
  }

  private static void commit(Store store, Change change) throws StorageException {
    store.commit(new Commit(List.of(), List.of(change), Deadline.usual()));
  }

  private static Bytes key(String name) {
    return Bytes.utf8("/registry/" + name);
  }
}
