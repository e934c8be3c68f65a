package io.binnacle.cluster.rotation;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.cluster.backup.BackupKeySource;
import io.binnacle.encryption.SecretsKeyFile;
import io.binnacle.spi.SpiException;
import io.binnacle.tls.CaRotation;
import io.binnacle.tls.EtcdPki;
import io.binnacle.tls.RotationPhase;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A key that each server computes from `ca.key` when it first needs it, and that must be the same
/// on all servers. If one server has it, the others compute it before they give up the old
/// `ca.key`. If none has it, all will compute it from the new one.
public enum DerivedKey {
  /// The CA of the etcd endpoint.
  ETCD_CA("etcd/ca.crt", "--etcd-port"),
  /// The key for Secrets.
  SECRETS(SecretsKeyFile.NAME, "--encrypt-secrets"),

  /// The key for backups.
  BACKUP(BackupKeySource.Generated.NAME, "--scheduled-backups");

  @JsonValue private final String file;
  private final String flag;

  DerivedKey(String file, String flag) {
    this.file = file;
    this.flag = flag;
  }

  /// @param directory `DATA/pki`
  static Set<DerivedKey> presentIn(Path directory) {
    return Stream.of(values())
        .filter(key -> Files.exists(directory.resolve(key.file)))
        .collect(HashTables.toSet());
  }

  void createIfMissing(Path directory) throws SpiException {
    switch (this) {
      case ETCD_CA -> EtcdPki.createCaIfMissing(directory);
      case SECRETS -> SecretsKeyFile.create(directory);
      case BACKUP -> new BackupKeySource.Generated(directory).createIfMissing();
    }
  }

  /// Checks that a starting server has the key or may compute it. It may not between start and
  /// switch: it has reported that it has none, and the others may have given up the old `ca.key`.
  ///
  /// @param directory `DATA/pki`
  public void requireAvailable(Path directory) throws SpiException {
    if (!Files.exists(directory.resolve(file))
        && CaRotation.read(directory)
            .filter(rotation -> rotation.phase() == RotationPhase.STARTED)
            .isPresent()) {
      throw SpiException.misconfigured(
          flag
              + ": cannot be enabled during a CA rotation; start without it,"
              + " and add it after \"binnacle certs rotate switch\" or \"cancel\"");
    }
  }

  /// Returns null for a key of a later release, which the stored sets skip.
  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  static @Nullable DerivedKey ofFile(String file) {
    return Stream.of(values()).filter(key -> key.file.equals(file)).findFirst().orElse(null);
  }
}
