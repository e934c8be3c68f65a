package io.binnacle.cli.embedded;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Capability;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.Leadership;
import io.binnacle.spi.storage.Leases;
import io.binnacle.spi.storage.Maintenance;
import io.binnacle.spi.storage.Membership;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageHealth;
import io.binnacle.spi.storage.Store;
import java.util.Optional;
import java.util.Set;

/// A backend that reports its commits to a listener, and forwards all calls to another backend.
public record ObservedBackend(StorageBackend delegate, CommitListener listener)
    implements StorageBackend {

  /// Receives each commit that has succeeded, on the thread that made it.
  @FunctionalInterface
  public interface CommitListener {
    void committed(Commit commit, CommitResult.Committed result);
  }

  @Override
  public void start() throws SpiException {
    delegate.start();
  }

  @Override
  public void close() {
    delegate.close();
  }

  @Override
  public Store store() {
    return new ObservedStore(delegate.store(), listener);
  }

  @Override
  public Leases leases() {
    return delegate.leases();
  }

  @Override
  public Maintenance maintenance() {
    return delegate.maintenance();
  }

  @Override
  public Optional<Membership> membership() {
    return delegate.membership();
  }

  @Override
  public Optional<Leadership> leadership() {
    return delegate.leadership();
  }

  @Override
  public StorageHealth health() {
    return delegate.health();
  }

  @Override
  public Set<Capability> capabilities() {
    return delegate.capabilities();
  }
}
