package io.binnacle.controllers.meta;

import io.binnacle.apimachinery.crypto.PemBundle;
import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/// Reads the certificate and key files that controllers sign with.
public final class PemFiles {

  private PemFiles() {}

  /// @throws SpiException naming the file
  public static PemBundle read(Path file) throws SpiException {
    try {
      return PemBundle.parse(file.toString(), Files.readString(file, StandardCharsets.ISO_8859_1));
    } catch (IOException e) {
      throw SpiException.misconfigured(file + ": it cannot be read (" + e.getMessage() + ")");
    }
  }
}
