package io.binnacle.etcd.server;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Date;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/// An authority, and the TLS of those whom it signs for.
final class TestCertificates {
  private static final X500Name AUTHORITY = new X500Name("CN=test-ca");

  private final KeyPair authorityKeys;
  private final X509Certificate authority;

  TestCertificates() {
    authorityKeys = newKeys();
    authority = sign(AUTHORITY, authorityKeys);
  }

  /// @param subject empty for a client without a certificate
  SSLContext tls(String subject) {
    try {
      KeyStore store = KeyStore.getInstance("JKS");
      store.load(null, null);
      store.setCertificateEntry("ca", authority);
      if (!subject.isEmpty()) {
        KeyPair keys = newKeys();
        X509Certificate[] chain = {sign(new X500Name(subject), keys)};
        store.setKeyEntry("own", keys.getPrivate(), new char[0], chain);
      }
      KeyManagerFactory own = KeyManagerFactory.getInstance("SunX509");
      own.init(store, new char[0]);
      TrustManagerFactory trusted = TrustManagerFactory.getInstance("PKIX");
      trusted.init(store);
      SSLContext tls = SSLContext.getInstance("TLS");
      tls.init(own.getKeyManagers(), trusted.getTrustManagers(), null);
      return tls;
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException(e);
    }
  }

  private static KeyPair newKeys() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(256);
      return generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private X509Certificate sign(X500Name subject, KeyPair keys) {
    try {
      return new JcaX509CertificateConverter()
          .getCertificate(
              new JcaX509v3CertificateBuilder(
                      AUTHORITY,
                      BigInteger.ONE,
                      Date.from(Instant.parse("2020-01-01T00:00:00Z")),
                      Date.from(Instant.parse("2120-01-01T00:00:00Z")),
                      subject,
                      keys.getPublic())
                  .addExtension(
                      Extension.basicConstraints,
                      /* isCritical= */ true,
                      new BasicConstraints(subject.equals(AUTHORITY)))
                  .addExtension(
                      Extension.subjectAlternativeName,
                      /* isCritical= */ false,
                      new GeneralNames(new GeneralName(GeneralName.iPAddress, "127.0.0.1")))
                  .build(
                      new JcaContentSignerBuilder("SHA256withECDSA")
                          .build(authorityKeys.getPrivate())));
    } catch (GeneralSecurityException | IOException | OperatorCreationException e) {
      throw new IllegalStateException(e);
    }
  }
}
