package io.binnacle.tls;

import io.binnacle.x509.KeyDecoder;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPrivateKey;
import java.util.Arrays;

/// A certificate with its private key.
public record CertificateAndKey(X509Certificate certificate, PrivateKey key) {

  KeyPair pair() {
    return new KeyPair(certificate.getPublicKey(), key);
  }

  static String signatureAlgorithm(PrivateKey key) {
    return switch (key.getAlgorithm()) {
      case "EC" -> "SHA256withECDSA";
      case "RSA" -> "SHA256withRSA";
      default -> key.getAlgorithm();
    };
  }

  /// Whether the private key belongs to the certificate.
  boolean keyMatches() {
    return derivesPublicKey() || verifiesOwnSignature();
  }

  /// For an ECDSA key, this takes an eighth of the time of a signature and its verification.
  private boolean derivesPublicKey() {
    try {
      return key instanceof ECPrivateKey
          && Arrays.equals(
              KeyDecoder.publicKeyOf(key).getEncoded(), certificate.getPublicKey().getEncoded());
    } catch (GeneralSecurityException e) {
      return false;
    }
  }

  private boolean verifiesOwnSignature() {
    byte[] probe = {1};
    try {
      Signature signature = Signature.getInstance(signatureAlgorithm(key));
      signature.initSign(key);
      signature.update(probe);
      byte[] signed = signature.sign();
      signature.initVerify(certificate.getPublicKey());
      signature.update(probe);
      return signature.verify(signed);
    } catch (GeneralSecurityException e) {
      return false;
    }
  }
}
