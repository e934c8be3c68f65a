package io.binnacle.cluster.keys;

import io.binnacle.cluster.store.StoredNames;
import io.binnacle.encryption.Encryption;
import io.binnacle.encryption.EncryptionRules;
import io.binnacle.encryption.ValueEncryption;
import io.binnacle.kernel.registry.StorageKeys;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.ListOptions;
import io.binnacle.spi.storage.Page;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.value.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Records in the store which resources may have encrypted objects, so that a server without keys
/// for them stops instead of writing plain text. Thread-safe.
public final class EncryptedResources {
  public static final String HOW_TO_DISABLE =
      "to disable encryption, put the provider identity before the keys, and run \"binnacle secrets"
          + " reencrypt\"";

  private static final List<String> SECRETS = List.of("secrets");
  private static final int PAGE = 100;

  private final Store store;
  private final StoredNames record;
  private final Supplier<Encryption> encryption;

  /// @param store the store with encrypted values
  public EncryptedResources(Store store, Supplier<Encryption> encryption) {
    this.store = store;
    this.record = new StoredNames(store, "/binnacle/encrypted-resources");
    this.encryption = encryption;
  }

  /// Returns the encrypted resources for which this server has no key.
  public List<String> withoutKeys() throws StorageException {
    EncryptionRules rules = encryption.get().rules();
    Optional<List<String>> recorded = record.read();
    if (recorded.isPresent()) {
      return rules.withoutKeys(recorded.get());
    }
    // An import, or a release before 0.7.0, may have encrypted them without a record.
    return !rules.withoutKeys(SECRETS).isEmpty() && hasEncryptedSecret() ? SECRETS : List.of();
  }

  private boolean hasEncryptedSecret() throws StorageException {
    Optional<KeyRange> rest =
        Optional.of(KeyRange.prefix(Bytes.utf8(StorageKeys.ROOT + "secrets/")));
    while (rest.isPresent()) {
      Page page = store.list(rest.get(), new ListOptions(ReadOptions.latest(), PAGE, false));
      if (page.entries().stream().anyMatch(entry -> ValueEncryption.isEncrypted(entry.value()))) {
        return true;
      }
      rest = page.next().map(rest.get()::from);
    }
    return false;
  }

  /// Returns the resources that this server encrypts now.
  public List<String> own() {
    return encryption.get().rules().encrypted();
  }

  public void add(List<String> resources) throws StorageException {
    record.addAll(resources);
  }

  /// Forgets the other resources, after all objects have been stored as all servers store them now.
  public void recordReencryption() throws StorageException {
    record.replace(own());
  }
}
