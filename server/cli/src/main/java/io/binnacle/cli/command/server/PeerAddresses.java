package io.binnacle.cli.command.server;

import io.binnacle.apimachinery.address.HostAndPort;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import java.util.ArrayList;
import java.util.List;

/// Reads `--peer-addresses`.
final class PeerAddresses {
  private PeerAddresses() {}

  /// Returns the addresses as `host:port`.
  static List<String> of(Configuration configuration) throws ConfigurationException {
    List<String> addresses = new ArrayList<>();
    for (String text : configuration.list(Setting.PEER_ADDRESSES)) {
      addresses.add(
          HostAndPort.parse(text, configuration.number(Setting.PEER_PORT))
              .map(HostAndPort::text)
              .orElseThrow(
                  () ->
                      configuration.error(
                          Setting.PEER_ADDRESSES, "\"" + text + "\" is not HOST or HOST:PORT")));
    }
    return addresses;
  }
}
