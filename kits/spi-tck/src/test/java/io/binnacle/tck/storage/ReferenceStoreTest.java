package io.binnacle.tck.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.Condition;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.value.Bytes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/// The reference store keeps the contract.
class ReferenceStoreTest extends StorageContract {

  @Override
  protected StorageFixture fixture() {
    return new MemoryFixture();
  }

  @Test
  void aForkHasLeasesOfItsOwn() throws Exception {
    AtomicLong nanos = new AtomicLong();
    ReferenceStore store = new ReferenceStore(nanos::get, Duration.ZERO);
    store.start();
    Bytes key = Bytes.utf8("/registry/events/a");
    long lease = store.leases().grant(Duration.ofMinutes(1)).id();
    store.commit(Commit.of(Condition.absent(key), new Change.Put(key, Bytes.utf8("a"), lease)));
    ReferenceStore fork = (ReferenceStore) store.fork(nanos::get).orElseThrow();
    fork.start();
    store.commit(Commit.delete(key, store.revision(Consistency.LOCAL)));
    assertThat(fork.read(key, ReadOptions.latest()).entry()).isPresent();
    nanos.addAndGet(Duration.ofMinutes(1).toNanos());
    fork.leaseExpiry().runDue();
    assertThat(fork.read(key, ReadOptions.latest()).entry()).isEmpty();
    fork.close();
    store.close();
  }

  private static final class MemoryFixture implements StorageFixture {
    private final List<StorageBackend> stores = new ArrayList<>();

    @Override
    public StorageBackend open() {
      ReferenceStore store = new ReferenceStore(System::nanoTime, Duration.ZERO);
      store.start();
      stores.add(store);
      return store;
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
      return new ReferenceStore(System::nanoTime, Duration.ZERO);
    }

    @Override
    public void close() {
      stores.forEach(StorageBackend::close);
    }
  }
}
