package io.binnacle.encryption;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.kernel.registry.StorageKeys;
import io.binnacle.kernel.registry.UnreadableValue;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.Condition;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.ListOptions;
import io.binnacle.spi.storage.Page;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.value.Bytes;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Rewrites the objects that are not encrypted as the current configuration says, as after a key
/// rotation. Thread-safe.
public final class Reencryption {
  private static final KeyRange OBJECTS = KeyRange.prefix(Bytes.utf8(StorageKeys.ROOT));
  private static final int PAGE = 500;

  /// Less than clients wait for a response.
  private static final Duration LONGEST = Duration.ofSeconds(20);

  private final Store store;
  private final Supplier<Encryption> encryption;

  /// @param store the store with encrypted values
  public Reencryption(Store store, Supplier<Encryption> encryption) {
    this.store = store;
    this.encryption = encryption;
  }

  /// What a pass has done.
  ///
  /// @param rewritten the number of objects that were written again
  /// @param isComplete whether it found none that was changed meanwhile, and had time for all
  public record Pass(long rewritten, boolean isComplete) {}

  /// Writes outdated objects again, for some seconds. Takes as long as it needs when there are
  /// none, so that repeated passes come to an end.
  ///
  /// @throws SpiException naming an object that cannot be decrypted, after all others were written;
  ///   or the store's failure
  public Pass run() throws SpiException {
    if (encryption.get().isOff()) {
      throw ApiErrors.badRequest(
          "encryption at rest is disabled on this server; start it with --encrypt-secrets or"
              + " --encryption-provider-config");
    }
    Deadline deadline = Deadline.after(LONGEST);
    long rewritten = 0;
    boolean isComplete = true;
    Optional<EncryptionException> undecryptable = Optional.empty();
    Optional<KeyRange> rest = Optional.of(OBJECTS);
    while (rest.isPresent()) {
      if (rewritten > 0 && deadline.passed()) {
        return new Pass(rewritten, false);
      }
      KeyRange range = rest.get();
      Page page = store.list(range, new ListOptions(ReadOptions.latest(), PAGE, false));
      for (Entry entry : page.entries()) {
        try {
          Optional<Bytes> outdated = encryption.get().outdatedValue(entry);
          if (outdated.isPresent()) {
            boolean written = write(entry, outdated.get());
            rewritten += written ? 1 : 0;
            isComplete &= written;
          }
        } catch (EncryptionException e) {
          undecryptable =
              Optional.of(new EncryptionException(entry.key().utf8() + ": " + e.getMessage(), e));
        }
      }
      rest = page.next().map(range::from);
    }
    if (undecryptable.isPresent()) {
      throw undecryptable.get();
    }
    return new Pass(rewritten, isComplete);
  }

  /// Returns the key that an object needs and the configuration lacks, although the server may
  /// still have the object in memory; empty if there is none.
  public Optional<String> missingKey() throws StorageException {
    Encryption current = encryption.get();
    if (!current.isCurrent()) {
      return Optional.of(
          "the encryption keys in use: the server has not loaded the changes to their file");
    }
    Optional<KeyRange> rest = current.isOff() ? Optional.empty() : Optional.of(OBJECTS);
    while (rest.isPresent()) {
      Page page = store.list(rest.get(), new ListOptions(ReadOptions.latest(), PAGE, false));
      for (Entry entry : page.entries()) {
        Optional<String> reason =
            current.hasRule(entry.key())
                ? UnreadableValue.reasonOf(current.decrypt(entry).value())
                : Optional.empty();
        if (reason.isPresent()) {
          return Optional.of("the key of " + entry.key().utf8() + ": " + reason.get());
        }
      }
      rest = page.next().map(rest.get()::from);
    }
    return Optional.empty();
  }

  /// Returns whether one object is not encrypted as the current configuration says. Reads the store
  /// only if its resource has a rule.
  public boolean isOutdated(Bytes key, ReadOptions options) throws StorageException {
    Encryption current = encryption.get();
    Optional<Entry> entry =
        current.hasRule(key) ? store.read(key, options).entry() : Optional.empty();
    try {
      return entry.isPresent() && current.outdatedValue(entry.get()).isPresent();
    } catch (SpiException undecryptable) {
      // The caller has the plain value from a cache, so it can still replace the lost key.
      return true;
    }
  }

  /// @return whether the object was still the same
  private boolean write(Entry entry, Bytes value) throws StorageException {
    Bytes encrypted = encryption.get().encrypt(entry.key(), value);
    return store.commit(
            new Commit(
                List.of(new Condition(entry.key(), entry.modRevision())),
                List.of(new Change.Put(entry.key(), encrypted, entry.leaseId())),
                Deadline.usual()))
        instanceof CommitResult.Committed;
  }
}
