package io.binnacle.cluster.keys;

import io.binnacle.cluster.backup.BackupKeySource;
import io.binnacle.encryption.SecretsKeyFile;
import io.binnacle.spi.SpiException;
import io.binnacle.tls.CaRenewal;
import io.binnacle.tls.CaRotation;
import io.binnacle.tls.EtcdPki;
import io.binnacle.tls.TokenKeyFiles;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The files in `DATA/pki` that a server cannot issue again by itself, in groups that belong
/// together. The names are stored, and are the arguments of `certs create`.
public enum SharedKey {
  CA("ca", "ca.key", "ca.crt"),
  PEER_CA("peer-ca", "peer-ca.key", "peer-ca.crt"),
  FRONT_PROXY_CA("front-proxy-ca", "front-proxy-ca.key", "front-proxy-ca.crt"),
  ETCD_CA("etcd/ca", "etcd/ca.key", "etcd/ca.crt"),
  SERVICE_ACCOUNTS("sa", "sa.key", "sa.pub"),
  SECRETS("secrets-encryption", SecretsKeyFile.NAME),
  BACKUP("backup", BackupKeySource.Generated.NAME),
  /// Has the new CAs, and exists only during a rotation.
  ROTATION("rotation", CaRotation.FILE);

  /// Every server of every release has these.
  public static final Set<SharedKey> ESSENTIAL = Set.of(CA, SERVICE_ACCOUNTS);

  private final String id;
  private final String secretFile;
  private final Optional<String> publicFile;

  SharedKey(String id, String secretFile, String publicFile) {
    this.id = id;
    this.secretFile = secretFile;
    this.publicFile = Optional.of(publicFile);
  }

  SharedKey(String id, String secretFile) {
    this.id = id;
    this.secretFile = secretFile;
    this.publicFile = Optional.empty();
  }

  public static Optional<SharedKey> of(String id) {
    return Stream.of(values()).filter(key -> key.id.equals(id)).findFirst();
  }

  public String id() {
    return id;
  }

  /// Returns the names of the files, in the order in which they are created.
  public List<String> files() {
    return Stream.concat(Stream.of(secretFile), publicFile.stream()).toList();
  }

  String secretFile() {
    return secretFile;
  }

  boolean isCa() {
    return publicFile.filter(name -> name.endsWith(".crt")).isPresent();
  }

  /// Creates the files that do not exist. Only a new cluster or an administrator may decide that.
  ///
  /// @param directory `DATA/pki`
  public void createIfMissing(Path directory, Clock clock) throws SpiException {
    switch (this) {
      case CA, PEER_CA, FRONT_PROXY_CA -> CaRenewal.createIfMissing(directory, id, clock);
      case ETCD_CA -> EtcdPki.createCaIfMissing(directory);
      case SERVICE_ACCOUNTS ->
          TokenKeyFiles.createIfMissing(directory, TokenKeyFiles.Algorithm.RSA);
      case SECRETS -> SecretsKeyFile.create(directory);
      case BACKUP -> new BackupKeySource.Generated(directory).createIfMissing();
      case ROTATION -> {}
    }
  }
}
