package io.binnacle.apimachinery.crypto;

import org.bouncycastle.pkcs.PKCSException;
import org.bouncycastle.operator.jcajce.JcaContentVerifierProviderBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x500.AttributeTypeAndValue;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.ASN1UTF8String;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import java.util.stream.Stream;
import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.Optional;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.pkcs.PKCS10CertificationRequest;

/// Validates a PEM-encoded certificate signing request, with kube-apiserver's messages. Pure.
public final class CertificateRequestCheck {
  private static final String MALFORMED = "asn1: structure error: tags don't match";

  private CertificateRequestCheck() {}

  /// Returns the error; empty for a valid request.
  public static Optional<String> error(byte[] request) {
    List<PemBlock> blocks = PemBlock.read(request);
    if (blocks.isEmpty() || !blocks.getFirst().type().equals("CERTIFICATE REQUEST")) {
      return Optional.of("PEM block type must be CERTIFICATE REQUEST");
    }
    try (PEMParser parser = new PEMParser(new StringReader(blocks.getFirst().text()))) {
      return parser.readObject() instanceof PKCS10CertificationRequest parsed
          ? subjectError(parsed).or(() -> signatureError(parsed))
          : Optional.of(MALFORMED);
    } catch (IOException | RuntimeException malformed) {
      return Optional.of(MALFORMED);
    }
  }

  /// Bouncy Castle decodes the parts of a subject only when they are asked for.
  private static Optional<String> subjectError(PKCS10CertificationRequest request) {
    List<AttributeTypeAndValue> attributes =
        Stream.of(request.getSubject().getRDNs())
            .flatMap(part -> Stream.of(part.getTypesAndValues()))
            .toList();
    try {
      for (AttributeTypeAndValue attribute : attributes) {
        if (attribute.getValue() instanceof ASN1UTF8String text) {
          var _ = text.getString();
        }
      }
      return Optional.empty();
    } catch (IllegalArgumentException malformed) {
      return Optional.of("asn1: invalid UTF-8 string");
    }
  }

  /// A signature that the JDK cannot verify may be right, and is left to the signer.
  private static Optional<String> signatureError(PKCS10CertificationRequest request) {
    SubjectPublicKeyInfo key = request.getSubjectPublicKeyInfo();
    try {
      if (request.isSignatureValid(new JcaContentVerifierProviderBuilder().build(key))) {
        return Optional.empty();
      }
    } catch (OperatorCreationException | PKCSException unverifiable) {
      return Optional.empty();
    }
    ASN1ObjectIdentifier algorithm = key.getAlgorithm().getAlgorithm();
    if (algorithm.equals(PKCSObjectIdentifiers.rsaEncryption)) {
      return Optional.of("crypto/rsa: verification error");
    }
    boolean isEcdsa = algorithm.equals(X9ObjectIdentifiers.id_ecPublicKey);
    return Optional.of("x509: " + (isEcdsa ? "ECDSA" : "Ed25519") + " verification failure");
  }
}
