package io.binnacle.controllers.certificate.crypto;

import io.binnacle.x509.Signatures;
import java.security.cert.X509Certificate;
import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.files.PemFile;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.x509.Certificates;
import io.binnacle.x509.Csr;
import io.binnacle.x509.DistinguishedName;
import io.binnacle.x509.PemBlock;
import io.binnacle.x509.SubjectAltName;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.time.Instant;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.random.RandomGenerator;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateHolder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/// A certificate authority that signs the requests of others. Immutable.
public final class SigningCa {
  private static final int SERIAL_NUMBER_BYTES = 16;

  private final X509Certificate parsed;
  private final X509CertificateHolder certificate;
  private final PrivateKey key;

  private SigningCa(X509Certificate parsed, PrivateKey key) throws CertificateException {
    this.parsed = parsed;
    this.certificate = new JcaX509CertificateHolder(parsed);
    this.key = key;
  }

  /// Reads an authority from PEM files. Of several certificates the first one signs: the server's
  /// own `ca.crt` has two during a rotation.
  ///
  /// @throws SpiException when they lack a certificate or a private key
  public static SigningCa read(Path certificateFile, Path keyFile) throws SpiException {
    try {
      return new SigningCa(
          PemFile.read(certificateFile).certificates().getFirst(),
          PemFile.read(keyFile).privateKey());
    } catch (CertificateException e) {
      throw SpiException.misconfigured(certificateFile + ": " + e.getMessage());
    }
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
      Csr request, Collection<String> usages, Instant begin, Instant end, RandomGenerator random)
      throws SpiException {
    if (!request.hasValidSignature()) {
      throw new SpiException(
          ErrorKind.CALLER, "SIGNATURE", "the signature of the certificate request is invalid");
    }
    byte[] serialNumber = new byte[SERIAL_NUMBER_BYTES];
    random.nextBytes(serialNumber);
    X500Name subject = Subject.forCertificate(request.subject());
    X509v3CertificateBuilder builder =
        new X509v3CertificateBuilder(
            certificate.getSubject(),
            new BigInteger(1, serialNumber),
            Date.from(begin),
            Date.from(end),
            subject,
            request.publicKey());
    try {
      addExtensions(builder, CertificateUsages.of(usages));
      addAlternativeNames(builder, request.alternativeNames(), subject);
      X509CertificateHolder signed =
          builder.build(new JcaContentSignerBuilder(signatureAlgorithm()).build(key));
      String pem = PemBlock.encode(PemBlock.CERTIFICATE, signed.getEncoded());
      X509Certificate issued = Certificates.parse(pem).getFirst();
      if (!Signatures.isSignedBy(issued, parsed)) {
        throw SpiException.misconfigured(
            "the private key of the signing CA does not match its certificate");
      }
      checkSubject(issued, request.subject());
      return pem;
    } catch (IOException | OperatorCreationException | CertificateException e) {
      throw new SpiException(
          ErrorKind.INTERNAL, "CERTIFICATE", "cannot sign a certificate: " + e.getMessage(), e);
    }
  }

  private void addExtensions(X509v3CertificateBuilder builder, CertificateUsages usages)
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
  }

  private static void addAlternativeNames(
      X509v3CertificateBuilder builder, List<SubjectAltName> names, X500Name subject)
      throws IOException {
    if (!names.isEmpty()) {
      builder.addExtension(
          Extension.subjectAlternativeName,
          subject.getRDNs().length == 0,
          new GeneralNames(names.stream().map(SigningCa::encode).toArray(GeneralName[]::new)));
    }
  }

  private static GeneralName encode(SubjectAltName name) {
    return name.kind() == SubjectAltName.Kind.IP
        ? new GeneralName(name.kind().tag(), new DEROctetString(name.value().toArray()))
        : new GeneralName(name.kind().tag(), name.value().utf8());
  }

  /// Reads the certificate as the API server will, and requires the identity that was approved.
  private static void checkSubject(X509Certificate certificate, DistinguishedName approved)
      throws CertificateException {
    DistinguishedName issued = DistinguishedName.subjectOf(certificate);
    if (!issued.commonName().equals(approved.commonName())
        || !HashTables.setOf(issued.organizations())
            .equals(HashTables.setOf(approved.organizations()))) {
      throw new CertificateException("its subject would differ from that of the request");
    }
  }

  private String signatureAlgorithm() {
    return switch (key.getAlgorithm()) {
      case "RSA" -> "SHA256withRSA";
      case "EC", "ECDSA" -> "SHA256withECDSA";
      case "EdDSA" -> "Ed25519";
      default -> key.getAlgorithm();
    };
  }
}
