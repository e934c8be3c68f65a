package io.binnacle.server.pki;

import io.binnacle.apis.token.ExternalSigner;
import io.binnacle.cluster.backup.BackupKey;
import io.binnacle.cluster.backup.BackupKeySource;
import io.binnacle.cluster.keys.AcceptedNewKeys;
import io.binnacle.cluster.keys.EncryptedResources;
import io.binnacle.cluster.keys.KeyDirectory;
import io.binnacle.cluster.keys.KeyFiles;
import io.binnacle.cluster.keys.SealedKeys;
import io.binnacle.cluster.keys.SharedKey;
import io.binnacle.cluster.maintenance.StoreRetries;
import io.binnacle.cluster.store.StoredNames;
import io.binnacle.encryption.Encryption;
import io.binnacle.encryption.SecretsKeyFile;
import io.binnacle.kernel.time.BackgroundTasks;
import io.binnacle.server.lifecycle.StartException;
import io.binnacle.server.options.ServerOptions;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.threads.TimerCoalescing;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stops a server that lacks the keys with which its store was used, and keeps the store's records
/// of these keys up to date. One thread at a time uses it.
public final class StoredKeyRecords {
  private static final Logger LOG = LoggerFactory.getLogger(StoredKeyRecords.class);
  private static final Duration INTERVAL = Duration.ofSeconds(5);

  private final ServerOptions options;
  private final StorageBackend storage;
  private final ServerKeys keys;
  private final EncryptedResources encrypted;
  private final RandomGenerator random;

  /// Every key that a server has accepted for tokens. None is removed, because the servers of a
  /// cluster pass through a rotation at different times.
  private final StoredNames tokenKeys;

  private Optional<List<String>> recordedResources = Optional.empty();
  private List<String> recordedTokenKeys = List.of();
  private Optional<Seal> recordedSeal = Optional.empty();
  private boolean isFailing;

  /// @param backupKey the key's ID
  private record Seal(String backupKey, KeyFiles files) {}

  /// @param storage a started store
  public StoredKeyRecords(
      ServerOptions options,
      StorageBackend storage,
      ServerKeys keys,
      Supplier<Encryption> encryption,
      RandomGenerator random) {
    this.options = options;
    this.storage = storage;
    this.keys = keys;
    this.encrypted = new EncryptedResources(storage.store(), encryption);
    this.random = random;
    this.tokenKeys = new StoredNames(storage.store(), "/binnacle/service-account-keys");
  }

  /// Waits for a quorum, checks the keys, and records them from then on.
  ///
  /// @throws StartException naming the missing key, and the remedy
  public void enforce(BackgroundTasks background) throws SpiException, InterruptedException {
    if (!options.isStoreOnly()) {
      requireEncryptionKeys();
      requireTokenKey();
    }
    update();
    background.start(
        "key-records",
        () -> {
          while (true) {
            TimerCoalescing.sleep(INTERVAL);
            update();
          }
        });
  }

  private void requireEncryptionKeys() throws SpiException, InterruptedException {
    List<String> missing = StoreRetries.whileUnavailable(encrypted::withoutKeys);
    if (!missing.isEmpty()) {
      throw new StartException(
          ErrorKind.CALLER,
          ("the cluster encrypts %s, but this server has no key for that and would write plain text;"
                  + " start it with the cluster's --encryption-provider-config, key provider or"
                  + " --encrypt-secrets, or restore %s. If the key is lost, configure a new one;"
                  + " %s")
              .formatted(
                  String.join(", ", missing),
                  options.pkiDirectory().resolve(SecretsKeyFile.NAME),
                  EncryptedResources.HOW_TO_DISABLE));
    }
  }

  private void requireTokenKey() throws SpiException, InterruptedException {
    List<String> own = ownTokenKeys();
    List<String> recorded = StoreRetries.whileUnavailable(tokenKeys::read).orElse(own);
    if (!own.isEmpty()
        && Collections.disjoint(own, recorded)
        && !new AcceptedNewKeys(options.dataDirectory()).contains(SharedKey.SERVICE_ACCOUNTS)) {
      throw new StartException(
          ErrorKind.CALLER,
          ("this server has none of the cluster's service account keys, so it would reject every"
                  + " existing token; restore sa.key and sa.pub in %s, or the --service-account"
                  + " flags. To invalidate the tokens, run \"binnacle adopt --new-keys --data-dir"
                  + " %s\"")
              .formatted(options.pkiDirectory(), options.dataDirectory()));
    }
  }

  /// An external signer may replace all its keys while no server runs, and those of an ephemeral
  /// server end with it.
  private List<String> ownTokenKeys() {
    return options.ephemeral() || keys.tokenSigner() instanceof ExternalSigner
        ? List.of()
        : keys.certificates().tokenKeys().get().accepted().stream()
            .map(KeyFiles::fingerprint)
            .toList();
  }

  /// A failure is retried, so that a server with a full store still starts.
  private void update() {
    try {
      if (!options.isStoreOnly()) {
        recordResources();
        recordTokenKeys();
      }
      SharedStoreCa.forgetUnlessShared(storage);
      new AcceptedNewKeys(options.dataDirectory()).clear();
      Optional<BackupKeySource> backupKey = options.maintenance().backupKey();
      if (backupKey.isPresent() && SharedStoreCa.isShared(storage)) {
        sealKeys(backupKey.get().read());
      }
      isFailing = false;
    } catch (SpiException | IOException e) {
      (isFailing ? LOG.atDebug() : LOG.atWarn())
          .addKeyValue("cause", e.getMessage())
          .log("cannot record the cluster's keys in the store; retrying");
      isFailing = true;
    }
  }

  private void recordResources() throws StorageException {
    List<String> own = encrypted.own();
    if (!recordedResources.equals(Optional.of(own))) {
      encrypted.add(own);
      recordedResources = Optional.of(own);
    }
  }

  private void recordTokenKeys() throws StorageException {
    List<String> own = ownTokenKeys();
    if (!recordedTokenKeys.equals(own)) {
      tokenKeys.addAll(own);
      recordedTokenKeys = own;
    }
  }

  /// Damaged files never replace the copy.
  private void sealKeys(BackupKey backupKey) throws SpiException, IOException {
    KeyDirectory directory = options.sharedKeys();
    KeyFiles files = directory.read();
    Optional<Seal> current = Optional.of(new Seal(backupKey.id(), files));
    if (!recordedSeal.equals(current) && files.problems(directory.expected(files)).isEmpty()) {
      SealedKeys.write(storage.store(), backupKey, files, random);
      recordedSeal = current;
    }
  }
}
