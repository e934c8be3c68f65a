package io.binnacle.x509;

import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Validates a bundle of CA certificates (`caBundle`), with kube-apiserver's messages. Pure.
public final class CaBundleCheck {
  private static final String PREFIX = "unable to load root certificates: ";

  private CaBundleCheck() {}

  /// Returns the error; empty if at least one of the certificates can be parsed.
  ///
  /// @param bundle the certificates as PEM, encoded in base64
  public static Optional<String> error(String bundle) {
    byte[] bytes = Base64.getMimeDecoder().decode(bundle);
    List<PemBlock> blocks = PemBlock.read(bytes);
    List<PemBlock> certificates = blocks.stream().filter(PemBlock::isCertificate).toList();
    Optional<String> firstError = Optional.empty();
    for (PemBlock certificate : certificates) {
      Optional<String> error = Certificates.error(certificate);
      if (error.isEmpty()) {
        return Optional.empty();
      }
      firstError = firstError.or(() -> error);
    }
    if (firstError.isPresent()) {
      return Optional.of(PREFIX + "failed to parse certificate: " + firstError.get());
    }
    return Optional.of(
        PREFIX
            + (blocks.isEmpty() && bytes.length > 0
                ? "unable to parse bytes as PEM block"
                : "no valid certificate authority data seen"));
  }

  /// Returns the certificates of a bundle as PEM, without those that cannot be parsed, as Go's
  /// `AppendCertsFromPEM` does.
  ///
  /// @param bundle the certificates as PEM, encoded in base64
  public static String parsableCertificates(String bundle) {
    return PemBlock.read(Base64.getMimeDecoder().decode(bundle)).stream()
        .filter(block -> block.isCertificate() && Certificates.error(block).isEmpty())
        .map(block -> PemBlock.encode(block.type(), block.content().unsafeArray()))
        .collect(Collectors.joining());
  }
}
