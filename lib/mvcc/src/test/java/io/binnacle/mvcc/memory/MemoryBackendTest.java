package io.binnacle.mvcc.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.mvcc.HistoryLimits;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.Ticker;
import io.binnacle.spi.TimedWork;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.Condition;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Lease;
import io.binnacle.spi.storage.Leases;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.value.Bytes;
import io.binnacle.tck.storage.StorageContract;
import io.binnacle.tck.storage.StorageFixture;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

class MemoryBackendTest extends StorageContract {
  private static final Bytes KEY = Bytes.utf8("/registry/events/a");

  @Override
  protected StorageFixture fixture() {
    return new MemoryFixture();
  }

  @Test
  void aForkHasItsOwnEntriesLeasesAndClock() throws Exception {
    AtomicLong forkNanos = new AtomicLong();
    try (MemoryFixture fixture = new MemoryFixture()) {
      StorageBackend original = fixture.open();
      long lease = original.leases().grant(Duration.ofMinutes(1)).id();
      original.store().commit(Commit.of(Condition.absent(KEY), new Change.Put(KEY, KEY, lease)));
      long revision = original.store().revision(Consistency.LOCAL);
      StorageBackend fork = fixture.start(original.fork(forkNanos::get).orElseThrow());

      original.store().commit(Commit.delete(KEY, revision));
      assertThat(fork.store().read(KEY, ReadOptions.latest()).entry()).isPresent();
      assertThat(fork.maintenance().compactedRevision()).isEqualTo(revision);

      forkNanos.addAndGet(Duration.ofMinutes(1).toNanos());
      ((TimedWork) fork.leases()).runDue();
      assertThat(fork.store().read(KEY, ReadOptions.latest()).entry()).isEmpty();
      assertThat(original.leases().list()).extracting(Lease::id).containsExactly(lease);
    }
  }

  @Test
  void anAdvanceShortensTheWaitForAnExpiryButNotBelowATenthOfASecond() throws Exception {
    AtomicLong nanos = new AtomicLong();
    Semaphore readings = new Semaphore(0);
    Ticker ticker =
        () -> {
          readings.release();
          return nanos.get();
        };
    try (MemoryFixture fixture = new MemoryFixture()) {
      Leases leases = fixture.start(new MemoryBackend(ticker, Duration.ZERO)).leases();
      leases.grant(Duration.ofHours(1));
      // One for the grant, and three for the first check after it.
      assertThat(readings.tryAcquire(4, 1, TimeUnit.MINUTES)).isTrue();

      long start = System.nanoTime();
      nanos.set(Duration.ofHours(1).toNanos() - 1);
      ((TimedWork) leases).onAdvance();

      assertThat(readings.tryAcquire(12, 1, TimeUnit.MINUTES)).isTrue();
      assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofMillis(99));
    }
  }

  @Test
  void historyIsLimitedByItsMemory() throws Exception {
    try (MemoryFixture fixture = new MemoryFixture()) {
      HistoryLimits limits = new HistoryLimits(Duration.ofHours(12), 0, 350_000);
      StorageBackend store = fixture.start(new MemoryBackend(System::nanoTime, limits));
      List<Change> put = List.of(new Change.Put(KEY, Bytes.wrap(new byte[100_000]), 0));
      long newest = 0;
      for (int i = 0; i < 10; i++) {
        newest = store.store().commit(new Commit(List.of(), put, Deadline.usual())).revision();
      }
      Deadline deadline = Deadline.after(Duration.ofMinutes(1));
      while (store.maintenance().compactedRevision() < newest - 2 && !deadline.passed()) {
        LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
      }
      assertThat(store.maintenance().compactedRevision()).isEqualTo(newest - 2);
    }
  }

  @Test
  void revisionZeroCountsAsCompacted() throws Exception {
    try (MemoryFixture fixture = new MemoryFixture()) {
      assertThatThrownBy(() -> fixture.open().maintenance().hash(0))
          .hasMessage("revision 0 is compacted; the oldest is 0");
    }
  }

  private static final class MemoryFixture implements StorageFixture {
    private final List<StorageBackend> stores = new ArrayList<>();

    StorageBackend start(StorageBackend store) throws SpiException {
      stores.add(store);
      store.start();
      return store;
    }

    @Override
    public StorageBackend open() throws SpiException {
      return start(blank());
    }

    @Override
    public void crash() {
      throw new IllegalStateException("a memory store is not durable");
    }

    @Override
    public StorageBackend reopen() {
      throw new IllegalStateException("a memory store is not durable");
    }

    @Override
    public StorageBackend blank() {
      return new MemoryBackend(System::nanoTime, Duration.ZERO);
    }

    @Override
    public void close() {
      stores.forEach(StorageBackend::close);
    }
  }
}
