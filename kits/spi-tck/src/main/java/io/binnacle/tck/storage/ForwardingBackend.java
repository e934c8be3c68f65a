package io.binnacle.tck.storage;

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

/// A backend that forwards all calls to another one, and is its own [Store]. Subclasses override
/// some of the methods. As thread-safe as the other backend.
public class ForwardingBackend extends ForwardingStore implements StorageBackend {
  private final StorageBackend delegate;

  /// @param delegate the other backend, which is started and closed with this one
  public ForwardingBackend(StorageBackend delegate) {
    super(delegate.store());
    this.delegate = delegate;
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
    return this;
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
  public void awaitProgress() throws InterruptedException {
    delegate.awaitProgress();
  }

  @Override
  public void setStalled(boolean isStalled) {
    delegate.setStalled(isStalled);
  }

  @Override
  public StorageHealth health() {
    return delegate.health();
  }

  @Override
  public List<StorageProblem> problems() {
    return delegate.problems();
  }

  @Override
  public Set<Capability> capabilities() {
    return delegate.capabilities();
  }
}
