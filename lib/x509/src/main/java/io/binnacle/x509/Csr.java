package io.binnacle.x509;

import io.binnacle.spi.value.ObjectValue;
import java.io.IOException;
import java.io.OutputStream;
import java.security.PublicKey;
import java.security.cert.CertificateParsingException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.operator.ContentVerifier;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentVerifierProviderBuilder;

/// A certificate signing request (CSR, PKCS #10), as Kubernetes' `ParseCSR` reads it. Validation,
/// admission, the approver and the signer all use this class, so they see what `kubectl describe
/// csr` shows. Immutable.
public final class Csr {
  private static final String EXTENSION_REQUEST = "1.2.840.113549.1.9.14";
  private static final String SUBJECT_ALT_NAME = "2.5.29.17";
  private static final int ATTRIBUTES_TAG = 0xa0;

  private final byte[] signedPart;
  private final DistinguishedName subject;
  private final byte[] encodedKey;
  private final SubjectPublicKeyInfo publicKey;
  private final List<SubjectAltName> alternativeNames;
  private final byte[] encodedAlgorithm;
  private final AlgorithmIdentifier signatureAlgorithm;
  private final byte[] signature;

  private Csr(Der request) throws CertificateParsingException {
    Der info = request.next(Der.SEQUENCE);
    signedPart = info.encoded();
    info.next(Der.INTEGER); // The version.
    subject = DistinguishedName.read(info.next(Der.SEQUENCE));
    encodedKey = info.next(Der.SEQUENCE).encoded();
    publicKey = SubjectPublicKeyInfo.getInstance(encodedKey);
    alternativeNames = alternativeNames(info.next(ATTRIBUTES_TAG));
    Der algorithm = request.next(Der.SEQUENCE);
    signatureAlgorithm = AlgorithmIdentifier.getInstance(algorithm.encoded());
    byte[] bits = request.next(Der.BIT_STRING).content();
    if (bits.length == 0 || bits[0] != 0) {
      throw Der.syntaxError("invalid padding bits in BIT STRING");
    }
    signature = Arrays.copyOfRange(bits, 1, bits.length);
    encodedAlgorithm = algorithm.encoded();
  }

  /// Parses `spec.request` of a CertificateSigningRequest.
  ///
  /// @throws CertificateParsingException with kube-apiserver's message
  public static Csr of(ObjectValue signingRequest) throws CertificateParsingException {
    try {
      return parse(Base64.getDecoder().decode(signingRequest.text("spec", "request").orElse("")));
    } catch (IllegalArgumentException notBase64) {
      throw new CertificateParsingException("illegal base64 data", notBase64);
    }
  }

  /// Parses the first PEM block and ignores the others. Does not verify the signature.
  ///
  /// @throws CertificateParsingException with kube-apiserver's message
  public static Csr parse(byte[] pem) throws CertificateParsingException {
    List<PemBlock> blocks = PemBlock.read(pem);
    if (blocks.isEmpty() || !blocks.getFirst().type().equals("CERTIFICATE REQUEST")) {
      throw new CertificateParsingException("PEM block type must be CERTIFICATE REQUEST");
    }
    return parseDer(blocks.getFirst().content().unsafeArray());
  }

  /// Parses a request in DER. Does not verify the signature.
  public static Csr parseDer(byte[] der) throws CertificateParsingException {
    try {
      return new Csr(Der.sequenceOf(der));
    } catch (RuntimeException malformed) {
      // Bouncy Castle throws various unchecked exceptions for malformed ASN.1.
      throw Der.structureError("tags don't match");
    }
  }

