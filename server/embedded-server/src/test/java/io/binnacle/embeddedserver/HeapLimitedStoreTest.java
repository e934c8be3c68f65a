package io.binnacle.embeddedserver;

import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.embedded.ControlPlaneException;
import io.binnacle.mvcc.memory.MemoryBackend;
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
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HeapLimitedStoreTest {
  private static final int KIB = 1 << 10;
  private static final int MIB = 1 << 20;

  private long liveBytes;
  private final SharedHeap heap = new SharedHeap(100 * MIB, bytes -> liveBytes >= bytes, _ -> {});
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
    // The first change is the stop itself, after which its threads still hold the memory.
    AtomicInteger changes = new AtomicInteger();
    SharedHeap slow = new SharedHeap(MIB, _ -> changes.get() < 2, _ -> changes.incrementAndGet());

    eventually(
        () -> {
          changes.set(0);
          slow.noteStopped();
          return hasRoom(slow);
        });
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
    var _ = store.commit(new Commit(List.of(), List.of(change), Deadline.usual()));
  }

  private static Bytes key(String name) {
    return Bytes.utf8("/registry/" + name);
  }
}
