package io.binnacle.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RuntimeTrustStoreTest {
  private final int ofJava = RuntimeTrustStore.read(Map.of()).size();
  @TempDir private Path directory;

  private static String newCertificate() throws Exception {
    return KeyPairFiles.pem(
        CertificateAuthority.create("ca", Clock.systemUTC())
            .issueServing("a", List.of("a"))
            .certificate());
  }

  @Test
  void variablesAddToTheCertificatesOfJava() throws Exception {
    String malformed = "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n";
    Path file =
        Files.writeString(
            directory.resolve("bundle"), "# é\n" + malformed + newCertificate() + newCertificate());
    Path folder = directory.resolve("certs");
    Files.createDirectories(folder.resolve("nested"));
    Files.writeString(folder.resolve("one.pem"), newCertificate());
    Files.write(folder.resolve("binary"), new byte[] {-1, 0});
    String folders = directory.resolve("missing") + File.pathSeparator + folder;

    assertThat(RuntimeTrustStore.read(Map.of("SSL_CERT_FILE", file.toString())))
        .hasSize(ofJava + 2);
    assertThat(RuntimeTrustStore.read(Map.of("SSL_CERT_DIR", folders))).hasSize(ofJava + 1);
    assertThat(
            RuntimeTrustStore.read(
                Map.of("SSL_CERT_FILE", file.toString(), "SSL_CERT_DIR", folders)))
        .hasSize(ofJava + 3);
  }

  @Test
  void aMissingFileLeavesTheCertificatesOfJava() {
    String missing = directory.resolve("missing").toString();

    assertThat(RuntimeTrustStore.read(Map.of("SSL_CERT_FILE", missing)))
        .isNotEmpty()
        .hasSize(ofJava);
  }
}