  private static List<SubjectAltName> alternativeNames(Der attributes)
      throws CertificateParsingException {
    List<SubjectAltName> names = new ArrayList<>();
    Set<String> requested = new HashSet<>();
    while (attributes.hasNext()) {
      Der attribute = attributes.next(Der.SEQUENCE);
      if (!attribute.nextIdentifier().equals(EXTENSION_REQUEST)) {
        continue;
      }
      Der values = attribute.next(Der.SET);
      if (!values.hasNext()) {
        continue;
      }
      Der extensions = values.next(Der.SEQUENCE);
      // Go ignores an attribute that has a malformed value, even after a sound one.
      while (values.hasNext()) {
        values.next();
      }
      while (extensions.hasNext()) {
        Der extension = extensions.next(Der.SEQUENCE);
        String id = extension.nextIdentifier();
        if (extension.hasNext(Der.BOOLEAN)) {
          extension.next(); // Whether it is critical.
        }
        byte[] value = extension.next(Der.OCTET_STRING).content();
        if (!requested.add(id)) {
          throw new CertificateParsingException(
              "x509: certificate request contains duplicate requested extensions");
        }
        if (id.equals(SUBJECT_ALT_NAME)) {
          names.addAll(SubjectAltName.readAll(value));
        }
      }
    }
    return List.copyOf(names);
  }

  public DistinguishedName subject() {
    return subject;
  }

  public SubjectPublicKeyInfo publicKey() {
    return publicKey;
  }

  /// Returns the key; empty unless it is an RSA, ECDSA or Ed25519 key.
  ///
  /// @throws CertificateParsingException if the key is malformed, or Go lacks its curve
  public Optional<PublicKey> decodeKey() throws CertificateParsingException {
    return PublicKeys.read(Der.sequenceOf(encodedKey));
  }

  /// Returns whether the request is signed with a key, by an algorithm that Go accepts for
  /// requests. Unlike for certificates, those include SHA-1.
  public boolean isSignedWith(PublicKey key) throws CertificateParsingException {
    CertificateSignature parsed = parseSignature();
    return parsed.usesSha1()
        ? decodeKey().equals(Optional.of(key)) && hasValidSignature()
        : parsed.error(key).isEmpty();
  }

  /// Returns the requested DNS names, email addresses, IP addresses and URIs.
  public List<SubjectAltName> alternativeNames() {
    return alternativeNames;
  }

  /// Returns whether the signature proves that the requester has the private key.
  public boolean hasValidSignature() {
    try {
      return verify();
    } catch (OperatorCreationException unsupported) {
      return false;
    }
  }

  /// Returns kube-apiserver's message for a wrong signature. A signature of an algorithm that the
  /// JDK lacks is no error here: an external signer may be able to verify it.
  public Optional<String> signatureError() {
    try {
      return verify() ? Optional.empty() : Optional.of(verificationFailure());
    } catch (OperatorCreationException unsupported) {
      return Optional.empty();
    }
  }

  private boolean verify() throws OperatorCreationException {
    return hasUsualSignature() || verifyAnyAlgorithm();
  }

  /// Is faster than Bouncy Castle's verifier, which computes each signature twice.
  private boolean hasUsualSignature() {
    try {
      CertificateSignature parsed = parseSignature();
      return decodeKey().filter(key -> parsed.error(key).isEmpty()).isPresent();
    } catch (CertificateParsingException unusual) {
      return false;
    }
  }

  private CertificateSignature parseSignature() throws CertificateParsingException {
    return CertificateSignature.of(Der.sequenceOf(encodedAlgorithm), signedPart, signature);
  }

  private boolean verifyAnyAlgorithm() throws OperatorCreationException {
    try {
      ContentVerifier verifier =
          new JcaContentVerifierProviderBuilder().build(publicKey).get(signatureAlgorithm);
      try (OutputStream signed = verifier.getOutputStream()) {
        signed.write(signedPart);
      }
      return verifier.verify(signature);
    } catch (IOException | RuntimeException malformed) {
      return false;
    }
  }

  private String verificationFailure() {
    ASN1ObjectIdentifier algorithm = publicKey.getAlgorithm().getAlgorithm();
    if (algorithm.equals(PKCSObjectIdentifiers.rsaEncryption)) {
      return "crypto/rsa: verification error";
    }
    boolean isEcdsa = algorithm.equals(X9ObjectIdentifiers.id_ecPublicKey);
    return "x509: " + (isEcdsa ? "ECDSA" : "Ed25519") + " verification failure";
  }
}
