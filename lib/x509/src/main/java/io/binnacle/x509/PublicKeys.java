package io.binnacle.x509;

import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.cert.CertificateParsingException;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.util.Optional;
import java.util.Set;

/// The public keys in certificates that Go can verify signatures with.
final class PublicKeys {
  private static final String RSA = "1.2.840.113549.1.1.1";
  private static final String ECDSA = "1.2.840.10045.2.1";
  static final String ED25519 = "1.3.101.112";

  /// P-224, P-256, P-384 and P-521.
  private static final Set<String> CURVES =
      Set.of("1.3.132.0.33", "1.2.840.10045.3.1.7", "1.3.132.0.34", "1.3.132.0.35");

  private static final int MIN_RSA_BITS = 1024;

  private PublicKeys() {}

  /// Reads a `SubjectPublicKeyInfo`. Returns empty for another algorithm.
  static Optional<PublicKey> read(Der key) throws CertificateParsingException {
    Der algorithm = key.next(Der.SEQUENCE);
    return switch (algorithm.nextIdentifier()) {
      case RSA -> Optional.of(decode("RSA", key));
      case ED25519 -> Optional.of(decode("Ed25519", key));
      case ECDSA -> {
        if (!CURVES.contains(algorithm.nextIdentifier())) {
          throw new CertificateParsingException("x509: unsupported elliptic curve");
        }
        yield Optional.of(decode("EC", key));
      }
      default -> Optional.empty();
    };
  }

  private static PublicKey decode(String algorithm, Der key) throws CertificateParsingException {
    try {
      return KeyFactory.getInstance(algorithm)
          .generatePublic(new X509EncodedKeySpec(key.encoded()));
    } catch (GeneralSecurityException | RuntimeException malformed) {
      // The JDK throws unchecked exceptions for some truncated keys.
      throw new CertificateParsingException("x509: malformed subjectPublicKey", malformed);
    }
  }

  /// Returns the size of an RSA key; 0 for other keys.
  static int rsaBits(PublicKey key) {
    return key instanceof RSAPublicKey rsa ? rsa.getModulus().bitLength() : 0;
  }

  /// Returns Go's error for a key that is too small to verify signatures with.
  static Optional<String> sizeError(PublicKey key) {
    int bits = rsaBits(key);
    return bits > 0 && bits < MIN_RSA_BITS
        ? Optional.of(
            "crypto/rsa: "
                + bits
                + "-bit keys are insecure (see https://go.dev/pkg/crypto/rsa#hdr-Minimum_key_size)")
        : Optional.empty();
  }
}
