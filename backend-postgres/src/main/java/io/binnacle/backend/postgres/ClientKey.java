package io.binnacle.backend.postgres;

import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.Optional;
import java.util.stream.Stream;

/// Examines the file in the URL's `sslkey`. Of the PEM keys that `psql` takes, the driver reads
/// only unencrypted PKCS #8, takes every key for RSA, and reports the others as damaged.
final class ClientKey {
  private static final String BEGIN = "-----BEGIN PRIVATE KEY-----";
  private static final String END = "-----END PRIVATE KEY-----";

  private ClientKey() {}

  /// Returns the algorithm of a PEM key; empty for the driver's binary formats.
  ///
  /// @throws SpiException if the driver cannot use the file
  static Optional<String> algorithmOf(String file) throws SpiException {
    String text = read(file);
    if (!text.contains("-----BEGIN ")) {
      return Optional.empty();
    }
    if (!file.endsWith(".key") && !file.endsWith(".pem")) {
      throw unusable(file, "is in the PEM format, so its name must end in .key or .pem");
    }
    int begin = text.indexOf(BEGIN);
    int end = text.indexOf(END, begin);
    String base64 =
        begin < 0 || end < begin + BEGIN.length()
            ? ""
            : text.substring(begin + BEGIN.length(), end);
    return Optional.of(
        Stream.of("RSA", "EC")
            .filter(algorithm -> isKey(base64, algorithm))
            .findFirst()
            .orElseThrow(
                () ->
                    unusable(
                        file,
                        "is not an unencrypted RSA or EC key in PKCS #8; convert it with \"openssl"
                            + " pkcs8 -topk8 -nocrypt -in FILE -out NEW.key\"")));
  }

  private static boolean isKey(String base64, String algorithm) {
    try {
      byte[] encoded = Base64.getMimeDecoder().decode(base64);
      KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(encoded));
      return true;
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      return false;
    }
  }

  private static String read(String file) throws SpiException {
    try {
      Path path = Path.of(file);
      if (!Files.isRegularFile(path)) {
        throw unusable(file, "is not a file");
      }
      return Files.readString(path, StandardCharsets.ISO_8859_1);
    } catch (IOException | InvalidPathException e) {
      throw unusable(file, "cannot be read: " + e);
    }
  }

  private static SpiException unusable(String file, String problem) {
    return SpiException.misconfigured("storage.postgres.url: the sslkey " + file + " " + problem);
  }
}
