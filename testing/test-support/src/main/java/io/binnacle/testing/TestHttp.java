package io.binnacle.testing;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** HTTPS clients that use only the JDK, so that they share no bug with the server's TLS code. */
public final class TestHttp {
  private TestHttp() {}

  /** Returns a client without a certificate that trusts the CAs in a PEM file. */
  public static HttpClient client(Path caFile) throws IOException, GeneralSecurityException {
    return client(tls(Files.readAllBytes(caFile)));
  }

  public static HttpClient client(SSLContext tls) {
    return builder(tls).build();
  }

  public static HttpClient.Builder builder(SSLContext tls) {
    return HttpClient.newBuilder().sslContext(tls).connectTimeout(Duration.ofSeconds(60));
  }

  /**
   * Returns a context that trusts a bundle of CAs.
   *
   * @param keys present the client's certificate; none for a client without one
   */
  public static SSLContext tls(byte[] caBundle, KeyManager... keys)
      throws IOException, GeneralSecurityException {
    KeyStore trusted = KeyStore.getInstance("PKCS12");
    trusted.load(null, null);
    CertificateFactory parser = CertificateFactory.getInstance("X.509");
    for (Certificate ca : parser.generateCertificates(new ByteArrayInputStream(caBundle))) {
      trusted.setCertificateEntry("ca" + trusted.size(), ca);
    }
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(trusted);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(keys, trust.getTrustManagers(), null);
    return tls;
  }
}
