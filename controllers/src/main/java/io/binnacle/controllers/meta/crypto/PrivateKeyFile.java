package io.binnacle.controllers.meta.crypto;

import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.util.ArrayList;
import java.util.List;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;

/// Reads a private key from a PEM file, in the formats of OpenSSL and Go.
public final class PrivateKeyFile {
  private PrivateKeyFile() {}

  /// @throws SpiException naming the file, if it has no private key
  public static PrivateKey read(Path file) throws SpiException {
    JcaPEMKeyConverter converter = new JcaPEMKeyConverter();
    for (Object item : objects(file)) {
      try {
        if (item instanceof PEMKeyPair pair) {
          return converter.getPrivateKey(withoutOptionalParts(pair.getPrivateKeyInfo()));
        }
        if (item instanceof PrivateKeyInfo key) {
          return converter.getPrivateKey(key);
        }
      } catch (IOException e) {
        throw SpiException.misconfigured(
            file + ": the private key cannot be used (" + e.getMessage() + ")");
      }
    }
    throw SpiException.misconfigured(file + ": it has no private key");
  }

  /// Removes the curve and the public key that openssl writes into a key of an elliptic curve,
  /// since the JDK rejects keys that have them.
  private static PrivateKeyInfo withoutOptionalParts(PrivateKeyInfo info) throws IOException {
    if (!info.getPrivateKeyAlgorithm().getAlgorithm().equals(X9ObjectIdentifiers.id_ecPublicKey)) {
      return info;
    }
    ASN1Sequence key = ASN1Sequence.getInstance(info.parsePrivateKey());
    int length = ASN1OctetString.getInstance(key.getObjectAt(1)).getOctets().length;
    return new PrivateKeyInfo(
        info.getPrivateKeyAlgorithm(),
        new ECPrivateKey(length * Byte.SIZE, ECPrivateKey.getInstance(key).getKey()));
  }

  /// Returns all objects of a PEM file, e.g. keys and certificates, as Bouncy Castle parses them.
  public static List<Object> objects(Path file) throws SpiException {
    List<Object> objects = new ArrayList<>();
    try (PEMParser parser =
        new PEMParser(new StringReader(Files.readString(file, StandardCharsets.ISO_8859_1)))) {
      for (Object item = parser.readObject(); item != null; item = parser.readObject()) {
        objects.add(item);
      }
      return objects;
    } catch (IOException | RuntimeException e) {
      throw SpiException.misconfigured(file + ": it cannot be read (" + e.getMessage() + ")");
    }
  }
}
