package io.binnacle.cluster.formation;

import io.binnacle.apimachinery.storage.DelegatingBackend;
import io.binnacle.apimachinery.storage.DelegatingStore;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.Lease;
import io.binnacle.spi.storage.Leases;
import io.binnacle.spi.storage.ListOptions;
import io.binnacle.spi.storage.Page;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.ReadResult;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageHealth;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.value.Bytes;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// A store that acts as if it had no quorum while a [ClusterMonitor] fences its server: writes and
/// consistent reads fail, and the server is not ready. Backups still work. Thread-safe.
public final class FencedBackend implements DelegatingBackend {
  private final StorageBackend backend;
  private final Supplier<Optional<String>> fence;
  private final Store store = new GuardedStore();
  private final Leases leases = new GuardedLeases();

  /// @param fence returns why the server must not serve
  public FencedBackend(StorageBackend backend, Supplier<Optional<String>> fence) {
    this.backend = backend;
    this.fence = fence;
  }

  @Override
  public StorageBackend backend() {
    return backend;
  }

  @Override
  public Store store() {
    return store;
  }

  @Override
  public Leases leases() {
    return leases;
  }

  @Override
  public StorageHealth health() {
    StorageHealth health = backend.health();
    return fence
        .get()
        .filter(_ -> health.readable())
        .map(
            reason ->
                new StorageHealth(
                    /* readable= */ false,
                    /* writable= */ false,
                    health.leader(),
                    health.lag(),
                    reason))
        .orElse(health);
  }

  private void check(Consistency consistency) throws StorageException {
    Optional<String> reason = fence.get();
    if (reason.isPresent() && consistency == Consistency.LINEARIZABLE) {
      throw new StorageException(StorageException.Code.NO_LEADER, reason.get());
    }
  }

  private final class GuardedLeases implements Leases {
    private Leases checked() throws StorageException {
      check(Consistency.LINEARIZABLE);
      return backend.leases();
    }

    @Override
    public Lease grant(Duration ttl) throws StorageException {
      return checked().grant(ttl);
    }

    @Override
    public Lease keepAlive(long id) throws StorageException {
      return checked().keepAlive(id);
    }

    @Override
    public void revoke(long id) throws StorageException {
      checked().revoke(id);
    }

    @Override
    public Lease timeToLive(long id) throws StorageException {
      return checked().timeToLive(id);
    }

    @Override
    public List<Lease> list() throws StorageException {
      return checked().list();
    }
  }

  private final class GuardedStore implements DelegatingStore {
    @Override
    public Store delegate() {
      return backend.store();
    }

    @Override
    public ReadResult read(Bytes key, ReadOptions options) throws StorageException {
      check(options.consistency());
      return delegate().read(key, options);
    }

    @Override
    public Page list(KeyRange range, ListOptions options) throws StorageException {
      check(options.read().consistency());
      return delegate().list(range, options);
    }

    @Override
    public long count(KeyRange range, ReadOptions options) throws StorageException {
      check(options.consistency());
      return delegate().count(range, options);
    }

    @Override
    public long revision(Consistency consistency) throws StorageException {
      check(consistency);
      return delegate().revision(consistency);
    }

    @Override
    public CommitResult commit(Commit commit) throws StorageException {
      check(Consistency.LINEARIZABLE);
      return delegate().commit(commit);
    }
  }
}
