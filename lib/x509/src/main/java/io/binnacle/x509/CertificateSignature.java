package io.binnacle.x509;

import java.io.IOException;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateParsingException;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.util.Map;
import java.util.Optional;

/// The signature of a certificate, with the algorithms that Go accepts. Immutable.
final class CertificateSignature {
  private static final String PSS = "RSASSA-PSS";

  /// The JDK's names, by object identifier.
  private static final Map<String, String> SECURE =
      Map.ofEntries(
          Map.entry("1.2.840.113549.1.1.10", PSS),
          Map.entry("1.2.840.113549.1.1.11", "SHA256withRSA"),
          Map.entry("1.2.840.113549.1.1.12", "SHA384withRSA"),
          Map.entry("1.2.840.113549.1.1.13", "SHA512withRSA"),
          Map.entry("1.2.840.10045.4.3.2", "SHA256withECDSA"),
          Map.entry("1.2.840.10045.4.3.3", "SHA384withECDSA"),
          Map.entry("1.2.840.10045.4.3.4", "SHA512withECDSA"),
          Map.entry(PublicKeys.ED25519, "Ed25519"));

  /// Go's names, by object identifier.
  private static final Map<String, String> INSECURE =
      Map.of(
          "1.2.840.113549.1.1.4", "MD5-RSA",
          "1.2.840.113549.1.1.5", "SHA1-RSA",
          "1.3.14.3.2.29", "SHA1-RSA",
          "1.2.840.10045.4.1", "ECDSA-SHA1");

  /// The hashes that Go accepts with PSS. The salt must be as long as the hash.
  private static final Map<String, Integer> PSS_SALT_BYTES =
      Map.of("SHA-256", 32, "SHA-384", 48, "SHA-512", 64);

  private final String algorithm;
  private final byte[] parameters;
  private final byte[] signed;
  private final byte[] value;

  private CertificateSignature(String algorithm, byte[] parameters, byte[] signed, byte[] value) {
    this.algorithm = algorithm;
    this.parameters = parameters;
    this.signed = signed;
    this.value = value;
  }

  /// @param algorithm the `AlgorithmIdentifier`
  /// @param signed the `TBSCertificate` in DER
  static CertificateSignature of(Der algorithm, byte[] signed, byte[] value)
      throws CertificateParsingException {
    String identifier = algorithm.nextIdentifier();
    byte[] parameters = algorithm.hasNext() ? algorithm.next().encoded() : new byte[0];
    return new CertificateSignature(identifier, parameters, signed, value);
  }

  boolean usesSha1() {
    return INSECURE.getOrDefault(algorithm, "").contains("SHA1");
  }

  /// Returns Go's error; empty if the signature was made with the key.
  Optional<String> error(PublicKey key) {
    if (INSECURE.containsKey(algorithm)) {
      return Optional.of(
          "x509: cannot verify signature: insecure algorithm " + INSECURE.get(algorithm));
    }
    Optional<Signature> verifier = verifier();
    if (verifier.isEmpty()) {
      return Optional.of("x509: cannot verify signature: algorithm unimplemented");
    }
    Optional<String> sizeError = PublicKeys.sizeError(key);
    if (sizeError.isPresent()) {
      return sizeError;
    }
    return Signatures.verifies(verifier.get(), key, signed, value)
        ? Optional.empty()
        : Optional.of(failure(key));
  }

  private Optional<Signature> verifier() {
    String name = SECURE.get(algorithm);
    if (name == null) {
      return Optional.empty();
    }
    try {
      Signature verifier = Signature.getInstance(name);
      if (name.equals(PSS)) {
        AlgorithmParameters decoder = AlgorithmParameters.getInstance(PSS);
        decoder.init(parameters);
        PSSParameterSpec pss = decoder.getParameterSpec(PSSParameterSpec.class);
        if (!isSupported(pss)) {
          return Optional.empty();
        }
        verifier.setParameter(pss);
      }
      return Optional.of(verifier);
    } catch (GeneralSecurityException | IOException unsupported) {
      return Optional.empty();
    }
  }

  private static boolean isSupported(PSSParameterSpec pss) {
    String hash = pss.getDigestAlgorithm();
    return PSS_SALT_BYTES.getOrDefault(hash, -1) == pss.getSaltLength()
        && pss.getMGFParameters() instanceof MGF1ParameterSpec mask
        && mask.getDigestAlgorithm().equals(hash);
  }

  private static String failure(PublicKey key) {
    return switch (key.getAlgorithm()) {
      case "RSA" -> "crypto/rsa: verification error";
      case "EC" -> "x509: ECDSA verification failure";
      default -> "x509: Ed25519 verification failure";
    };
  }
}
