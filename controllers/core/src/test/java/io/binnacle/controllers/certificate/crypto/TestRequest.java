package io.binnacle.controllers.certificate.crypto;

import java.io.StringWriter;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.ExtensionsGenerator;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x9.ECNamedCurveTable;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.pkcs.PKCS10CertificationRequestBuilder;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;
import org.bouncycastle.util.io.pem.PemObject;

/// Makes certificate requests and authorities as PEM.
public final class TestRequest {
  private TestRequest() {}

  private static KeyPair keyPair(String algorithm) throws Exception {
    KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
    // An RSA key of the default size takes seconds to generate.
    generator.initialize(algorithm.equals("RSA") ? 1024 : 384);
    return generator.generateKeyPair();
  }

  /// Returns a request.
  ///
  /// @param subject e.g. `O=system:nodes,CN=system:node:one`
  /// @param names alternative names such as `DNS=a.example`, `IP=10.0.0.1`, `EMAIL=a@b`, `URI=a:b`
  public static byte[] of(String subject, List<String> names) throws Exception {
    KeyPair pair = keyPair("EC");
    PKCS10CertificationRequestBuilder builder =
        new JcaPKCS10CertificationRequestBuilder(new X500Name(subject), pair.getPublic());
    if (!names.isEmpty()) {
      ExtensionsGenerator extensions = new ExtensionsGenerator();
      extensions.addExtension(
          Extension.subjectAlternativeName,
          false,
          new GeneralNames(names.stream().map(TestRequest::name).toArray(GeneralName[]::new)));
      builder.addAttribute(PKCSObjectIdentifiers.pkcs_9_at_extensionRequest, extensions.generate());
    }
    return pem(
        builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(pair.getPrivate())));
  }

  private static GeneralName name(String text) {
    String[] parts = text.split("=", 2);
    int tag =
        switch (parts[0]) {
          case "DNS" -> GeneralName.dNSName;
          case "IP" -> GeneralName.iPAddress;
          case "EMAIL" -> GeneralName.rfc822Name;
          default -> GeneralName.uniformResourceIdentifier;
        };
    return new GeneralName(tag, parts[1]);
  }

  private static byte[] pem(Object value) throws Exception {
    StringWriter text = new StringWriter();
    try (JcaPEMWriter writer = new JcaPEMWriter(text)) {
      writer.writeObject(value);
    }
    return text.toString().getBytes(StandardCharsets.US_ASCII);
  }

  /// Writes the files of an authority.
  ///
  /// @param algorithm of its key, e.g. `RSA`
  public static void writeAuthority(Path certificate, Path key, String algorithm, Instant end)
      throws Exception {
    KeyPair pair = keyPair(algorithm);
    X500Name name = new X500Name("CN=authority");
    Files.write(
        certificate,
        pem(
            new JcaX509v3CertificateBuilder(
                    name,
                    BigInteger.ONE,
                    Date.from(end.minusSeconds(1_000_000)),
                    Date.from(end),
                    name,
                    pair.getPublic())
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(true))
                .build(
                    new JcaContentSignerBuilder(
                            algorithm.equals("EC") ? "SHA256withECDSA" : "SHA256withRSA")
                        .build(pair.getPrivate()))));
    Files.write(key, pem(new PemObject("PRIVATE KEY", pair.getPrivate().getEncoded())));
  }

  /// Brings a key of an elliptic curve into the form in which openssl writes it.
  static void rewriteAsOpenssl(Path certificate, Path key) throws Exception {
    X509CertificateHolder owner = (X509CertificateHolder) read(certificate);
    PrivateKeyInfo info = (PrivateKeyInfo) read(key);
    ASN1Encodable curve = info.getPrivateKeyAlgorithm().getParameters();
    ECPrivateKey plain = ECPrivateKey.getInstance(info.parsePrivateKey());
    ECPrivateKey full =
        new ECPrivateKey(
            ECNamedCurveTable.getByOID((ASN1ObjectIdentifier) curve).getN().bitLength(),
            plain.getKey(),
            owner.getSubjectPublicKeyInfo().getPublicKeyData(),
            curve);
    Files.write(key, pem(new PemObject("EC PRIVATE KEY", full.getEncoded())));
  }

  private static Object read(Path file) throws Exception {
    try (PEMParser parser = new PEMParser(Files.newBufferedReader(file))) {
      return parser.readObject();
    }
  }
}
