package io.binnacle.compatibility.cluster;

import io.binnacle.distribution.server.KubeconfigKey;
import io.binnacle.testing.TestHttp;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/// Reads the administrator's certificate and key from the kubeconfig that the server writes.
public final class Credentials {
  private static final char[] NO_PASSWORD = new char[0];

  private Credentials() {}

  /// What trusts the server and shows nothing of itself.
  public static SSLContext anonymous(Path kubeconfig) throws IOException, GeneralSecurityException {
    return TestHttp.tls(data(Files.readString(kubeconfig), "certificate-authority-data"));
  }

  public static SSLContext of(Path kubeconfig) throws IOException, GeneralSecurityException {
    String text = Files.readString(kubeconfig);
    return of(
        data(text, "certificate-authority-data"),
        data(text, "client-certificate-data"),
        KubeconfigKey.read(data(text, "client-key-data")));
  }

  /// Those of the administrator of a server's etcd endpoint.
  ///
  /// @param data the server's data directory
  static SSLContext ofEtcd(Path data) throws IOException, GeneralSecurityException {
    Path pki = data.resolve("pki/etcd");
    String key = Files.readString(pki.resolve("client.key")).replaceAll("-----[A-Z ]+-----", "");
    return of(
        Files.readAllBytes(pki.resolve("ca.crt")),
        Files.readAllBytes(pki.resolve("client.crt")),
        KeyFactory.getInstance("EC")
            .generatePrivate(new PKCS8EncodedKeySpec(Base64.getMimeDecoder().decode(key))));
  }

  private static SSLContext of(byte[] authority, byte[] certificate, PrivateKey key)
      throws IOException, GeneralSecurityException {
    KeyStore own = KeyStore.getInstance("PKCS12");
    own.load(null, null);
    own.setKeyEntry("admin", key, NO_PASSWORD, new Certificate[] {certificate(certificate)});
    KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(own, NO_PASSWORD);
    return TestHttp.tls(authority, keys.getKeyManagers());
  }

  private static byte[] data(String kubeconfig, String name) throws IOException {
    Matcher line = Pattern.compile(name + ": (\\S+)").matcher(kubeconfig);
    if (!line.find()) {
      throw new IOException("the kubeconfig has no " + name);
    }
    return Base64.getDecoder().decode(line.group(1));
  }

  private static Certificate certificate(byte[] pem) throws GeneralSecurityException {
    return CertificateFactory.getInstance("X.509")
        .generateCertificate(new ByteArrayInputStream(pem));
  }
}
