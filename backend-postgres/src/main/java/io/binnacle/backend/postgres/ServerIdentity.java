package io.binnacle.backend.postgres;

import io.binnacle.spi.SpiException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.UUID;

/// Who this server is.
///
/// @param directoryId identifies the server, also after a restart, among others with the same name
/// @param processId starts with `directoryId`, and differs between copies of a data directory
record ServerIdentity(String name, String directoryId, String processId) {

  /// @param name empty for the name of this machine
  static ServerIdentity load(StoreDirectory directory, Optional<String> name) throws SpiException {
    String id = directory.serverId();
    return new ServerIdentity(
        name.orElseGet(ServerIdentity::hostName), id, id + "/" + UUID.randomUUID());
  }

  private static String hostName() {
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException e) {
      return "localhost";
    }
  }
}
