package io.binnacle.controllers.certificate.crypto;

import java.util.Optional;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x509.GeneralName;

/// The kinds of alternative names that a certificate can get.
public enum NameKind {
  DNS("DNS", GeneralName.dNSName),
  EMAIL("Email", GeneralName.rfc822Name),
  IP("IP", GeneralName.iPAddress),
  URI("URI", GeneralName.uniformResourceIdentifier);

  private final String text;
  private final int tag;

  NameKind(String text, int tag) {
    this.text = text;
    this.tag = tag;
  }

  /// Returns the name of the kind in messages.
  public String text() {
    return text;
  }

  static Optional<NameKind> of(int tag) {
    return Stream.of(values()).filter(kind -> kind.tag == tag).findFirst();
  }
}
