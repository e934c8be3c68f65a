package io.binnacle.controllers.certificate.crypto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.spi.SpiException;
import io.binnacle.x509.Csr;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SigningCaTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

  @TempDir Path directory;

  @BeforeEach
  void writeAuthority() throws Exception {
    TestRequest.writeAuthority(file("ca.crt"), file("ca.key"), "EC", NOW.plusSeconds(1_000_000));
  }

  private Path file(String name) {
    return directory.resolve(name);
  }

  private X509Certificate sign(String subject) throws Exception {
    String certificate =
        SigningCa.read(file("ca.crt"), file("ca.key"))
            .sign(
                Csr.parse(TestRequest.of(subject, List.of())),
                List.of("client auth"),
                NOW,
                NOW.plusSeconds(3600),
                new Random(1));
    return (X509Certificate)
        CertificateFactory.getInstance("X.509")
            .generateCertificate(
                new ByteArrayInputStream(certificate.getBytes(StandardCharsets.US_ASCII)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "O=developers,CN=jane | CN=jane,O=developers",
        "CN=admin,CN=jane | CN=jane",
        // The UID of a user of Kubernetes: its certificate would be that of another user.
        "CN=jane,1.3.6.1.4.1.57683.2=admin-uid | CN=jane",
        "CN=jane\\, the first | CN=jane\\, the first",
        "CN=\\#jane | CN=\\#jane",
      })
  void certificatesHaveOnlyWhatWasChecked(String requested, String certified) throws Exception {
    assertThat(sign(requested).getSubjectX500Principal().getName()).isEqualTo(certified);
  }

  @Test
  void theKeyMustBeThatOfTheCertificate() throws Exception {
    TestRequest.writeAuthority(file("other.crt"), file("ca.key"), "EC", NOW.plusSeconds(1_000_000));
    assertThatThrownBy(() -> sign("CN=jane"))
        .isInstanceOf(SpiException.class)
        .hasMessageContaining("does not match its certificate");
  }

  /// As `openssl ecparam -genkey` writes it, with its curve and its public key.
  @Test
  void readsKeysOfOpenssl() throws Exception {
    TestRequest.rewriteAsOpenssl(file("ca.crt"), file("ca.key"));
    assertThat(sign("CN=jane").getSubjectX500Principal().getName()).isEqualTo("CN=jane");
  }
}
