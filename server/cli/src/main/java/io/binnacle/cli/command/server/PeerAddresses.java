package io.binnacle.cli.command.server;

import io.binnacle.apimachinery.address.HostAndPort;
import io.binnacle.apimachinery.address.HostName;
import io.binnacle.cli.configuration.Configuration;
import io.binnacle.cli.configuration.Setting;
import io.binnacle.kernel.plugin.ConfigurationException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads `--peer-addresses`.
final class PeerAddresses {
  private static final Pattern WITH_PORT = Pattern.compile("(\\[.+]|[^:]+):([0-9]{1,5})");
  private static final int MAX_PORT = 65_535;

  private PeerAddresses() {}

  /// Returns the addresses as `host:port`.
  static List<String> of(Configuration configuration) throws ConfigurationException {
    List<String> addresses = new ArrayList<>();
    for (String text : configuration.list(Setting.PEER_ADDRESSES)) {
      addresses.add(
          parse(text, configuration.number(Setting.PEER_PORT))
              .orElseThrow(
                  () ->
                      new ConfigurationException(
                          configuration.sourceOf(Setting.PEER_ADDRESSES),
                          "\"" + text + "\" is not HOST or HOST:PORT")));
    }
    return addresses;
  }

  static Optional<String> parse(String text, int defaultPort) {
    Matcher parts = WITH_PORT.matcher(text);
    boolean hasPort = parts.matches();
    String host = HostName.normalized(hasPort ? parts.group(1) : text);
    int port = hasPort ? Integer.parseInt(parts.group(2)) : defaultPort;
    return HostName.isValid(host) && port > 0 && port <= MAX_PORT
        ? Optional.of(HostAndPort.join(host, port))
        : Optional.empty();
  }
}
