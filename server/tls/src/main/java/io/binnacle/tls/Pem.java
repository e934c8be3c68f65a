package io.binnacle.tls;

import io.binnacle.files.DurableDirectory;
import io.binnacle.files.DurableFile;
import io.binnacle.files.FileErrors;
import io.binnacle.files.PemFile;
import io.binnacle.files.ReadAccess;
import io.binnacle.files.TextFile;
import io.binnacle.spi.SpiException;
import io.binnacle.x509.Certificates;
import io.binnacle.x509.PemBlock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.util.Optional;
import org.bouncycastle.asn1.ASN1Encoding;
import org.bouncycastle.asn1.ASN1Object;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;

/// Encodes certificates and keys as PEM, and reads and writes them as files.
final class Pem {
  private Pem() {}

  static String certificate(X509Certificate certificate) throws GeneralSecurityException {
    return PemBlock.encode("CERTIFICATE", certificate.getEncoded());
  }

  /// Returns the private key in PKCS #8. An elliptic-curve key includes its public key, as OpenSSL
  /// writes it: clients that use the library `ring`, such as those in Rust, cannot read the key
  /// otherwise.
  static String privateKey(KeyPair pair) {
    return isElliptic(pair)
        ? PemBlock.encode("PRIVATE KEY", der(withPublicKey(pair)))
        : PemBlock.encode("PRIVATE KEY", pair.getPrivate().getEncoded());
  }

  /// Returns the private key for a kubeconfig file. An elliptic-curve key is in SEC 1, as Go writes
  /// it: fabric8's client assumes that every key in PKCS #8 is an RSA key.
  static String clientKey(KeyPair pair) {
    return isElliptic(pair)
        ? PemBlock.encode("EC PRIVATE KEY", withPublicKey(pair).getPrivateKey().getOctets())
        : privateKey(pair);
  }

  private static boolean isElliptic(KeyPair pair) {
    return pair.getPrivate().getAlgorithm().equals("EC");
  }

  private static PrivateKeyInfo withPublicKey(KeyPair pair) {
    try {
      PrivateKeyInfo privateKeyInfo = PrivateKeyInfo.getInstance(pair.getPrivate().getEncoded());
      SubjectPublicKeyInfo publicKeyInfo =
          SubjectPublicKeyInfo.getInstance(pair.getPublic().getEncoded());
      ECPrivateKey key = ECPrivateKey.getInstance(privateKeyInfo.parsePrivateKey());
      ECPrivateKey keyWithPublicKey =
          new ECPrivateKey(
              key.getPrivateKey(),
              privateKeyInfo.getPrivateKeyAlgorithm().getParameters(),
              publicKeyInfo.getPublicKeyData());
      return new PrivateKeyInfo(privateKeyInfo.getPrivateKeyAlgorithm(), keyWithPublicKey);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static byte[] der(ASN1Object value) {
    try {
      return value.getEncoded(ASN1Encoding.DER);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static String publicKey(PublicKey key) {
    return PemBlock.encode("PUBLIC KEY", key.getEncoded());
  }

  /// Returns the first certificate of a file.
  static X509Certificate readCertificate(Path file) throws SpiException {
    return PemFile.read(file).certificates().getFirst();
  }

  /// Returns the first certificate of a text.
  static X509Certificate parseCertificate(String text) throws GeneralSecurityException {
    return Certificates.parse(text).getFirst();
  }

  private static String text(Path file) throws IOException {
    return TextFile.decodeLeniently(Files.readAllBytes(file));
  }

  private static SpiException unreadable(Path file, IOException cause) {
    return SpiException.misconfigured(
        file + ": the file cannot be read (" + FileErrors.reason(cause) + ")");
  }

  /// Returns the text of a file.
  static String read(Path file) throws SpiException {
    try {
      return text(file);
    } catch (IOException e) {
      throw unreadable(file, e);
    }
  }

  /// Returns the text of a file; empty if it does not exist.
  static Optional<String> readIfExists(Path file) throws SpiException {
    try {
      return Optional.of(text(file));
    } catch (NoSuchFileException missing) {
      return Optional.empty();
    } catch (IOException e) {
      throw unreadable(file, e);
    }
  }

  /// Writes a file unless it has that text already.
  static void update(Path file, String text, ReadAccess readAccess) throws SpiException {
    if (!readIfExists(file).equals(Optional.of(text))) {
      write(file, text, readAccess);
    }
  }

  /// Deletes a file if it exists.
  static void delete(Path file) throws SpiException {
    try {
      DurableFile.delete(file);
    } catch (IOException e) {
      throw SpiException.misconfigured(file + ": cannot be deleted (" + FileErrors.reason(e) + ")");
    }
  }

  /// Writes a file atomically: a key that signed something must not be missing or empty after a
  /// power failure.
  static void write(Path file, String text, ReadAccess readAccess) throws SpiException {
    try {
      DurableDirectory.make(file.toAbsolutePath().resolveSibling(""), ReadAccess.EVERYBODY);
      DurableFile.write(file, readAccess, text);
    } catch (IOException e) {
      throw SpiException.misconfigured(file + ": cannot be written (" + FileErrors.reason(e) + ")");
    }
  }
}
