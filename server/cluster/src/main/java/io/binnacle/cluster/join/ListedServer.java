package io.binnacle.cluster.join;

import io.binnacle.apimachinery.address.HostAndPort;
import io.binnacle.apimachinery.address.HostName;
import java.util.Locale;
import java.util.Optional;

/// An item of `--servers`.
///
/// @param api where the other servers reach its API
public record ListedServer(String name, HostAndPort api) {
  /// Parses `[NAME=]HOST[:PORT]`. The name defaults to the first label of a host name, or to an
  /// IPv4 address with dashes.
  public static Optional<ListedServer> parse(String text, int defaultPort) {
    int equals = text.indexOf('=');
    return HostAndPort.parse(text.substring(equals + 1), defaultPort)
        .map(
            api ->
                new ListedServer(equals < 0 ? nameOf(api.host()) : text.substring(0, equals), api))
        .filter(server -> MemberName.isWellFormed(server.name()));
  }

  /// Returns the server of a name and a `host:port` that another server has sent, if both are
  /// valid.
  public static Optional<ListedServer> of(String name, String api) {
    return parse(name + "=" + api, /* defaultPort= */ 0);
  }

  /// Returns the default name of the server on a host.
  public static String nameOf(String host) {
    return HostName.isNumeric(host)
        ? host.replace('.', '-')
        : host.replaceFirst("\\..*", "").toLowerCase(Locale.ROOT);
  }

  @Override
  public String toString() {
    return name + "=" + api.text();
  }
}
