package io.binnacle.apimachinery.address;

import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A host name or IP address with a port.
public record HostAndPort(String host, int port) {
  private static final Pattern FORM = Pattern.compile("(\\[.*:.*]|[^:\\[\\]]+)(?::(\\d{1,5}))?");
  private static final int HTTPS_PORT = 443;
  private static final int MAX_PORT = 65_535;

  /// Parses `HOST[:PORT]`. An IPv6 address needs brackets if a port follows.
  ///
  /// @return empty if the text is malformed, or no client could connect to it
  public static Optional<HostAndPort> parse(String text, int defaultPort) {
    Matcher parts = FORM.matcher(text);
    boolean matches = parts.matches();
    String host = HostName.normalized(matches ? parts.group(1) : text);
    int port = matches && parts.group(2) != null ? Integer.parseInt(parts.group(2)) : defaultPort;
    boolean isValid =
        HostName.isValid(host)
            && HostName.isValidInCertificate(host)
            && IpAddress.parse(host).filter(IpAddress::isUnspecified).isEmpty();
    return isValid && port > 0 && port <= MAX_PORT
        ? Optional.of(new HostAndPort(host, port))
        : Optional.empty();
  }

  /// Returns the host and port of a URL. Unlike [java.net.URI#getHost] and [java.net.URI#getPort],
  /// it works for host names with an underscore.
  ///
  /// @param defaultPort 0 if the URL must have a port
  /// @return empty if the URL is malformed, or lacks a host or a valid port
  public static Optional<HostAndPort> ofUrl(String url, int defaultPort) {
    try {
      GoUrl parts = GoUrl.parse(url);
      int port = parts.port().isEmpty() ? defaultPort : Integer.parseInt(parts.port());
      return !parts.hostname().isEmpty() && port > 0 && port <= MAX_PORT
          ? Optional.of(new HostAndPort(parts.hostname(), port))
          : Optional.empty();
    } catch (GoUrl.Malformed | NumberFormatException e) {
      return Optional.empty();
    }
  }

  /// As [#ofUrl], with the default port of HTTPS.
  public static Optional<HostAndPort> ofHttpsUrl(String url) {
    return ofUrl(url, HTTPS_PORT);
  }

  /// Returns the address without looking up the host.
  public InetSocketAddress unresolved() {
    return InetSocketAddress.createUnresolved(host, port);
  }

  /// Returns `HOST:PORT`, as in a URL.
  public String text() {
    return join(host, port);
  }

  /// Returns `HOST:PORT` with brackets around an IPv6 address, as Go's `net.JoinHostPort` does.
  public static String join(String host, int port) {
    return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
  }
}
