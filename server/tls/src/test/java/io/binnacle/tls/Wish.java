package io.binnacle.tls;

import java.math.BigInteger;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/// A certificate that a test wants, right or wrong.
///
/// @param cas how many CAs may follow; negative for a certificate that is none
/// @param usages its extended key usages; none when empty
record Wish(
    String subject,
    Instant from,
    Instant until,
    int cas,
    List<KeyPurposeId> usages,
    String algorithm) {
  static final Instant NOW = Instant.parse("2026-05-01T00:00:00Z");
  private static final Duration DAY = Duration.ofDays(1);

  /// A good certificate of a client.
  static Wish client(String name) {
    return new Wish(
        "CN=" + name,
        NOW.minus(DAY),
        NOW.plus(DAY),
        -1,
        List.of(KeyPurposeId.id_kp_clientAuth),
        "SHA256withECDSA");
  }

  /// A CA whose certificate names no usage.
  static Wish ca(String name, int more) {
    return new Wish(
        "CN=" + name, NOW.minus(DAY), NOW.plus(DAY), more, List.of(), "SHA256withECDSA");
  }

  Wish valid(Instant begin, Instant end) {
    return new Wish(subject, begin, end, cas, usages, algorithm);
  }

  Wish usable(KeyPurposeId... asked) {
    return new Wish(subject, from, until, cas, List.of(asked), algorithm);
  }

  Wish by(String signature) {
    return new Wish(subject, from, until, cas, usages, signature);
  }

  /// A CA that signs itself.
  CertificateAndKey selfSigned() throws Exception {
    KeyPair keys = CertificateAuthority.newKeyPair();
    return signed(new X500Name(subject), keys, keys);
  }

  CertificateAndKey signedBy(CertificateAndKey issuer) throws Exception {
    X500Name name =
        X500Name.getInstance(issuer.certificate().getSubjectX500Principal().getEncoded());
    return signed(name, issuer.pair(), CertificateAuthority.newKeyPair());
  }

  private CertificateAndKey signed(X500Name issuer, KeyPair signer, KeyPair own) throws Exception {
    JcaX509v3CertificateBuilder builder =
        new JcaX509v3CertificateBuilder(
            issuer,
            BigInteger.valueOf(System.nanoTime()),
            Date.from(from),
            Date.from(until),
            new X500Name(subject),
            own.getPublic());
    builder.addExtension(
        Extension.basicConstraints,
        true,
        cas < 0 ? new BasicConstraints(false) : new BasicConstraints(cas));
    if (!usages.isEmpty()) {
      builder.addExtension(
          Extension.extendedKeyUsage,
          true,
          new ExtendedKeyUsage(usages.toArray(KeyPurposeId[]::new)));
    }
    X509Certificate certificate =
        new JcaX509CertificateConverter()
            .getCertificate(
                builder.build(new JcaContentSignerBuilder(algorithm).build(signer.getPrivate())));
    return new CertificateAndKey(certificate, own.getPrivate());
  }
}
