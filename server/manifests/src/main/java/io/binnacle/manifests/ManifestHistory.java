package io.binnacle.manifests;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.hash.Sha256;
import io.binnacle.cluster.backup.BackupKey;
import io.binnacle.cluster.maintenance.StoreRetries;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.ListOptions;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.value.Bytes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Records in the store which manifests the cluster has loaded, so that a restart, or another
/// server with the same files, does not undo later changes. Each object has a key
/// `/binnacle/manifests/HASH`. Confined to one thread.
final class ManifestHistory {
  private static final String PREFIX = "/binnacle/manifests/";
  private static final int ENTRIES_PER_COMMIT = 100;

  private final Store store;
  private final Optional<BackupKey> secretKey;
  private final Map<Bytes, Bytes> entries = new HashMap<>();
  private final List<Change> unsaved = new ArrayList<>();

  private ManifestHistory(Store store, Optional<BackupKey> secretKey) {
    this.secretKey = secretKey;
    this.store = store;
  }

  /// @param secretKey keeps readers of the store from guessing a Secret by its hash, which
  ///   encryption at rest does not cover
  static ManifestHistory read(Store store, Optional<BackupKey> secretKey)
      throws StorageException, InterruptedException {
    ManifestHistory history = new ManifestHistory(store, secretKey);
    KeyRange range = KeyRange.prefix(Bytes.utf8(PREFIX));
    StoreRetries.whileUnavailable(() -> store.list(range, ListOptions.latest()))
        .entries()
        .forEach(entry -> history.entries.put(entry.key(), entry.value()));
    return history;
  }

  /// Whether the object was loaded as it is written now.
  boolean isLoaded(ManifestObject object) {
    return lines(object).contains(stored(object));
  }

  /// Gives the record of a Secret a line for this server's key, in place of the plain hash.
  ///
  /// If it has only the hashes of other keys, nothing tells whether the manifest has changed. It
  /// then counts as loaded, since applying it could overwrite a password that was rotated since.
  void recordForOwnKey(ManifestObject object) throws StorageException, InterruptedException {
    List<String> lines = lines(object);
    String own = stored(object);
    if (lines.isEmpty() || lines.stream().anyMatch(line -> keyIdOf(line).equals(keyIdOf(own)))) {
      return;
    }
    List<String> keyed = lines.stream().filter(line -> !keyIdOf(line).isEmpty()).toList();
    boolean hasPlainHash = keyed.size() < lines.size();
    if (!hasPlainHash || lines.contains(content(object).utf8())) {
      put(object, Stream.concat(keyed.stream(), Stream.of(own)).collect(Collectors.joining("\n")));
    }
  }

  private List<String> lines(ManifestObject object) {
    return entries.getOrDefault(key(object), Bytes.empty()).utf8().lines().toList();
  }

  /// Empty for a plain hash.
  private static String keyIdOf(String line) {
    return line.substring(0, line.indexOf(':') + 1);
  }

  private String stored(ManifestObject object) {
    String content = content(object).utf8();
    return secretKey
        .filter(_ -> object.is("Secret") && !object.isExported())
        .map(key -> key.id() + ":" + key.keyedHash(content))
        .orElse(content);
  }

  /// Whether the object was never loaded, not even with other content.
  boolean isNew(ManifestObject object) {
    return !entries.containsKey(key(object));
  }

  void add(ManifestObject object) throws StorageException, InterruptedException {
    put(object, stored(object));
  }

  private void put(ManifestObject object, String lines)
      throws StorageException, InterruptedException {
    Bytes key = key(object);
    Bytes content = Bytes.utf8(lines);
    entries.put(key, content);
    unsaved.add(new Change.Put(key, content, 0));
    if (unsaved.size() == ENTRIES_PER_COMMIT) {
      save();
    }
  }

  void save() throws StorageException, InterruptedException {
    if (!unsaved.isEmpty()) {
      StoreRetries.whileUnavailable(
          () -> store.commit(new Commit(List.of(), unsaved, ReadOptions.latest().deadline())));
      unsaved.clear();
    }
  }

  static Bytes key(ManifestObject object) {
    String identity;
    if (object.isExported()) {
      identity = Metadata.uid(object.value());
    } else {
      String name = object.name().isEmpty() ? content(object).utf8() : object.name();
      identity = object.groupKind() + "/" + object.namespace() + "/" + name;
    }
    return Bytes.utf8(PREFIX + Sha256.hex(identity));
  }

  /// An exported object is loaded once, even if a later export shows it in another state.
  static Bytes content(ManifestObject object) {
    return Bytes.utf8(
        object.isExported() ? "exported" : Sha256.hex(JsonWriter.write(object.value())));
  }
}
