package io.binnacle.kernel.registry;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Capability;
import io.binnacle.spi.storage.Leadership;
import io.binnacle.spi.storage.Leases;
import io.binnacle.spi.storage.Maintenance;
import io.binnacle.spi.storage.Membership;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageHealth;
import io.binnacle.spi.storage.StorageProblem;
import io.binnacle.spi.storage.Store;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// A storage backend whose store is wrapped, for example to encrypt or to limit what is written.
/// All other calls go to the backend.
///
/// @param store takes the place of the backend's store
public record WrappedBackend(StorageBackend backend, Store store) implements StorageBackend {

  @Override
  public void start() throws SpiException {
    backend.start();
  }

  @Override
  public void close() {
    backend.close();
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
  public List<StorageProblem> problems() {
    return backend.problems();
  }

  @Override
  public Set<Capability> capabilities() {
    return backend.capabilities();
  }
}
