package io.binnacle.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.x509.DistinguishedName;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPrivateKey;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPrivateKeySpec;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The certificates of the etcd endpoint.
class EtcdPkiTest {
  @TempDir private Path data;
  private final Clock clock = Clock.systemUTC();

  private Path server(String name) throws Exception {
    Path pki = data.resolve(name).resolve("pki");
    Pki.open(pki, List.of(), clock);
    return pki;
  }

  private static X509Certificate certificate(Path pki, String name) throws Exception {
    return KeyPairFiles.of(pki, name).readMatching().certificate();
  }

  @Test
  void derivesSameEtcdCaOnEveryServer() throws Exception {
    Path first = server("a");
    Path second = Files.createDirectories(data.resolve("b"));
    for (String file : List.of("ca.crt", "ca.key")) {
      Files.copy(first.resolve(file), second.resolve(file));
    }
    Path stranger = server("c");

    EtcdPki.open(first, List.of(), clock);
    EtcdPki.open(second, List.of(), Clock.offset(clock, Duration.ofDays(100)));
    EtcdPki.open(stranger, List.of(), clock);

    assertThat(second.resolve("etcd/ca.crt")).hasSameBinaryContentAs(first.resolve("etcd/ca.crt"));
    X509Certificate ca = certificate(first, "etcd/ca");
    ca.verify(ca.getPublicKey());
    assertThat(ca.getPublicKey())
        .isNotEqualTo(certificate(first, "ca").getPublicKey())
        .isNotEqualTo(certificate(stranger, "etcd/ca").getPublicKey());
  }

  /// Nodes of different releases must agree.
  @Test
  void theDerivationNeverChanges() throws Exception {
    CertificateAndKey any = CertificateAuthority.create("any", clock).identity();
    ECParameterSpec curve = ((ECPrivateKey) any.key()).getParams();
    PrivateKey fixed =
        KeyFactory.getInstance("EC")
            .generatePrivate(new ECPrivateKeySpec(BigInteger.valueOf(42), curve));

    CertificateAndKey derived =
        DerivedCa.of(new CertificateAndKey(any.certificate(), fixed), "binnacle-etcd-ca");

    assertThat(((ECPrivateKey) derived.key()).getS().toString(16))
        .isEqualTo("c6bfaddcd335d3eed10d7ba38c98289ad0143ca2ba2e419c40bdbc3fdca09de6");
  }

  @Test
  void keepsExistingCaAndSharesItWithJoiningServers() throws Exception {
    Path first = server("a");
    FrontProxyTls.open(first, clock);
    KeyPairFiles.of(first, PeerTls.CA).readOrCreateCa("peers", clock);
    CertificateAuthority own = KeyPairFiles.of(first, "etcd/ca").readOrCreateCa("x", clock);
    Path second = data.resolve("b");

    SharedPkiFiles.write(second, SharedPkiFiles.read(first));
    EtcdPki.open(second, List.of(), clock);

    assertThat(own.hasSigned(certificate(second, "etcd/server"))).isTrue();
    assertThat(own.hasSigned(certificate(second, "etcd/client"))).isTrue();
  }

  @Test
  void theCertificatesHaveTheirNamesAndAreListedAndRenewed() throws Exception {
    Path pki = server("a");
    EtcdPki.open(pki, List.of(), clock);
    EtcdPki etcd = EtcdPki.open(pki, List.of("etcd.example.com"), clock);
    X509Certificate before = etcd.readServing().certificate();

    assertThat(CertificateFiles.renew(data.resolve("a"), clock, Duration.ofDays(400)))
        .contains("etcd/server", "etcd/client");

    X509Certificate after = etcd.readServing().certificate();
    assertThat(after).isNotEqualTo(before);
    assertThat(
            CertificateNames.covers(after, List.of("localhost", "127.0.0.1", "etcd.example.com")))
        .isTrue();
    assertThat(certificate(pki, "etcd/client").getSubjectX500Principal().getName())
        .isEqualTo("CN=root,O=binnacle:stored-objects");
    assertThat(CertificateFiles.list(pki))
        .extracting(CertificateFiles.NamedCertificate::name)
        .contains("etcd/ca", "etcd/server", "etcd/client");
  }

  @Test
  void trustsOnlyClientCertificatesOfEtcdCa() throws Exception {
    Path pki = server("a");
    X509TrustManager trust = (X509TrustManager) EtcdPki.open(pki, List.of(), clock).trust()[0];

    trust.checkClientTrusted(new X509Certificate[] {certificate(pki, "etcd/client")}, "EC");
    for (String other : List.of("admin", "etcd/server")) {
      X509Certificate[] chain = {certificate(pki, other)};
      assertThatThrownBy(() -> trust.checkClientTrusted(chain, "EC"))
          .isInstanceOf(CertificateException.class);
    }
  }

  @Test
  void aClientCertificateReplacesNoFile() throws Exception {
    Path pki = server("a");
    Duration day = Duration.ofDays(1);
    assertThatThrownBy(() -> EtcdPki.writeClient(pki, "ann", List.of(), day, data, clock))
        .hasMessageContaining("--etcd-port");
    EtcdPki.open(pki, List.of(), clock);

    EtcdPki.writeClient(pki, "ann", List.of("one", "two"), day, data, clock);

    assertThat(DistinguishedName.subjectOf(certificate(data, "ann")).organizations())
        .containsExactly("one", "two");
    assertThatThrownBy(
            () -> EtcdPki.writeClient(pki, "ca", List.of(), day, pki.resolve("etcd"), clock))
        .hasMessageContaining("ca.crt: already exists");
  }
}
