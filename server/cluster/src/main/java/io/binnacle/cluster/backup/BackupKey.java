package io.binnacle.cluster.backup;

import io.binnacle.apimachinery.hash.Sha256;
import io.binnacle.files.FileErrors;
import io.binnacle.files.TextFile;
import io.binnacle.spi.value.Bytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import java.util.random.RandomGenerator;
import javax.crypto.KDF;
import javax.crypto.SecretKey;
import javax.crypto.spec.HKDFParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/// The operator's key for backups. Each backup is encrypted with a key of its own, derived from
/// this one by HKDF-SHA256 with a random salt, so that no nonce is ever used twice.
///
/// Immutable and thread-safe.
public final class BackupKey {
  private static final int LENGTH = 32;
  private static final String CONTENT_PURPOSE = "binnacle backup 1 content";
  private static final String KEY_CHECK_PURPOSE = "binnacle backup 1 proof";
  private static final String ID_PURPOSE = "binnacle backup key id";
  private static final String HASH_PURPOSE = "binnacle keyed hash";
  private static final int ID_BYTES = 8;

  private final SecretKey secret;

  private BackupKey(byte[] bytes) {
    this.secret = new SecretKeySpec(bytes, "HKDF");
  }

  /// Reads a file of 32 bytes, or one that contains them in base64 or hexadecimal.
  ///
  /// @throws BackupException naming the file and what it holds instead
  public static BackupKey read(Path file) throws BackupException {
    byte[] content;
    try {
      content = Files.readAllBytes(file);
    } catch (NoSuchFileException e) {
      throw BackupException.keyError(file + ": there is no such key file");
    } catch (IOException e) {
      throw BackupException.keyError(file + ": cannot be read: " + FileErrors.reason(e));
    }
    return parse(file.toString(), content);
  }

  /// As [#read], for the content of a file.
  public static BackupKey parse(String file, byte[] content) throws BackupException {
    return of(content).orElseThrow(() -> notAKeyError(content).withPrefix(file));
  }

  /// Returns a hash of a text, which nobody can check a guess against without this key.
  public String keyedHash(String text) {
    return HexFormat.of()
        .formatHex(derive(Sha256.of(text.getBytes(StandardCharsets.UTF_8)), HASH_PURPOSE, LENGTH));
  }

  /// Returns the content of a key file with this key.
  public String toText() {
    return Base64.getEncoder().encodeToString(secret.getEncoded()) + "\n";
  }

  /// Tells keys apart, and reveals nothing about them.
  public String id() {
    return HexFormat.of().formatHex(derive(new byte[KeyCheck.SALT_BYTES], ID_PURPOSE, ID_BYTES));
  }

  static BackupKey ofSecret(byte[] secret) {
    return new BackupKey(secret);
  }

  static Optional<BackupKey> of(byte[] content) {
    if (content.length == LENGTH || lengthWithoutLineEnd(content) == LENGTH) {
      return Optional.of(new BackupKey(Arrays.copyOf(content, LENGTH)));
    }
    String text = text(content);
    return decodeHexadecimal(text)
        .filter(bytes -> bytes.length == LENGTH)
        .or(() -> decodeBase64(text).filter(bytes -> bytes.length == LENGTH))
        .map(BackupKey::new);
  }

  private static BackupException notAKeyError(byte[] content) {
    String text = text(content);
    String found =
        decodeHexadecimal(text)
            .map(bytes -> bytes.length + " bytes in hexadecimal")
            .or(() -> decodeBase64(text).map(bytes -> bytes.length + " bytes in base64"))
            .orElse(content.length + " bytes");
    return BackupException.keyError(
        "is not a key: it contains "
            + (text.isEmpty() ? "nothing" : found)
            + ", but a key has 32 bytes, raw or in base64 or hexadecimal; generate one with openssl"
            + " rand -base64 32");
  }

  /// Returns the text of a key file without byte order mark, white space and quotes.
  private static String text(byte[] content) {
    return TextFile.decodeLeniently(content)
        .replaceAll("\\s", "")
        .replaceAll("^([\"'])(.*)\\1$", "$2");
  }

  /// Returns the length without a final line break, which editors add.
  private static int lengthWithoutLineEnd(byte[] content) {
    int length = content.length;
    if (length > 0 && content[length - 1] == '\n') {
      length--;
      if (length > 0 && content[length - 1] == '\r') {
        length--;
      }
    }
    return length;
  }

  private static Optional<byte[]> decodeHexadecimal(String text) {
    try {
      return text.isEmpty() ? Optional.empty() : Optional.of(HexFormat.of().parseHex(text));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /// Decodes base64 in either alphabet, with or without padding.
  private static Optional<byte[]> decodeBase64(String text) {
    try {
      return Optional.of(Base64.getDecoder().decode(text.replace('-', '+').replace('_', '/')));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  KeyCheck newKeyCheck(RandomGenerator random) {
    byte[] salt = new byte[KeyCheck.SALT_BYTES];
    random.nextBytes(salt);
    return new KeyCheck(Bytes.wrap(salt), Bytes.wrap(checkValue(salt)));
  }

  boolean matches(KeyCheck keyCheck) {
    return MessageDigest.isEqual(
        checkValue(keyCheck.salt().toArray()), keyCheck.checkValue().toArray());
  }

  private byte[] checkValue(byte[] salt) {
    return derive(salt, KEY_CHECK_PURPOSE, KeyCheck.CHECK_VALUE_BYTES);
  }

  /// Returns the key that encrypts the backup with this salt.
  SecretKey contentKey(Bytes salt) {
    return new SecretKeySpec(derive(salt.toArray(), CONTENT_PURPOSE, LENGTH), "AES");
  }

  private byte[] derive(byte[] salt, String purpose, int length) {
    try {
      return KDF.getInstance("HKDF-SHA256")
          .deriveData(
              HKDFParameterSpec.ofExtract()
                  .addIKM(secret)
                  .addSalt(salt)
                  .thenExpand(purpose.getBytes(StandardCharsets.US_ASCII), length));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java 25 has HKDF-SHA256", e);
    }
  }
}
