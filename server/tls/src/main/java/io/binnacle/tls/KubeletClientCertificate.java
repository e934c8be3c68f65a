package io.binnacle.tls;

import io.binnacle.files.ReadAccess;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.x509.DistinguishedName;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The client certificate that the server presents to kubelets. Its CA also signs the certificates
/// of API clients, and a Node object contains the address of its kubelet: a client that can write
/// Nodes can make the server send requests to its own API, which authenticates them by this
/// certificate. Therefore the certificate's user is in no group, and RBAC allows it only what
/// kubelets require of their clients (`system:kubelet-api-admin`).
final class KubeletClientCertificate {
  private static final String USER = "kube-apiserver-kubelet-client";

  private KubeletClientCertificate() {}

  static CertificateAndKey issue(CertificateAuthority ca) throws SpiException {
    return ca.issueClient(USER, List.of());
  }

  /// During a rotation, puts the cross certificate after a certificate of the new CA, for kubelets
  /// that know only the old one. At its end, removes it.
  ///
  /// @param directory `DATA/pki`
  static void updateChain(Path directory) throws SpiException {
    Optional<CaRotation> rotation = CaRotation.read(directory);
    KeyPairFiles files = KeyPairFiles.of(directory, Pki.KUBELET_CLIENT);
    if (rotation.isPresent() && files.exist()) {
      List<X509Certificate> chain = new ArrayList<>();
      chain.add(Pem.readCertificate(files.certificate()));
      rotation.get().crossCertificateFor(chain.getFirst()).ifPresent(chain::add);
      Pem.update(files.certificate(), KeyPairFiles.pem(chain), ReadAccess.EVERYBODY);
    }
  }

  /// Returns whether a certificate can be presented to kubelets: it must not be that of an
  /// administrator.
  static boolean isUsable(X509Certificate certificate) {
    return !DistinguishedName.subjectOf(certificate).organizations().contains(UserInfo.MASTERS);
  }
}
