package io.binnacle.controllers.certificateauthority;

import io.binnacle.files.TextFile;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// The file with the CAs by which pods verify the API server.
record RootCaFile(Path path) {
  /// Returns the configured file, or else that of the cluster CA.
  static RootCaFile of(Optional<Path> configured, PluginContext context) throws SpiException {
    return new RootCaFile(configured.orElse(context.serverKeys().resolve("ca.crt")));
  }

  String read() throws SpiException {
    try {
      return TextFile.decodeLeniently(Files.readAllBytes(path));
    } catch (IOException e) {
      throw SpiException.misconfigured("root-ca-file: cannot read " + path + ": " + e.getMessage());
    }
  }
}
