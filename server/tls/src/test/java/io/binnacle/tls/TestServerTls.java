package io.binnacle.tls;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/// TLS of a server in a test, with a certificate by a CA of its own.
///
/// @param caBundle the CA's certificate, as webhooks' configurations have it
public record TestServerTls(SSLContext context, String caBundle) {

  /// @param clock tells when the certificate was issued, for a year
  public static TestServerTls create(Clock clock, List<String> names) throws Exception {
    return create(clock, names, new EveryoneTrusted());
  }

  /// @param clients decide about the clients' certificates
  static TestServerTls create(Clock clock, List<String> names, TrustManager... clients)
      throws Exception {
    CertificateAuthority ca = CertificateAuthority.create("webhooks", clock);
    CertificateAndKey own = ca.issueServing("webhook", names);
    return of(own.key(), List.of(own.certificate()), ca.identity().certificate(), clients);
  }

  /// Returns TLS with a certificate that the server's own CA would not issue.
  ///
  /// @param alternativeName a name or the address 127.0.0.1; empty for none
  /// @param hashes `SHA1` or `SHA256` for the signature of each certificate that the server sends.
  ///   The CA signs all; only the first is needed. After `trusted` that one is the bundle
  public static TestServerTls withDefects(String commonName, String alternativeName, String hashes)
      throws Exception {
    CertificateAndKey ca = CertificateAuthority.create("webhooks", Clock.systemUTC()).identity();
    KeyPair keys = CertificateAuthority.newKeyPair();
    List<X509Certificate> chain = new ArrayList<>();
    for (String hash : hashes.replace("trusted ", "").split(" ", -1)) {
      X509v3CertificateBuilder builder =
          new JcaX509v3CertificateBuilder(
              ca.certificate(),
              BigInteger.valueOf(chain.size() + 1L),
              ca.certificate().getNotBefore(),
              ca.certificate().getNotAfter(),
              new X500Name("CN=" + commonName),
              keys.getPublic());
      if (!alternativeName.isEmpty()) {
        int type =
            alternativeName.equals("127.0.0.1") ? GeneralName.iPAddress : GeneralName.dNSName;
        builder.addExtension(
            Extension.subjectAlternativeName,
            false,
            new GeneralNames(new GeneralName(type, alternativeName)));
      }
      ContentSigner signer = new JcaContentSignerBuilder(hash + "withECDSA").build(ca.key());
      chain.add(new JcaX509CertificateConverter().getCertificate(builder.build(signer)));
    }
    X509Certificate trusted = hashes.startsWith("trusted") ? chain.getFirst() : ca.certificate();
    return of(keys.getPrivate(), chain, trusted, new EveryoneTrusted());
  }

  private static TestServerTls of(
      PrivateKey key, List<X509Certificate> chain, X509Certificate trusted, TrustManager... clients)
      throws Exception {
    // Unlike PKCS #12, this type also takes certificates that are no chain.
    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, InMemoryKeyStores.NO_PASSWORD);
    store.setKeyEntry("own", key, InMemoryKeyStores.NO_PASSWORD, chain.toArray(Certificate[]::new));
    KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(store, InMemoryKeyStores.NO_PASSWORD);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), clients, null);
    String pem = Pem.certificate(trusted);
    return new TestServerTls(
        context, Base64.getEncoder().encodeToString(pem.getBytes(StandardCharsets.US_ASCII)));
  }
}
