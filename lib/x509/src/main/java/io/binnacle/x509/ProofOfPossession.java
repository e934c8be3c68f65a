package io.binnacle.x509;

import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateParsingException;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.util.Optional;

/// Verifies that the sender of a bare public key has its private key, by a signature of a known
/// message. Pure.
public final class ProofOfPossession {
  private static final int SHA_256_BYTES = 32;

  private ProofOfPossession() {}

  /// Decodes a `SubjectPublicKeyInfo`; empty unless it is an RSA, ECDSA or Ed25519 key.
  ///
  /// @throws CertificateParsingException if the key is malformed, or Go lacks its curve
  public static Optional<PublicKey> decodeKey(byte[] der) throws CertificateParsingException {
    return PublicKeys.read(Der.sequenceOf(der));
  }

  /// Returns whether a message is signed with Ed25519, or with SHA-256 and ECDSA or RSASSA-PSS.
  public static boolean isValid(PublicKey key, byte[] message, byte[] proof) {
    try {
      return switch (key.getAlgorithm()) {
        // The JDK cannot detect the length of the salt. Signers use the longest, or the hash's.
        case "RSA" ->
            Signatures.verifies(pss(longestSalt(key)), key, message, proof)
                || Signatures.verifies(pss(SHA_256_BYTES), key, message, proof);
        case "EC" ->
            Signatures.verifies(Signature.getInstance("SHA256withECDSA"), key, message, proof);
        default -> Signatures.verifies(Signature.getInstance("Ed25519"), key, message, proof);
      };
    } catch (GeneralSecurityException malformed) {
      return false;
    }
  }

  /// See RFC 8017, section 9.1.1.
  private static int longestSalt(PublicKey key) {
    return Math.max(0, Math.ceilDiv(PublicKeys.rsaBits(key) - 1, Byte.SIZE) - SHA_256_BYTES - 2);
  }

  private static Signature pss(int saltBytes) throws GeneralSecurityException {
    Signature verifier = Signature.getInstance("RSASSA-PSS");
    verifier.setParameter(
        new PSSParameterSpec(
            "SHA-256",
            "MGF1",
            MGF1ParameterSpec.SHA256,
            saltBytes,
            PSSParameterSpec.TRAILER_FIELD_BC));
    return verifier;
  }
}
