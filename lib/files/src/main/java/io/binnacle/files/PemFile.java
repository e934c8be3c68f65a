package io.binnacle.files;

import io.binnacle.spi.SpiException;
import io.binnacle.x509.PemBundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Reads files with certificates or keys.
public final class PemFile {

  private PemFile() {}

  /// @throws SpiException naming the file, and the line of a damaged block
  public static PemBundle read(Path file) throws SpiException {
    try {
      return PemBundle.parse(file.toString(), TextFile.decodeLeniently(Files.readAllBytes(file)));
    } catch (IOException e) {
      throw SpiException.misconfigured(file + ": cannot be read: " + FileErrors.reason(e));
    }
  }
}
