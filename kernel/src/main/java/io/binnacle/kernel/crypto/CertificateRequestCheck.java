package io.binnacle.kernel.crypto;

import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.Optional;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.pkcs.PKCS10CertificationRequest;

/// Validates a PEM-encoded certificate signing request, with kube-apiserver's messages. Pure.
public final class CertificateRequestCheck {
  private CertificateRequestCheck() {}

  /// Returns the error; empty for a valid request.
  public static Optional<String> error(byte[] request) {
    List<PemBlock> blocks = PemBlock.read(request);
    if (blocks.isEmpty() || !blocks.getFirst().type().equals("CERTIFICATE REQUEST")) {
      return Optional.of("PEM block type must be CERTIFICATE REQUEST");
    }
    try (PEMParser parser = new PEMParser(new StringReader(blocks.getFirst().text()))) {
      return parser.readObject() instanceof PKCS10CertificationRequest
          ? Optional.empty()
          : Optional.of("asn1: structure error: tags don't match");
    } catch (IOException | RuntimeException malformed) {
      return Optional.of("asn1: structure error: tags don't match");
    }
  }
}
