package io.binnacle.controllers.certificate.crypto;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentVerifierProviderBuilder;
import org.bouncycastle.pkcs.PKCS10CertificationRequest;
import org.bouncycastle.pkcs.PKCSException;

/// A certificate request (PKCS #10). Immutable.
public final class CertificateRequest {
  private final PKCS10CertificationRequest request;
  private final List<GeneralName> alternativeNames;

  private CertificateRequest(PKCS10CertificationRequest request) {
    this.request = request;
    this.alternativeNames = alternativeNames(request);
    // Bouncy Castle would find a malformed subject only when it is used.
    var _ = new Subject(request.getSubject()).forCertificate();
  }

  /// Parses a request.
  ///
  /// @param pem the text of the `spec.request` of a CertificateSigningRequest
  /// @return empty if it is malformed
  public static Optional<CertificateRequest> parse(byte[] pem) {
    try (PEMParser parser =
        new PEMParser(new StringReader(new String(pem, StandardCharsets.ISO_8859_1)))) {
      return parser.readObject() instanceof PKCS10CertificationRequest request
          ? Optional.of(new CertificateRequest(request))
          : Optional.empty();
    } catch (IOException | RuntimeException malformed) {
      return Optional.empty();
    }
  }

  private static List<GeneralName> alternativeNames(PKCS10CertificationRequest request) {
    Extensions extensions = request.getRequestedExtensions();
    GeneralNames names =
        extensions == null
            ? null
            : GeneralNames.fromExtensions(extensions, Extension.subjectAlternativeName);
    return names == null
        ? List.of()
        : Stream.of(names.getNames())
            .filter(name -> NameKind.of(name.getTagNo()).isPresent())
            .toList();
  }

  PKCS10CertificationRequest request() {
    return request;
  }

  /// The DNS names, email addresses, IP addresses and URIs. A certificate gets no other names.
  List<GeneralName> alternativeNames() {
    return alternativeNames;
  }

  /// Whether the request is signed with the private key that belongs to its public key.
  boolean hasValidSignature() {
    try {
      return request.isSignatureValid(
          new JcaContentVerifierProviderBuilder().build(request.getSubjectPublicKeyInfo()));
    } catch (OperatorCreationException | PKCSException | RuntimeException e) {
      return false;
    }
  }

  Subject subject() {
    return new Subject(request.getSubject());
  }

  /// Returns the user's name; empty if there is none.
  public String commonName() {
    return subject().last(BCStyle.CN);
  }

  /// Returns the user's groups.
  public List<String> organizations() {
    return subject().texts(BCStyle.O);
  }

  /// Returns which kinds of alternative names the request has.
  public Set<NameKind> nameKinds() {
    return alternativeNames.stream()
        .flatMap(name -> NameKind.of(name.getTagNo()).stream())
        .collect(Collectors.toSet());
  }
}
