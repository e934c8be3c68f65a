package io.binnacle.controllers.hollownode.tls;

import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/// Makes client certificates.
public final class ClientCertificates {
  private static final String FILE = "apiserver-kubelet-client";

  private ClientCertificates() {}

  static KeyPair keyPair() throws Exception {
    return KeyPairGenerator.getInstance("EC").generateKeyPair();
  }

  /// Returns a certificate that `issuer` has signed.
  static X509Certificate sign(
      X500Name issuer, PrivateKey key, String subject, PublicKey publicKey, boolean isAuthority)
      throws Exception {
    Instant now = Instant.now();
    return new JcaX509CertificateConverter()
        .getCertificate(
            new JcaX509v3CertificateBuilder(
                    issuer,
                    BigInteger.TWO,
                    Date.from(now.minusSeconds(3600)),
                    Date.from(now.plusSeconds(3600)),
                    new X500Name(subject),
                    publicKey)
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(isAuthority))
                .build(new JcaContentSignerBuilder("SHA256withECDSA").build(key)));
  }

  static String pem(String type, byte[] content) {
    return "-----BEGIN %s-----\n%s\n-----END %s-----\n"
        .formatted(type, Base64.getMimeEncoder().encodeToString(content), type);
  }

  /// Writes a client certificate with its key, in files with the names of those by which the API
  /// server identifies itself to kubelets.
  ///
  /// @param pki the directory with the authority of the cluster
  public static void write(Path pki, Path directory, String subject) throws Exception {
    X509Certificate authority =
        (X509Certificate)
            CertificateFactory.getInstance("X.509")
                .generateCertificate(
                    new ByteArrayInputStream(Files.readAllBytes(pki.resolve("ca.crt"))));
    String key = Files.readString(pki.resolve("ca.key")).replaceAll("-----[^-]+-----|\\s", "");
    PrivateKey authorityKey =
        KeyFactory.getInstance("EC")
            .generatePrivate(new PKCS8EncodedKeySpec(Base64.getDecoder().decode(key)));
    KeyPair pair = keyPair();
    X509Certificate certificate =
        sign(
            X500Name.getInstance(authority.getSubjectX500Principal().getEncoded()),
            authorityKey,
            subject,
            pair.getPublic(),
            /* isAuthority= */ false);
    Files.createDirectories(directory);
    Files.writeString(
        directory.resolve(FILE + ".crt"),
        pem("CERTIFICATE", certificate.getEncoded()),
        StandardCharsets.US_ASCII);
    Files.writeString(
        directory.resolve(FILE + ".key"),
        pem("PRIVATE KEY", pair.getPrivate().getEncoded()),
        StandardCharsets.US_ASCII);
  }
}
