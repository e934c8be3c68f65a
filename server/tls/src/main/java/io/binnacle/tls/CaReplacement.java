package io.binnacle.tls;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.binnacle.files.ReadAccess;
import io.binnacle.spi.SpiException;
import io.binnacle.x509.KeyDecoder;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;

/// One CA of the cluster, and the one that replaces it.
///
/// @param name the name of their files, without `.crt` and `.key`
record CaReplacement(String name, X509Certificate old, CertificateAndKey successor) {

  /// The certificates and the key as PEM.
  record Stored(String old, @JsonProperty("new") String successor, String newKey) {
    /// Omits the key, so that it is not logged.
    @Override
    public String toString() {
      return "Stored[]";
    }
  }

  static CaReplacement of(String name, Stored stored) throws GeneralSecurityException {
    X509Certificate successor = Pem.parseCertificate(stored.successor());
    return new CaReplacement(
        name,
        Pem.parseCertificate(stored.old()),
        new CertificateAndKey(successor, KeyDecoder.privateKey(stored.newKey())));
  }

  Stored toStored() throws SpiException {
    return new Stored(
        KeyPairFiles.pem(old),
        KeyPairFiles.pem(successor.certificate()),
        Pem.privateKey(successor.pair()));
  }

  /// Returns the CAs that are trusted in a phase, the one that signs first.
  List<X509Certificate> trusted(RotationPhase phase) {
    return switch (phase) {
      case STARTED -> List.of(old, successor.certificate());
      case SWITCHED -> List.of(successor.certificate(), old);
      case FINISHED -> List.of(successor.certificate());
      case CANCELED -> List.of(old);
    };
  }

  /// Writes all trusted CAs into the certificate's file, from which pods and kubelets get them, and
  /// the key of the first one into the key's.
  void writeFiles(Path directory, RotationPhase phase) throws SpiException {
    KeyPairFiles files = KeyPairFiles.of(directory, name);
    if (phase.signsWithNew()) {
      Pem.update(files.key(), Pem.privateKey(successor.pair()), ReadAccess.OWNER);
    }
    Pem.update(files.certificate(), KeyPairFiles.pem(trusted(phase)), ReadAccess.EVERYBODY);
  }

  /// Omits the key, so that it is not logged.
  @Override
  public String toString() {
    return "CaReplacement[" + name + "]";
  }
}
