package io.binnacle.kernel.maintenance;

import io.binnacle.spi.storage.Capability;
import io.binnacle.spi.storage.Leadership;
import io.binnacle.spi.storage.Leases;
import io.binnacle.spi.storage.Maintenance;
import io.binnacle.spi.storage.Membership;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageHealth;
import io.binnacle.spi.storage.Store;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;

/// A storage backend that enforces the storage quota. The owner of the wrapped backend starts and
/// closes it.
///
/// @param backend the wrapped backend, without the quota
/// @param store its store, with the quota
public record QuotaBackend(StorageBackend backend, Store store) implements StorageBackend {
  public QuotaBackend(StorageBackend backend, StorageQuota quota, LongSupplier nanoTime) {
    this(backend, new QuotaStore(backend, quota, nanoTime));
  }

  @Override
  public Leases leases() {
    return backend.leases();
  }

  @Override
  public Maintenance maintenance() {
    return backend.maintenance();
  }

  @Override
  public Optional<Membership> membership() {
    return backend.membership();
  }

  @Override
  public Optional<Leadership> leadership() {
    return backend.leadership();
  }

  @Override
  public StorageHealth health() {
    return backend.health();
  }

  @Override
  public Set<Capability> capabilities() {
    return backend.capabilities();
  }
}
