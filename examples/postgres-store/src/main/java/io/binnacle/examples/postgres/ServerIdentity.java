package io.binnacle.examples.postgres;

import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;

/// Who this server is.
///
/// @param id tells this server, also after its restart, from another one that has the same name
record ServerIdentity(String name, String id) {

  /// Reads the id from the directory of the store, or creates it there. The file also shows the
  /// server that its data directory is in use, so that it needs no `--init` or `--join` again.
  ///
  /// @param name empty for the name of this machine
  static ServerIdentity load(Path directory, Optional<String> name) throws SpiException {
    return new ServerIdentity(name.orElseGet(ServerIdentity::hostName), loadId(directory));
  }

  static String loadId(Path directory) throws SpiException {
    Path file = directory.resolve("server-id");
    try {
      // After a power failure the file may be empty.
      if (!Files.exists(file) || Files.size(file) == 0) {
        Files.createDirectories(directory);
        Files.writeString(file, UUID.randomUUID() + "\n");
      }
      return Files.readString(file).strip();
    } catch (IOException e) {
      throw SpiException.misconfigured(file + ": cannot be read or written: " + e);
    }
  }

  private static String hostName() {
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException e) {
      return "localhost";
    }
  }
}
