package io.binnacle.undelete;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.storage.BackupReader;
import io.binnacle.cluster.backup.BackupException;
import io.binnacle.cluster.backup.BackupFile;
import io.binnacle.cluster.backup.BackupHeader;
import io.binnacle.cluster.backup.BackupInput;
import io.binnacle.cluster.backup.BackupKey;
import io.binnacle.cluster.backup.RecoveryFiles;
import io.binnacle.encryption.ValueEncryption;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.kernel.registry.StorageKeys;
import io.binnacle.memory.RequestMemory;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Reads the targets and what belongs to them from a backup, in at most two passes. Its memory does
/// not depend on the size of the values. Confined to one thread.
public final class BackupScan {
  private static final Bytes KUBE_SYSTEM = Bytes.utf8(StorageKeys.ROOT + "namespaces/kube-system");

  private final Path file;
  private final Optional<BackupKey> key;
  private final Keys keys;
  private Optional<String> cluster = Optional.empty();

  /// Decrypts what the store had encrypted.
  ///
  /// @param ofBackup returns the keys that a backup contains, which the cluster may have rotated
  public record Keys(Function<RecoveryFiles, ValueEncryption> ofBackup, Decryption ofCluster) {}

  public interface Decryption {
    /// Returns the plain value; empty if the key is missing.
    Optional<Bytes> apply(Entry stored) throws SpiException;
  }

  public BackupScan(Path file, Optional<BackupKey> key, Keys keys) {
    this.file = file;
    this.key = key;
    this.keys = keys;
  }

  /// Objects reach the consumer before the end of the file has been verified.
  public ScanLine.End run(
      List<ObjectRef> targets, RequestMemory memory, Consumer<ObjectValue> found)
      throws SpiException {
    Selection selection = new Selection(targets, memory);
    BackupHeader header =
        read(
            Selection::isCandidate,
            (name, plain) ->
                plain.ifPresentOrElse(
                    value -> select(selection, name, value, found),
                    () -> selection.addUnreadable(name)));
    Set<Bytes> dependents =
        selection.dependents().stream().map(Selection.Member::key).collect(Collectors.toSet());
    if (!dependents.isEmpty()) {
      read(
          dependents::contains,
          (_, plain) -> found.accept(JsonReader.readStored(plain.orElseThrow().unsafeArray())));
    }
    return ScanLine.End.ofBackup(
        file.getFileName().toString(),
        header.created(),
        cluster,
        selection.unreadable(),
        Optional.empty());
  }

  /// Reads only as far as the namespace `kube-system`, and returns its UID.
  Optional<String> readCluster() throws SpiException {
    read(
        KUBE_SYSTEM::equals,
        (_, plain) -> cluster = plain.map(Selection::identityOf).map(Metadata::uid),
        () -> cluster.isPresent());
    return cluster;
  }

  private void select(Selection selection, Bytes name, Bytes value, Consumer<ObjectValue> found) {
    ObjectValue identity = Selection.identityOf(value);
    if (name.equals(KUBE_SYSTEM)) {
      cluster = Optional.of(Metadata.uid(identity));
    }
    if (selection.add(name, identity)) {
      found.accept(JsonReader.readStored(value.unsafeArray()));
    }
  }

  private BackupHeader read(Predicate<Bytes> wanted, BiConsumer<Bytes, Optional<Bytes>> reader)
      throws SpiException {
    return read(wanted, reader, () -> false);
  }

  /// @param isDone ends the pass early, which leaves the rest of the file unverified
  private BackupHeader read(
      Predicate<Bytes> wanted, BiConsumer<Bytes, Optional<Bytes>> reader, BooleanSupplier isDone)
      throws SpiException {
    try (BackupInput in = BackupFile.open(file, key)) {
      Optional<ValueEncryption> own = in.recoveryFiles().map(keys.ofBackup());
      try {
        BackupReader entries = BackupReader.openProtected(in);
        while (entries.hasNext()) {
          Entry entry = entries.next().orElseThrow();
          if (wanted.test(entry.key())) {
            reader.accept(entry.key(), decrypt(entry, own).filter(Selection::isObject));
          }
          if (isDone.getAsBoolean()) {
            return in.header();
          }
        }
      } catch (StorageException e) {
        in.verifyRest();
        throw new IOException(
            "the store " + in.header().store() + " has written it in a format of its own", e);
      }
      in.verifyRest();
      return in.header();
    } catch (IOException e) {
      throw BackupException.of(file.toString(), e);
    }
  }

  private Optional<Bytes> decrypt(Entry entry, Optional<ValueEncryption> own) throws SpiException {
    if (!ValueEncryption.isEncrypted(entry.value())) {
      return Optional.of(entry.value());
    }
    Optional<Bytes> plain = own.flatMap(encryption -> decrypt(entry, encryption));
    return plain.isPresent() ? plain : keys.ofCluster().apply(entry);
  }

  /// Returns empty if the key is missing.
  static Optional<Bytes> decrypt(Entry entry, ValueEncryption encryption) {
    try {
      return Optional.of(encryption.decrypt(entry));
    } catch (SpiException noKey) {
      return Optional.empty();
    }
  }
}
