package io.binnacle.apimachinery.storage;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Capability;
import io.binnacle.spi.storage.Leadership;
import io.binnacle.spi.storage.Leases;
import io.binnacle.spi.storage.Maintenance;
import io.binnacle.spi.storage.Membership;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageHealth;
import io.binnacle.spi.storage.StorageProblem;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// A storage backend with a store of its own, which passes all other calls on to another backend.
public interface DelegatingBackend extends StorageBackend {
  StorageBackend backend();

  @Override
  default void start() throws SpiException {
    backend().start();
  }

  @Override
  default void close() {
    backend().close();
  }

  @Override
  default Leases leases() {
    return backend().leases();
  }

  @Override
  default Maintenance maintenance() {
    return backend().maintenance();
  }

  @Override
  default Optional<Membership> membership() {
    return backend().membership();
  }

  @Override
  default Optional<Leadership> leadership() {
    return backend().leadership();
  }

  @Override
  default void awaitProgress() throws InterruptedException {
    backend().awaitProgress();
  }

  @Override
  default void setStalled(boolean isStalled) {
    backend().setStalled(isStalled);
  }

  @Override
  default StorageHealth health() {
    return backend().health();
  }

  @Override
  default List<StorageProblem> problems() {
    return backend().problems();
  }

  @Override
  default Set<Capability> capabilities() {
    return backend().capabilities();
  }
}
