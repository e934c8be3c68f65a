package io.binnacle.tls;

import io.binnacle.files.PemFile;
import io.binnacle.files.ReadAccess;
import io.binnacle.spi.SpiException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// The CAs and service account keys of a folder that kubeadm has made, read and checked. The
/// certificates that they have signed are not taken: a server issues its own.
public final class ImportedPki {
  private static final String KEY = ".key";

  /// The types of alternative names in X.509: DNS names and IP addresses.
  private static final Set<Integer> HOST_TYPES = Set.of(2, 7);

  /// The content of each file by its name, keys before their certificates.
  private final Map<String, String> files = new LinkedHashMap<>();

  private final List<String> servingNames = new ArrayList<>();

  private ImportedPki() {}

  /// Reads what an API server needs, and etcd's CA if it is there.
  ///
  /// @throws SpiException naming the file that is missing or cannot be used
  public static ImportedPki read(Path directory) throws SpiException {
    ImportedPki pki = new ImportedPki();
    pki.readCa(directory, Pki.CA);
    if (KeyPairFiles.of(directory, FrontProxyTls.CA).exist()) {
      pki.readCa(directory, FrontProxyTls.CA);
    }
    // With an etcd of its own a cluster has that CA's certificate, but not its key.
    if (Files.exists(KeyPairFiles.of(directory, EtcdPki.CA).key())) {
      pki.readCa(directory, EtcdPki.CA);
    }
    pki.readTokenKeys(directory);
    KeyPairFiles serving = KeyPairFiles.of(directory, Pki.SERVING);
    if (serving.exist()) {
      pki.readServingNames(serving.certificate());
    }
    return pki;
  }

  /// Reads etcd's CA alone.
  ///
  /// @throws SpiException naming the file that is missing or cannot be used
  public static ImportedPki readOfEtcd(Path directory) throws SpiException {
    ImportedPki pki = new ImportedPki();
    pki.readCa(directory, EtcdPki.CA);
    return pki;
  }

  /// Returns the names of the files, relative to their folder.
  public List<String> fileNames() {
    return files.keySet().stream().sorted().toList();
  }

  /// Returns the names and addresses by which clients have reached the API server, without those
  /// that every serving certificate has.
  public List<String> servingNames() {
    return List.copyOf(servingNames);
  }

  /// @param directory `DATA/pki`
  public void writeTo(Path directory) throws SpiException {
    for (Map.Entry<String, String> file : files.entrySet()) {
      Pem.write(
          directory.resolve(file.getKey()),
          file.getValue(),
          file.getKey().endsWith(KEY) ? ReadAccess.OWNER : ReadAccess.EVERYBODY);
    }
  }

  private void readCa(Path directory, String name) throws SpiException {
    CertificateAndKey ca = KeyPairFiles.of(directory, name).readMatching();
    files.put(name + KEY, Pem.privateKey(ca.pair()));
    files.put(name + ".crt", KeyPairFiles.pem(ca.certificate()));
  }

  private void readTokenKeys(Path directory) throws SpiException {
    Path publicKeys = Pki.tokenPublicKeys(directory);
    ServiceAccountKeys keys =
        ServiceAccountKeys.read(
            Pki.tokenKey(directory), Files.exists(publicKeys) ? List.of(publicKeys) : List.of());
    files.put(Pki.TOKEN_KEY, Pem.privateKey(keys.signing()));
    files.put(
        Pki.TOKEN_PUBLIC_KEY,
        keys.accepted().stream().map(Pem::publicKey).collect(Collectors.joining()));
  }

  private void readServingNames(Path file) throws SpiException {
    X509Certificate certificate = PemFile.read(file).certificates().getFirst();
    try {
      servingNames.addAll(CertificateNames.ofTypes(certificate, HOST_TYPES::contains));
    } catch (CertificateParsingException e) {
      throw SpiException.misconfigured(
          file + ": cannot read its subject alternative names: " + e.getMessage());
    }
    servingNames.removeAll(Pki.servingNames(List.of()));
  }
}
