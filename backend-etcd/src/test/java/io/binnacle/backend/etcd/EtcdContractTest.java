package io.binnacle.backend.etcd;

import com.google.protobuf.ByteString;
import io.binnacle.backend.etcd.client.EtcdClient;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.tck.storage.StorageContract;
import io.binnacle.tck.storage.StorageFixture;
import io.binnacle.testing.EtcdCluster;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import io.etcd.jetcd.api.RangeRequest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/// The storage contract on real etcd. The tests share one member, and each has its own prefix.
@Tag(Tier.FULL)
@Tag(Suite.ETCD)
class EtcdContractTest extends StorageContract {
  private static final AtomicInteger STORES = new AtomicInteger();

  @TempDir static Path directory;
  private static EtcdCluster etcd;
  private static EtcdClient cleaner;

  @BeforeAll
  static void startEtcd() throws Exception {
    etcd = EtcdCluster.start(directory.resolve("etcd"), 1);
    cleaner = new TestServer(directory.resolve("cleaner")).store(etcd, "cleaner").connect();
  }

  @AfterAll
  static void stopEtcd() {
    cleaner.close();
    etcd.close();
  }

  /// A lease that expires during a later test would take one of that test's revisions.
  private static void revokeAllLeases() throws StorageException {
    RangeRequest barrier = RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("/")).build();
    for (long id : cleaner.leaseIds(barrier, Deadline.usual())) {
      try {
        LeaseCalls.revoke(cleaner, id, Deadline.usual());
      } catch (StorageException e) {
        if (e.reason() != StorageException.Code.LEASE_NOT_FOUND) {
          throw e;
        }
      }
    }
  }

  @Override
  protected StorageFixture fixture() {
    return new Fixture();
  }

  private static final class Fixture implements StorageFixture {
    private final String name = "store-" + STORES.incrementAndGet();
    private final List<StorageBackend> stores = new ArrayList<>();

    @Override
    public StorageBackend open() throws SpiException {
      StorageBackend store = create(name);
      store.start();
      return store;
    }

    /// Kills etcd first, so that the store can write nothing when it closes.
    @Override
    public void crash() {
      etcd.kill(0);
      stores.forEach(StorageBackend::close);
      try {
        etcd.startStopped();
      } catch (Exception e) {
        throw new AssertionError("cannot restart etcd", e);
      }
    }

    @Override
    public StorageBackend reopen() throws SpiException {
      return open();
    }

    @Override
    public StorageBackend blank() {
      return create(name + "-blank");
    }

    private StorageBackend create(String storeName) {
      StorageBackend store = new TestServer(directory.resolve(storeName)).store(etcd, storeName);
      stores.add(store);
      return store;
    }

    @Override
    public void close() {
      stores.forEach(StorageBackend::close);
      try {
        revokeAllLeases();
      } catch (StorageException e) {
        throw new AssertionError("cannot revoke the test's leases", e);
      }
    }
  }
}
