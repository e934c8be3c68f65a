package io.binnacle.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.testing.ReservedPorts;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Test;

class CaDiscoveryTest {
  private static final String HOST = "127.0.0.1";
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private final CertificateAuthority ca = create("binnacle");
  private final CertificateAuthority stranger = create("binnacle");

  private static CertificateAuthority create(String name) {
    try {
      return CertificateAuthority.create(name, Clock.systemUTC());
    } catch (SpiException e) {
      throw new AssertionError(e);
    }
  }

  private static String hash(CertificateAuthority ca) throws SpiException {
    return CaHash.of(ca.identity().certificate());
  }

  /// A server that shows a certificate, and others behind it, until it is closed.
  private static TestListener showing(CertificateAndKey own, Certificate... behind)
      throws Exception {
    Certificate[] chain = new Certificate[behind.length + 1];
    chain[0] = own.certificate();
    System.arraycopy(behind, 0, chain, 1, behind.length);
    KeyStore keys = KeyStore.getInstance("PKCS12");
    keys.load(null, new char[0]);
    keys.setKeyEntry("own", own.key(), new char[0], chain);
    KeyManagerFactory managers = KeyManagerFactory.getInstance("PKIX");
    managers.init(keys, new char[0]);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(managers.getKeyManagers(), null, null);
    return new TestListener(
        context.getServerSocketFactory(), client -> ((SSLSocket) client).startHandshake());
  }

  private static CertificateAndKey leaf(CertificateAuthority signer) throws SpiException {
    return signer.issueServing("kube-apiserver", List.of(HOST));
  }

  @Test
  void findsExpectedCaInChain() throws Exception {
    try (TestListener server = showing(leaf(ca), ca.identity().certificate())) {
      String pem = CaDiscovery.fetchCa(HOST, server.port(), hash(ca), PATIENCE);
      assertThat(CaHash.of(pem)).isEqualTo(hash(ca));
      trusting(pem, server.port());
    }
  }

  @Test
  void rejectsOtherCaAndReportsBothHashes() throws Exception {
    try (TestListener server = showing(leaf(stranger), stranger.identity().certificate())) {
      SpiException refusal =
          catchThrowableOfType(
              SpiException.class,
              () -> CaDiscovery.fetchCa(HOST, server.port(), hash(ca), PATIENCE));
      assertThat(refusal.kind()).isEqualTo(ErrorKind.UNAVAILABLE);
      assertThat(refusal)
          .hasMessage(
              "--ca-hash: expected a CA with the hash %s, but %s:%d presents %s",
              hash(ca), HOST, server.port(), hash(stranger));
    }
  }

  @Test
  void rejectsLeafCertificateAsCa() throws Exception {
    CertificateAndKey leaf = leaf(ca);
    try (TestListener server = showing(leaf, ca.identity().certificate())) {
      assertThatThrownBy(
              () ->
                  CaDiscovery.fetchCa(HOST, server.port(), CaHash.of(leaf.certificate()), PATIENCE))
          .hasMessageStartingWith("--ca-hash: ");
    }
  }

  /// The look alone cannot tell; who then trusts the CA alone does.
  @Test
  void rejectsForeignCertificateFollowedByTrustedCa() throws Exception {
    try (TestListener server = showing(leaf(stranger), ca.identity().certificate())) {
      String pem = CaDiscovery.fetchCa(HOST, server.port(), hash(ca), PATIENCE);
      assertThatThrownBy(() -> trusting(pem, server.port())).isInstanceOf(SSLException.class);
    }
  }

  @Test
  void reportsUnreachableServer() throws Exception {
    int port = ReservedPorts.next();
    assertThatThrownBy(() -> CaDiscovery.fetchCa(HOST, port, hash(ca), PATIENCE))
        .hasMessageStartingWith("--join: cannot connect to https://" + HOST + ":" + port + ": ");
  }

  @Test
  void acceptsOnlyOneHashFormat() throws Exception {
    String hash = hash(ca);
    assertThat(CaHash.isWellFormed(hash)).isTrue();
    for (String other :
        List.of(
            "",
            hash.substring("sha256:".length()),
            hash + "0",
            hash.substring(0, hash.length() - 1),
            "sha256:" + "0F".repeat(32))) {
      assertThat(CaHash.isWellFormed(other)).as(other).isFalse();
    }
    assertThat(hash(stranger)).isNotEqualTo(hash);
  }

  /// A handshake of a client that trusts one CA.
  private static void trusting(String pem, int port) throws Exception {
    KeyStore trusted = KeyStore.getInstance("PKCS12");
    trusted.load(null, new char[0]);
    trusted.setCertificateEntry("ca", read(pem));
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(trusted);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    try (SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket(HOST, port)) {
      socket.startHandshake();
    }
  }

  private static X509Certificate read(String pem) throws Exception {
    return (X509Certificate)
        CertificateFactory.getInstance("X.509")
            .generateCertificate(new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII)));
  }
}
