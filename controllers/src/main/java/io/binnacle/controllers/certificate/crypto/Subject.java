package io.binnacle.controllers.certificate.crypto;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1BMPString;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1IA5String;
import org.bouncycastle.asn1.ASN1NumericString;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1PrintableString;
import org.bouncycastle.asn1.ASN1String;
import org.bouncycastle.asn1.ASN1T61String;
import org.bouncycastle.asn1.ASN1UTF8String;
import org.bouncycastle.asn1.DERPrintableString;
import org.bouncycastle.asn1.DERUTF8String;
import org.bouncycastle.asn1.x500.AttributeTypeAndValue;
import org.bouncycastle.asn1.x500.RDN;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.style.BCStyle;

/// The subject of a certificate request, read as Go does.
///
/// @param requested the subject as the request has it
record Subject(X500Name requested) {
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

  /// Returns the values of an attribute that are texts.
  List<String> texts(ASN1ObjectIdentifier type) {
    return Stream.of(requested.getRDNs())
        .map(RDN::getTypesAndValues)
        .flatMap(Stream::of)
        .filter(attribute -> attribute.getType().equals(type))
        .map(AttributeTypeAndValue::getValue)
        .filter(Subject::isText)
        .map(value -> ((ASN1String) value).getString())
        .toList();
  }

  private static boolean isText(ASN1Encodable value) {
    return value instanceof ASN1UTF8String
        || value instanceof ASN1PrintableString
        || value instanceof ASN1IA5String
        || value instanceof ASN1T61String
        || value instanceof ASN1BMPString
        || value instanceof ASN1NumericString;
  }

  /// Returns the last value of an attribute; empty if there is none.
  String last(ASN1ObjectIdentifier type) {
    List<String> texts = texts(type);
    return texts.isEmpty() ? "" : texts.getLast();
  }

  /// Returns the subject for the certificate. Omits attributes that Go does not know, such as the
  /// UID of a user, since no controller has verified them.
  X500Name forCertificate() {
    List<RDN> parts = new ArrayList<>();
    for (ASN1ObjectIdentifier type : REPEATABLE) {
      addPart(type, texts(type), parts);
    }
    for (ASN1ObjectIdentifier type : SINGLE) {
      String value = last(type);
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
