package io.binnacle.benchmarks.load;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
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
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/// Creates the TLS context of an administrator's client from the kubeconfig that the server writes.
public final class AdminTlsContext {
  private static final char[] NO_PASSWORD = new char[0];

  private AdminTlsContext() {}

  public static SSLContext of(Path kubeconfig) throws IOException, GeneralSecurityException {
    return ofText(Files.readString(kubeconfig));
  }

  static SSLContext ofText(String text) throws IOException, GeneralSecurityException {
    Certificate certificate = certificate(data(text, "client-certificate-data"));
    KeyStore clientKeys = KeyStore.getInstance("PKCS12");
    clientKeys.load(null, null);
    clientKeys.setKeyEntry(
        "admin",
        key(data(text, "client-key-data"), certificate.getPublicKey().getAlgorithm()),
        NO_PASSWORD,
        new Certificate[] {certificate});
    KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(clientKeys, NO_PASSWORD);
    return trusting(data(text, "certificate-authority-data"), keys.getKeyManagers());
  }

  /// Returns a context that trusts the certificates in a PEM file.
  public static SSLContext trusting(byte[] pem, KeyManager... clientKeys)
      throws IOException, GeneralSecurityException {
    KeyStore trusted = KeyStore.getInstance("PKCS12");
    trusted.load(null, null);
    for (Certificate ca :
        CertificateFactory.getInstance("X.509")
            .generateCertificates(new ByteArrayInputStream(pem))) {
      trusted.setCertificateEntry("ca-" + trusted.size(), ca);
    }
    TrustManagerFactory trust =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(trusted);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(clientKeys, trust.getTrustManagers(), null);
    return context;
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

  private static PrivateKey key(byte[] pem, String algorithm) throws GeneralSecurityException {
    String body = new String(pem, StandardCharsets.US_ASCII).replaceAll("-----[A-Z ]+-----", "");
    return KeyFactory.getInstance(algorithm)
        .generatePrivate(new PKCS8EncodedKeySpec(inPkcs8(Base64.getMimeDecoder().decode(body))));
  }

  /// Converts an elliptic-curve key to PKCS #8, the only format that Java reads. In a kubeconfig
  /// the key is in SEC 1, as Go writes it.
  private static byte[] inPkcs8(byte[] key) {
    // The version, and the algorithm: an elliptic-curve key on P-256.
    byte[] header = HexFormat.of().parseHex("020100301306072a8648ce3d020106082a8648ce3d030107");
    return ByteBuffer.allocate(header.length + key.length + 5)
        .put((byte) 0x30) // A sequence,
        .put((byte) 0x81) // whose length is in the next byte.
        .put((byte) (header.length + key.length + 2))
        .put(header)
        .put((byte) 0x04) // An octet string.
        .put((byte) key.length)
        .put(key)
        .array();
  }
}
