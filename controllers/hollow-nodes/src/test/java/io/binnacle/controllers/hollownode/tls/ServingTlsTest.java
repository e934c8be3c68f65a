package io.binnacle.controllers.hollownode.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.files.PemFile;
import io.binnacle.tls.Pki;
import io.binnacle.x509.Signatures;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServingTlsTest {
  @TempDir private Path folder;

  /// Replaces the files of the CA, and returns the new one.
  private X509Certificate replaceCa(String name) throws Exception {
    Pki.open(folder.resolve(name), List.of("127.0.0.1"), Clock.systemUTC());
    for (String file : List.of("ca.crt", "ca.key")) {
      Files.copy(
          folder.resolve(name).resolve(file),
          folder.resolve(file),
          StandardCopyOption.REPLACE_EXISTING);
    }
    return PemFile.read(folder.resolve("ca.crt")).certificates().getFirst();
  }

  @Test
  void theCertificateFollowsTheClusterCa() throws Exception {
    ServingTls tls = new ServingTls("127.0.0.1", folder, Instant.now());
    X509Certificate withoutCa = tls.getCertificateChain("")[0];
    assertThat(Signatures.isSignedBy(withoutCa, withoutCa)).isTrue();

    for (String name : List.of("first", "rotated")) {
      X509Certificate ca = replaceCa(name);

      assertThat(Signatures.isSignedBy(tls.getCertificateChain("")[0], ca)).as(name).isTrue();
    }
  }
}
