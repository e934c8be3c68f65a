package io.binnacle.x509;

import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.X509Certificate;

/// Verifies signatures with the JDK. A malformed signature, or a key of another type, is a
/// mismatch.
public final class Signatures {
  private Signatures() {}

  /// Returns the JDK's name of the usual signature algorithm for a key.
  public static String algorithmFor(Key key) {
    return switch (key.getAlgorithm()) {
      case "EC" -> "SHA256withECDSA";
      case "RSA" -> "SHA256withRSA";
      default -> key.getAlgorithm();
    };
  }

  /// Returns whether two keys belong together, by signing a sample.
  public static boolean arePair(PublicKey publicKey, PrivateKey privateKey) {
    byte[] sample = {1};
    try {
      Signature signature = Signature.getInstance(algorithmFor(privateKey));
      signature.initSign(privateKey);
      signature.update(sample);
      return verifies(signature, publicKey, sample, signature.sign());
    } catch (GeneralSecurityException unsupported) {
      return false;
    }
  }

  /// Returns whether the issuer's key has signed a certificate. Does not compare their names.
  public static boolean isSignedBy(X509Certificate certificate, X509Certificate issuer) {
    try {
      certificate.verify(issuer.getPublicKey());
      return true;
    } catch (GeneralSecurityException | RuntimeException e) {
      // Providers throw either exception for unsupported signatures and keys.
      return false;
    }
  }

  static boolean verifies(Signature verifier, PublicKey key, byte[] message, byte[] signature) {
    try {
      verifier.initVerify(key);
      verifier.update(message);
      return verifier.verify(signature);
    } catch (GeneralSecurityException wrongKeyOrMalformed) {
      return false;
    }
  }
}
