package io.binnacle.controllers.hollownode.tls;

import io.binnacle.apimachinery.address.HostName;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.x509.AnyClientTrustManager;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/// Creates the TLS context of the kubelet's server, with a self-signed certificate as kubelets have
/// by default.
public final class ServingTls {
  private static final char[] NO_PASSWORD = new char[0];
  private static final Duration VALIDITY = Duration.ofDays(365);
  private static final Duration CLOCK_TOLERANCE = Duration.ofHours(1);

  private ServingTls() {}

  /// Creates a key, a certificate for an address, and the context to serve with them. Accepts any
  /// client certificate, which [ClientCertificateAuthenticator] verifies for each request.
  public static SSLContext create(String address, Instant now) throws SpiException {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(new ECGenParameterSpec("secp256r1"));
      KeyPair pair = generator.generateKeyPair();
      // PKCS12 would hash 10,000 times to encrypt the key, although the store never leaves memory.
      KeyStore store = KeyStore.getInstance("JKS");
      store.load(null, NO_PASSWORD);
      store.setKeyEntry(
          "kubelet",
          pair.getPrivate(),
          NO_PASSWORD,
          new Certificate[] {certificate(address, pair, now)});
      KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
      keys.init(store, NO_PASSWORD);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(
          keys.getKeyManagers(), new TrustManager[] {new AnyClientTrustManager(List::of)}, null);
      return context;
    } catch (GeneralSecurityException | OperatorCreationException | IOException e) {
      throw new SpiException(
          ErrorKind.INTERNAL, "TLS", "cannot create the serving certificate for hollow nodes", e);
    }
  }

  private static X509Certificate certificate(String address, KeyPair pair, Instant now)
      throws GeneralSecurityException, OperatorCreationException, IOException {
    X500Name name = new X500Name("CN=hollow-nodes");
    boolean isAddress = HostName.isNumeric(address);
    X509v3CertificateBuilder builder =
        new JcaX509v3CertificateBuilder(
                name,
                new BigInteger(127, new SecureRandom()),
                Date.from(now.minus(CLOCK_TOLERANCE)),
                Date.from(now.plus(VALIDITY)),
                name,
                pair.getPublic())
            .addExtension(
                Extension.subjectAlternativeName,
                false,
                new GeneralNames(
                    new GeneralName(
                        isAddress ? GeneralName.iPAddress : GeneralName.dNSName, address)))
            .addExtension(
                Extension.extendedKeyUsage,
                false,
                new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth));
    return new JcaX509CertificateConverter()
        .getCertificate(
            builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(pair.getPrivate())));
  }
}
