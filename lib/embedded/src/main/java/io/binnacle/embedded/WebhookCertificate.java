package io.binnacle.embedded;

import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;

/// The certificate with which a test serves the webhooks that
/// [EmbeddedControlPlane#redirectWebhooks] points at it. It is valid for `localhost`, `127.0.0.1`
/// and `::1`. Immutable.
///
/// @param caPem the certificate of the CA that signed it
/// @param keyPem an elliptic-curve private key in PKCS #8
public record WebhookCertificate(String caPem, String certificatePem, String keyPem)
    implements Serializable {
  /// Writes `tls.crt`, `tls.key` and `ca.crt`, the files of a mounted TLS Secret, into an existing
  /// directory, such as a `@TempDir`.
  public void writeTo(Path directory) throws IOException {
    Files.writeString(directory.resolve("tls.crt"), certificatePem);
    Files.writeString(directory.resolve("tls.key"), keyPem);
    Files.writeString(directory.resolve("ca.crt"), caPem);
  }

  /// Leaves out the key.
  @Override
  public String toString() {
    return certificatePem;
  }
}
