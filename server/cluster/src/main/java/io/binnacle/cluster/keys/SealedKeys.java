package io.binnacle.cluster.keys;

import io.binnacle.cluster.backup.BackupHeader;
import io.binnacle.cluster.backup.BackupInput;
import io.binnacle.cluster.backup.BackupKey;
import io.binnacle.cluster.backup.BackupOutput;
import io.binnacle.cluster.backup.RecoveryFiles;
import io.binnacle.cluster.release.ThisRelease;
import io.binnacle.cluster.store.InternalKeys;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.value.Bytes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// A copy of the [SharedKey]s in an external store, encrypted with the backup key. Such a store
/// outlives the disks of all servers, and its Secrets would be lost with them.
///
/// The value is a backup without a snapshot. Each backup key has an entry of its own, so that a
/// cluster with new keys does not overwrite the only copy of the old ones.
public final class SealedKeys {
  private static final String PKI = RecoveryFiles.PKI + "/";

  private SealedKeys() {}

  /// Writes the keys, unless the store has them.
  public static void write(Store store, BackupKey key, KeyFiles keys, RandomGenerator random)
      throws StorageException, IOException {
    Map<String, Bytes> files = new HashMap<>();
    keys.contents().forEach((name, content) -> files.put(PKI + name, content));
    Optional<RecoveryFiles> sealed = Optional.of(new RecoveryFiles(files, Optional.empty()));
    if (read(store, key).equals(sealed)) {
      return;
    }
    ByteArrayOutputStream value = new ByteArrayOutputStream();
    BackupHeader header = new BackupHeader(Instant.EPOCH, 0, "", ThisRelease.version());
    new BackupOutput(value, header, Optional.of(key), sealed, random).finish(0);
    InternalKeys.put(store, storeKey(key), Bytes.wrap(value.toByteArray()));
  }

  /// Returns the keys; empty if the store has none for this backup key.
  public static Optional<RecoveryFiles> read(Store store, BackupKey key)
      throws StorageException, IOException {
    Optional<Entry> entry = store.read(storeKey(key), ReadOptions.latest()).entry();
    if (entry.isEmpty()) {
      return Optional.empty();
    }
    InputStream value = new ByteArrayInputStream(entry.get().value().unsafeArray());
    try (BackupInput in = new BackupInput(value, Optional.of(key))) {
      in.verifyRest();
      return in.recoveryFiles();
    }
  }

  private static Bytes storeKey(BackupKey key) {
    return Bytes.utf8("/binnacle/sealed-keys/" + key.id());
  }
}
