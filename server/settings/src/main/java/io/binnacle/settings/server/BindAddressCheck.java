package io.binnacle.settings.server;

import io.binnacle.server.lifecycle.StartException;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.spi.ErrorKind;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;

/// Checks that the bind addresses belong to this machine.
final class BindAddressCheck {
  private BindAddressCheck() {}

  /// Binds a socket to the address and a free port for a moment, without listening: if listening
  /// fails later, the port is the cause.
  ///
  /// @throws StartException of the kind `UNAVAILABLE`, not `CALLER`: while a machine boots, its
  ///   names and addresses may become available only after the server starts
  static void run(Configuration configuration) throws StartException {
    check(configuration, Setting.BIND_ADDRESS);
    if (EtcdSettings.isOn(configuration)) {
      check(configuration, Setting.ETCD_BIND_ADDRESS);
    }
  }

  private static void check(Configuration configuration, Setting<?> setting) throws StartException {
    String host = configuration.text(setting);
    String source = configuration.sourceOf(setting);
    try (Socket socket = new Socket()) {
      socket.bind(new InetSocketAddress(InetAddress.getByName(host), 0));
    } catch (UnknownHostException e) {
      throw error(source, "cannot resolve the host name \"" + host + "\"", e);
    } catch (IOException e) {
      throw error(
          source,
          "this machine cannot listen on "
              + host
              + " ("
              + e.getMessage()
              + "); specify one of its own addresses, or 0.0.0.0 for all",
          e);
    }
  }

  private static StartException error(String source, String why, IOException cause) {
    return new StartException(ErrorKind.UNAVAILABLE, source + ": " + why, cause);
  }
}
