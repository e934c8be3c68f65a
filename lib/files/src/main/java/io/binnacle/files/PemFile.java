package io.binnacle.files;

import io.binnacle.spi.SpiException;
import io.binnacle.x509.PemBundle;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/// Reads files with certificates or keys.
public final class PemFile {

  private PemFile() {}

  /// @throws SpiException naming the file, and the line of a damaged block
  public static PemBundle read(Path file) throws SpiException {
    try {
      // Comments may be in any encoding.
      return PemBundle.parse(
          file.toString(),
          TextDecoder.decode(Files.readAllBytes(file), StandardCharsets.ISO_8859_1));
    } catch (IOException e) {
      throw SpiException.misconfigured(file + ": cannot be read: " + FileErrors.reason(e));
    }
  }
}
