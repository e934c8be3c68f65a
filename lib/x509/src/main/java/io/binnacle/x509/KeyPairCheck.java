package io.binnacle.x509;

import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.util.List;
import java.util.Optional;

/// Checks that a PEM-encoded certificate and private key belong together, with the messages of Go's
/// `tls.X509KeyPair`. Pure.
public final class KeyPairCheck {
  private static final String CERTIFICATE = "CERTIFICATE";
  private static final String PRIVATE_KEY = "PRIVATE KEY";

  private KeyPairCheck() {}

  /// Returns the error; empty if they match.
  public static Optional<String> error(byte[] certificate, byte[] key) {
    List<PemBlock> certificates = PemBlock.read(certificate);
    Optional<PemBlock> leaf =
        certificates.stream().filter(b -> b.type().equals(CERTIFICATE)).findFirst();
    if (leaf.isEmpty()) {
      return Optional.of("tls: " + noCertificateMessage(types(certificates)));
    }
    List<PemBlock> keys = PemBlock.read(key);
    Optional<PemBlock> keyBlock = keys.stream().filter(PemBlock::isPrivateKey).findFirst();
    if (keyBlock.isEmpty()) {
      return Optional.of("tls: " + noKeyMessage(types(keys)));
    }
    Optional<PublicKey> publicKey;
    try {
      publicKey = ParsedCertificate.parse(leaf.get().content().unsafeArray()).publicKey();
    } catch (GeneralSecurityException malformed) {
      return Optional.of(String.valueOf(malformed.getMessage()));
    }
    PrivateKey privateKey;
    try {
      privateKey = KeyDecoder.privateKey(keyBlock.get());
    } catch (GeneralSecurityException unreadable) {
      return Optional.of("tls: failed to parse private key");
    }
    return publicKey.isPresent()
        ? mismatch(publicKey.get(), privateKey)
        : Optional.of("tls: unknown public key algorithm");
  }

  private static List<String> types(List<PemBlock> blocks) {
    return blocks.stream().map(PemBlock::type).toList();
  }

  private static String noCertificateMessage(List<String> skippedTypes) {
    if (skippedTypes.isEmpty()) {
      return "failed to find any PEM data in certificate input";
    }
    if (skippedTypes.size() == 1 && skippedTypes.getFirst().endsWith(PRIVATE_KEY)) {
      return "failed to find certificate PEM data in certificate input, but did find a private key;"
          + " PEM inputs may have been switched";
    }
    return "failed to find \"CERTIFICATE\" PEM block in certificate input after skipping PEM blocks"
        + " of the following types: ["
        + String.join(" ", skippedTypes)
        + "]";
  }

  private static String noKeyMessage(List<String> skippedTypes) {
    if (skippedTypes.isEmpty()) {
      return "failed to find any PEM data in key input";
    }
    if (skippedTypes.equals(List.of(CERTIFICATE))) {
      return "found a certificate rather than a key in the PEM for the private key";
    }
    return "failed to find PEM block with type ending in \"PRIVATE KEY\" in key input after"
        + " skipping PEM blocks of the following types: ["
        + String.join(" ", skippedTypes)
        + "]";
  }

  /// Signs a sample with the private key and returns an error if the public key does not verify it.
  private static Optional<String> mismatch(PublicKey publicKey, PrivateKey privateKey) {
    if (!family(publicKey.getAlgorithm()).equals(family(privateKey.getAlgorithm()))) {
      return Optional.of("tls: private key type does not match public key type");
    }
    return Signatures.arePair(publicKey, privateKey)
        ? Optional.empty()
        : Optional.of("tls: private key does not match public key");
  }

  private static String family(String algorithm) {
    return switch (algorithm) {
      case "ECDSA" -> "EC";
      case "EdDSA" -> "Ed25519";
      default -> algorithm;
    };
  }
}
