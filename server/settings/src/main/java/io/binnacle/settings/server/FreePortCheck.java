package io.binnacle.settings.server;

import io.binnacle.server.lifecycle.StartException;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.spi.ErrorKind;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;

/// Checks that the ports of a new server are free, so that it leaves no keys and no store behind
/// when they are not.
public final class FreePortCheck {
  private FreePortCheck() {}

  /// Checks nothing if the data directory has keys: a port in use then most likely belongs to the
  /// server of that directory, which its lock reports better.
  ///
  /// @param hasPeers whether the server needs its peer port
  public static void run(Configuration configuration, boolean hasPeers) throws StartException {
    if (Files.exists(Path.of(configuration.text(Setting.DATA_DIR), "pki"))) {
      return;
    }
    check(configuration, Setting.SECURE_PORT);
    if (hasPeers) {
      check(configuration, Setting.PEER_PORT);
    }
    EtcdSettings.requireFreePorts(configuration);
  }

  private static void check(Configuration configuration, Setting<Integer> port)
      throws StartException {
    String host = configuration.text(Setting.BIND_ADDRESS);
    int number = configuration.number(port);
    try (ServerSocket socket = new ServerSocket()) {
      socket.bind(new InetSocketAddress(host, number));
    } catch (IOException e) {
      throw new StartException(
          ErrorKind.UNAVAILABLE,
          "%s: cannot listen on %s:%d: %s"
              .formatted(configuration.sourceOf(port), host, number, e.getMessage()),
          e);
    }
  }
}
