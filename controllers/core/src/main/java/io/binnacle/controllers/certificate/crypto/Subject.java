package io.binnacle.controllers.certificate.crypto;

import io.binnacle.x509.DistinguishedName;
import java.util.ArrayList;
import java.util.List;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DERPrintableString;
import org.bouncycastle.asn1.DERUTF8String;
import org.bouncycastle.asn1.x500.AttributeTypeAndValue;
import org.bouncycastle.asn1.x500.RDN;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.style.BCStyle;

/// Encodes the subject of an issued certificate, as Go does.
final class Subject {
  private static final List<ASN1ObjectIdentifier> REPEATABLE =
      List.of(
          BCStyle.C,
          BCStyle.ST,
          BCStyle.L,
          BCStyle.STREET,
          BCStyle.POSTAL_CODE,
          BCStyle.O,
          BCStyle.OU);

  /// If the request has several, the last one counts.
  private static final List<ASN1ObjectIdentifier> SINGLE =
      List.of(BCStyle.CN, BCStyle.SERIALNUMBER);

  private Subject() {}

  /// Returns the subject for the certificate. Omits attributes that Go does not know, such as the
  /// UID of a user, since no controller has verified them.
  static X500Name forCertificate(DistinguishedName requested) {
    List<RDN> parts = new ArrayList<>();
    for (ASN1ObjectIdentifier type : REPEATABLE) {
      addPart(type, requested.values(type.getId()), parts);
    }
    for (ASN1ObjectIdentifier type : SINGLE) {
      String value = requested.last(type.getId());
      addPart(type, value.isEmpty() ? List.of() : List.of(value), parts);
    }
    return new X500Name(parts.toArray(RDN[]::new));
  }

  private static void addPart(ASN1ObjectIdentifier type, List<String> texts, List<RDN> parts) {
    if (!texts.isEmpty()) {
      parts.add(
          new RDN(
              texts.stream()
                  .map(text -> new AttributeTypeAndValue(type, encode(text)))
                  .toArray(AttributeTypeAndValue[]::new)));
    }
  }

  private static ASN1Encodable encode(String text) {
    return DERPrintableString.isPrintableString(text)
        ? new DERPrintableString(text)
        : new DERUTF8String(text);
  }
}
