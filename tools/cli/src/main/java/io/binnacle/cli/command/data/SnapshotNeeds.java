package io.binnacle.cli.command.data;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.storage.BackupReader;
import io.binnacle.encryption.ValueEncryption;
import io.binnacle.kernel.registry.EncryptedValue;
import io.binnacle.kernel.registry.StorageKeys;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.tls.CaHash;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The keys that the objects in a backup depend on. This works for backups of any release.
///
/// @param caHashes the hashes of the client CAs that the cluster published; empty if unknown
/// @param undecryptable the number of objects that cannot be decrypted, by the key that they need
record SnapshotNeeds(List<String> caHashes, Map<Key, Long> undecryptable) {
  private static final Bytes KMS_PREFIX = Bytes.utf8("k8s:enc:kms:");
  private static final Bytes OBJECTS = Bytes.utf8(StorageKeys.ROOT);
  private static final Bytes PUBLISHED_CAS =
      Bytes.utf8(StorageKeys.ROOT + "configmaps/kube-system/extension-apiserver-authentication");

  /// @param isInKms whether a key management service has the key
  record Key(String description, boolean isInKms) {}

  /// Decrypts every object. Returns nothing for a store that has its own snapshot format.
  ///
  /// @param snapshot the content of a backup, which the caller verifies to its end
  static Optional<SnapshotNeeds> read(InputStream snapshot, ValueEncryption encryption) {
    SnapshotNeeds needs =
        new SnapshotNeeds(new ArrayList<>(), new TreeMap<>(Comparator.comparing(Key::description)));
    try {
      BackupReader reader = BackupReader.openProtected(snapshot);
      while (reader.hasNext()) {
        needs.add(reader.next().orElseThrow(), encryption);
      }
      return Optional.of(needs);
    } catch (StorageException otherFormat) {
      return Optional.empty();
    }
  }

  private void add(Entry entry, ValueEncryption encryption) {
    if (!entry.key().startsWith(OBJECTS)) {
      return;
    }
    try {
      Bytes plain = encryption.decrypt(entry);
      if (entry.key().equals(PUBLISHED_CAS)) {
        caHashes.addAll(caHashes(plain));
      }
    } catch (SpiException e) {
      String key = EncryptedValue.describeKey(entry.value().unsafeArray()).orElse("an unknown key");
      undecryptable.merge(new Key(key, entry.value().startsWith(KMS_PREFIX)), 1L, Long::sum);
    }
  }

  private static List<String> caHashes(Bytes configMap) {
    try {
      return JsonReader.read(configMap.unsafeArray()) instanceof ObjectValue object
          ? CaHash.ofAll(object.text("data", "client-ca-file").orElse(""))
          : List.of();
    } catch (MalformedException notJson) {
      return List.of();
    }
  }
}
