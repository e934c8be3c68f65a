package io.binnacle.controllers.certificate.crypto;

import io.binnacle.controllers.meta.crypto.PrivateKeyFile;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigInteger;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.time.Instant;
import java.util.Collection;
import java.util.Date;
import java.util.random.RandomGenerator;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.cert.CertException;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.operator.jcajce.JcaContentVerifierProviderBuilder;

/// A certificate authority that signs the requests of others. Immutable.
public final class SigningAuthority {
  private static final int SERIAL_NUMBER_BYTES = 16;

  private final X509CertificateHolder certificate;
  private final PrivateKey key;

  private SigningAuthority(X509CertificateHolder certificate, PrivateKey key) {
    this.certificate = certificate;
    this.key = key;
  }

  /// Reads an authority from PEM files. Of several certificates the first one signs: the server's
  /// own `ca.crt` has two during a rotation.
  ///
  /// @throws SpiException when they lack a certificate or a private key
  public static SigningAuthority read(Path certificateFile, Path keyFile) throws SpiException {
    for (Object item : PrivateKeyFile.objects(certificateFile)) {
      if (item instanceof X509CertificateHolder certificate) {
        return new SigningAuthority(certificate, PrivateKeyFile.read(keyFile));
      }
    }
    throw SpiException.misconfigured(certificateFile + ": it contains no certificate");
  }

  /// Returns when the authority's own certificate expires.
  public Instant end() {
    return certificate.getNotAfter().toInstant();
  }

  /// Signs a certificate.
  ///
  /// @param usages the `spec.usages` of the CertificateSigningRequest
  /// @param random generates the serial number
  /// @return the certificate as PEM
  public String sign(
      CertificateRequest request,
      Collection<String> usages,
      Instant begin,
      Instant end,
      RandomGenerator random)
      throws SpiException {
    if (!request.hasValidSignature()) {
      throw new SpiException(
          ErrorKind.CALLER, "SIGNATURE", "the signature of the certificate request is wrong");
    }
    byte[] serialNumber = new byte[SERIAL_NUMBER_BYTES];
    random.nextBytes(serialNumber);
    X509v3CertificateBuilder builder =
        new X509v3CertificateBuilder(
            certificate.getSubject(),
            new BigInteger(1, serialNumber),
            Date.from(begin),
            Date.from(end),
            request.subject().forCertificate(),
            request.request().getSubjectPublicKeyInfo());
    try {
      addExtensions(builder, request, CertificateUsages.of(usages));
      X509CertificateHolder signed =
          builder.build(new JcaContentSignerBuilder(signatureAlgorithm()).build(key));
      if (!signed.isSignatureValid(new JcaContentVerifierProviderBuilder().build(certificate))) {
        throw SpiException.misconfigured(
            "the private key of the signing authority does not belong to its certificate");
      }
      return pem(signed);
    } catch (IOException | OperatorCreationException | CertificateException | CertException e) {
      throw new SpiException(
          ErrorKind.INTERNAL, "CERTIFICATE", "cannot sign a certificate: " + e.getMessage(), e);
    }
  }

  private void addExtensions(
      X509v3CertificateBuilder builder, CertificateRequest request, CertificateUsages usages)
      throws IOException {
    if (usages.keyUsage() != 0) {
      builder.addExtension(Extension.keyUsage, true, new KeyUsage(usages.keyUsage()));
    }
    if (!usages.purposes().isEmpty()) {
      builder.addExtension(
          Extension.extendedKeyUsage,
          false,
          new ExtendedKeyUsage(usages.purposes().toArray(KeyPurposeId[]::new)));
    }
    builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
    SubjectKeyIdentifier authority =
        certificate.getExtensions() == null
            ? null
            : SubjectKeyIdentifier.fromExtensions(certificate.getExtensions());
    if (authority != null) {
      builder.addExtension(
          Extension.authorityKeyIdentifier,
          false,
          new AuthorityKeyIdentifier(authority.getKeyIdentifier()));
    }
    if (!request.alternativeNames().isEmpty()) {
      builder.addExtension(
          Extension.subjectAlternativeName,
          request.subject().forCertificate().getRDNs().length == 0,
          new GeneralNames(request.alternativeNames().toArray(GeneralName[]::new)));
    }
  }

  private String signatureAlgorithm() {
    return switch (key.getAlgorithm()) {
      case "RSA" -> "SHA256withRSA";
      case "EC", "ECDSA" -> "SHA256withECDSA";
      default -> key.getAlgorithm();
    };
  }

  private static String pem(X509CertificateHolder certificate) throws IOException {
    StringWriter text = new StringWriter();
    try (JcaPEMWriter writer = new JcaPEMWriter(text)) {
      writer.writeObject(certificate);
    }
    return text.toString().replace(System.lineSeparator(), "\n");
  }
}
