package io.binnacle.tls;

import io.binnacle.apimachinery.hash.Sha256;
import io.binnacle.spi.SpiException;
import io.binnacle.x509.Certificates;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;

/// The hash by which a joining server verifies the cluster's CA: `sha256:` and the SHA-256 of the
/// certificate's SubjectPublicKeyInfo, as in kubeadm's `--discovery-token-ca-cert-hash`.
public final class CaHash {
  private static final Pattern FORM = Pattern.compile("sha256:[0-9a-f]{64}");

  private CaHash() {}

  /// Returns whether a text has this format.
  public static boolean isWellFormed(String text) {
    return FORM.matcher(text).matches();
  }

  public static String of(X509Certificate ca) {
    return "sha256:" + Sha256.hex(ca.getPublicKey().getEncoded());
  }

  /// @param ca the CA certificate as PEM
  public static String of(String ca) throws SpiException {
    try {
      return of(Pem.parseCertificate(ca));
    } catch (GeneralSecurityException e) {
      throw CertificateAuthority.failed("cannot hash the CA's public key", e);
    }
  }

  /// Returns the hashes of all certificates in a text, such as `ca.crt` during a rotation; none if
  /// it is not PEM.
  public static List<String> ofAll(String cas) {
    try {
      return ofAll(Certificates.parse(cas));
    } catch (GeneralSecurityException notPem) {
      return List.of();
    }
  }

  public static List<String> ofAll(Collection<? extends Certificate> cas) {
    return cas.stream().map(ca -> of((X509Certificate) ca)).toList();
  }
}
