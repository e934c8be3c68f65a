package io.binnacle.kernel.encryption;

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
import java.util.function.Supplier;

/// A storage backend that has objects in encrypted form, which its callers do not notice. Backups
/// stay encrypted. The owner of the wrapped backend starts and closes it.
///
/// @param backend the wrapped backend
/// @param store encrypts what callers write to the store of the wrapped backend, and decrypts what
///   they read
public record EncryptedBackend(StorageBackend backend, Store store) implements StorageBackend {
  /// @param encryption returns the current encryption, which may change
  public EncryptedBackend(StorageBackend backend, Supplier<Encryption> encryption) {
    this(backend, new EncryptedStore(backend.store(), encryption));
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
