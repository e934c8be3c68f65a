package io.binnacle.controllers.certificate.crypto;

import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;

/// The key usages of a certificate.
///
/// @param keyUsage the bits of the extension `keyUsage`
/// @param purposes the items of the extension `extendedKeyUsage`
record CertificateUsages(int keyUsage, List<KeyPurposeId> purposes) {
  private static final Map<String, Integer> KEY_USAGES =
      Map.of(
          "signing", KeyUsage.digitalSignature,
          "digital signature", KeyUsage.digitalSignature,
          "content commitment", KeyUsage.nonRepudiation,
          "key encipherment", KeyUsage.keyEncipherment,
          "key agreement", KeyUsage.keyAgreement,
          "data encipherment", KeyUsage.dataEncipherment,
          "cert sign", KeyUsage.keyCertSign,
          "crl sign", KeyUsage.cRLSign,
          "encipher only", KeyUsage.encipherOnly,
          "decipher only", KeyUsage.decipherOnly);

  private static final Map<String, KeyPurposeId> PURPOSES =
      Map.ofEntries(
          Map.entry("any", KeyPurposeId.anyExtendedKeyUsage),
          Map.entry("server auth", KeyPurposeId.id_kp_serverAuth),
          Map.entry("client auth", KeyPurposeId.id_kp_clientAuth),
          Map.entry("code signing", KeyPurposeId.id_kp_codeSigning),
          Map.entry("email protection", KeyPurposeId.id_kp_emailProtection),
          Map.entry("s/mime", KeyPurposeId.id_kp_emailProtection),
          Map.entry("ipsec end system", KeyPurposeId.id_kp_ipsecEndSystem),
          Map.entry("ipsec tunnel", KeyPurposeId.id_kp_ipsecTunnel),
          Map.entry("ipsec user", KeyPurposeId.id_kp_ipsecUser),
          Map.entry("timestamping", KeyPurposeId.id_kp_timeStamping),
          Map.entry("ocsp signing", KeyPurposeId.id_kp_OCSPSigning),
          Map.entry("microsoft sgc", purpose("1.3.6.1.4.1.311.10.3.3")),
          Map.entry("netscape sgc", purpose("2.16.840.1.113730.4.1")));

  private static KeyPurposeId purpose(String id) {
    return KeyPurposeId.getInstance(new ASN1ObjectIdentifier(id));
  }

  /// @param usages the `spec.usages` of a CertificateSigningRequest
  static CertificateUsages of(Collection<String> usages) throws SpiException {
    for (String usage : usages) {
      if (!KEY_USAGES.containsKey(usage) && !PURPOSES.containsKey(usage)) {
        throw new SpiException(
            ErrorKind.CALLER, "USAGE", "unrecognized usage value: \"" + usage + "\"");
      }
    }
    return new CertificateUsages(
        usages.stream()
            .mapToInt(usage -> KEY_USAGES.getOrDefault(usage, 0))
            .reduce(0, (a, b) -> a | b),
        usages.stream().filter(PURPOSES::containsKey).map(PURPOSES::get).distinct().toList());
  }
}
