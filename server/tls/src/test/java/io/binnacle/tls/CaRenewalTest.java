package io.binnacle.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.kernel.access.CertificateVerifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class CaRenewalTest {
  private final Clock clock = Clock.fixed(Wish.NOW, ZoneOffset.UTC);

  @TempDir private Path data;

  private Path pki() {
    return data.resolve("pki");
  }

  private X509Certificate certificate(String name) throws Exception {
    return Pem.readCertificate(pki().resolve(name + ".crt"));
  }

  private boolean acceptsAdmin(X509Certificate ca) throws Exception {
    return new ClientCertificates(() -> List.of(ca), clock, _ -> {})
            .verify(List.of(certificate("admin")))
        instanceof CertificateVerifier.Verified;
  }

  private void assertAllValid() throws Exception {
    for (CertificateFiles.NamedCertificate each : CertificateFiles.list(pki())) {
      assertThat(CaRenewal.whyInvalid(each.certificate(), Wish.NOW)).as(each.name()).isEmpty();
    }
    assertThat(acceptsAdmin(certificate("ca"))).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"PT8H", "-P4000D"})
  void renewsTheCasOfAWrongClockWithTheirKeys(Duration offset) throws Exception {
    Clock wrong = Clock.offset(clock, offset);
    Pki.open(pki(), List.of(), wrong)
        .writeAdminKubeconfig(
            data.resolve("admin.kubeconfig"), "https://localhost:1", Optional.empty());
    FrontProxyTls.open(pki(), wrong);
    EtcdPki.open(pki(), List.of(), wrong);
    X509Certificate before = certificate("ca");
    assertThat(CaRenewal.renew(data, clock)).contains("ca", "front-proxy-ca", "etcd/ca", "admin");
    assertAllValid();
    assertThat(certificate("ca").getPublicKey()).isEqualTo(before.getPublicKey());
    assertThat(certificate("ca").getSubjectX500Principal())
        .isEqualTo(before.getSubjectX500Principal());
    assertThat(data.resolve("admin.kubeconfig"))
        .content()
        .contains(Base64.getEncoder().encodeToString(Files.readAllBytes(pki().resolve("ca.crt"))));
    assertThat(CaRenewal.renew(data, clock)).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"STARTED", "SWITCHED"})
  void aRotationDoesNotBringBackAnExpiredCa(RotationPhase phase) throws Exception {
    Clock past = Clock.offset(clock, Duration.ofDays(-4000));
    Pki.open(pki(), List.of(), past);
    PkiRotation rotation = new PkiRotation(data, past);
    rotation.enter(rotation.prepare(new SecureRandom()).withPhase(phase));
    CaRenewal.renew(data, clock);
    Pki.open(pki(), List.of(), clock);
    assertAllValid();
  }

  @Test
  void aLostCertificateIsRebuiltFromItsKeyUnderTheSameName() throws Exception {
    KeyPairFiles.of(pki(), "ca").readOrCreateCa("kubernetes", clock);
    Pki.open(pki(), List.of(), clock);
    String key = Files.readString(pki().resolve("ca.key"));
    Files.delete(pki().resolve("ca.crt"));
    CaRenewal.createIfMissing(pki(), "ca", clock);
    assertThat(pki().resolve("ca.key")).hasContent(key);
    assertThat(acceptsAdmin(certificate("ca"))).isTrue();
  }
}
