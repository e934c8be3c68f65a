package io.binnacle.clients.http;

import io.binnacle.apimachinery.address.Cidr;
import io.binnacle.apimachinery.address.GoUrl;
import io.binnacle.apimachinery.address.IpAddress;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Decides which connections go through an HTTP proxy, from `HTTPS_PROXY`, `HTTP_PROXY` and
/// `NO_PROXY`, as Go's `httpproxy` does. Immutable.
public final class HttpProxies {
  private static final Pattern HOST_AND_PORT =
      Pattern.compile("(?:\\[([^\\[\\]]*)\\]|([^:\\[\\]]*)):([^:]*)");

  /// The settings of this process.
  public static final HttpProxies OF_PROCESS = new HttpProxies(System.getenv());

  private final Optional<GoUrl> httpsProxy;
  private final Optional<GoUrl> httpProxy;
  private final List<Predicate<Target>> exceptions;

  /// @param host in lower case
  /// @param address the host, if it is an IP address
  private record Target(String host, Optional<IpAddress> address, String port) {}

  public HttpProxies(Map<String, String> environment) {
    httpsProxy = proxyUrl(variable(environment, "HTTPS_PROXY"));
    httpProxy = proxyUrl(variable(environment, "HTTP_PROXY"));
    exceptions =
        Arrays.stream(variable(environment, "NO_PROXY").split(",", -1))
            .map(entry -> entry.strip().toLowerCase(Locale.ROOT))
            .filter(entry -> !entry.isEmpty())
            .map(HttpProxies::exception)
            .toList();
  }

  private static String variable(Map<String, String> environment, String name) {
    String value = environment.getOrDefault(name, "");
    return value.isEmpty() ? environment.getOrDefault(name.toLowerCase(Locale.ROOT), "") : value;
  }

  /// The scheme is optional. Like Go, ignores a value that is not a URL.
  private static Optional<GoUrl> proxyUrl(String text) {
    return text.isEmpty()
        ? Optional.empty()
        : parse(text)
            .filter(url -> !url.scheme().isEmpty() && !url.host().isEmpty())
            .or(() -> parse("http://" + text));
  }

  private static Optional<GoUrl> parse(String text) {
    try {
      return Optional.of(GoUrl.parse(text));
    } catch (GoUrl.Malformed e) {
      return Optional.empty();
    }
  }

  private static Predicate<Target> exception(String entry) {
    if (entry.equals("*")) {
      return _ -> true;
    }
    Optional<Cidr> network = Cidr.parse(entry);
    if (network.isPresent()) {
      return target -> target.address().filter(ip -> network.get().contains(only(ip))).isPresent();
    }
    Matcher parts = HOST_AND_PORT.matcher(entry);
    if (!parts.matches()) {
      return hostException(entry);
    }
    String port = parts.group(3);
    return hostException(parts.group(entry.startsWith("[") ? 1 : 2))
        .and(target -> port.isEmpty() || port.equals(target.port()));
  }

  private static Cidr only(IpAddress address) {
    IpAddress plain = new IpAddress(address.isIpv4(), address.bits(), IpAddress.Form.PLAIN);
    return new Cidr(plain, plain.bitLength(), /* hasLeadingZeros= */ false);
  }

  /// `example.com` covers its subdomains too; `.example.com` and `*.example.com` cover only those.
  private static Predicate<Target> hostException(String host) {
    Optional<Cidr> address = IpAddress.parse(host).map(HttpProxies::only);
    if (address.isPresent()) {
      return target -> target.address().map(HttpProxies::only).equals(address);
    }
    String domain = host.startsWith("*.") ? host.substring(1) : host;
    String suffix = domain.startsWith(".") ? domain : "." + domain;
    return target ->
        !host.isEmpty()
            && target.address().isEmpty()
            && (target.host().equals(domain) || target.host().endsWith(suffix));
  }

  /// Returns the route through a proxy; empty for a direct connection.
  ///
  /// @param secure whether the URL's scheme is `https`
  /// @param server the host, unresolved, and the port of the URL
  public Optional<ProxyRoute> route(boolean secure, InetSocketAddress server) {
    return (secure ? httpsProxy : httpProxy)
        .filter(_ -> !isDirect(server))
        .map(proxy -> new ProxyRoute(proxy, server));
  }

  private boolean isDirect(InetSocketAddress server) {
    String host = server.getHostString().toLowerCase(Locale.ROOT);
    Target target = new Target(host, IpAddress.parse(host), Integer.toString(server.getPort()));
    return host.equals("localhost")
        || target.address().filter(IpAddress::isLoopback).isPresent()
        || exceptions.stream().anyMatch(exception -> exception.test(target));
  }
}
