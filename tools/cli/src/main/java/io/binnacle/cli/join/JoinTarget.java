package io.binnacle.cli.join;

import io.binnacle.apimachinery.address.HostAndPort;
import java.net.URI;
import java.util.Optional;

/// The member that a server joins through.
///
/// @param host a host name or IP address; an IPv6 address without brackets
public record JoinTarget(String host, int port) {

  /// @param url `https://HOST[:PORT]`
  /// @return empty for any other text
  public static Optional<JoinTarget> parse(String url) {
    try {
      URI uri = URI.create(url);
      boolean hasOnlyHostAndPort =
          (uri.getPath() == null || uri.getPath().isEmpty() || uri.getPath().equals("/"))
              && uri.getQuery() == null
              && !url.contains("@");
      return "https".equals(uri.getScheme()) && hasOnlyHostAndPort
          ? HostAndPort.ofHttpsUrl(url)
              .map(address -> new JoinTarget(address.host(), address.port()))
          : Optional.empty();
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /// The URL of the server.
  public String url() {
    return "https://" + HostAndPort.join(host, port);
  }
}
