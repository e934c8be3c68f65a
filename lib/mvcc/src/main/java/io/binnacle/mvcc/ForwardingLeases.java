package io.binnacle.mvcc;

import io.binnacle.spi.storage.Lease;
import io.binnacle.spi.storage.Leases;
import io.binnacle.spi.storage.StorageException;
import java.time.Duration;
import java.util.List;

/// The leases that a store hands out whether or not it is open. Thread-safe.
public record ForwardingLeases(Source source) implements Leases {
  /// Returns the leases of the open store, and fails if it is not open.
  @FunctionalInterface
  public interface Source {
    Leases get() throws StorageException;
  }

  @Override
  public Lease grant(Duration ttl) throws StorageException {
    return source.get().grant(ttl);
  }

  @Override
  public Lease keepAlive(long id) throws StorageException {
    return source.get().keepAlive(id);
  }

  @Override
  public void revoke(long id) throws StorageException {
    source.get().revoke(id);
  }

  @Override
  public Lease timeToLive(long id) throws StorageException {
    return source.get().timeToLive(id);
  }

  @Override
  public List<Lease> list() throws StorageException {
    return source.get().list();
  }
}
