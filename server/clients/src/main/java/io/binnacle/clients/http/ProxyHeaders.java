package io.binnacle.clients.http;

import io.binnacle.kernel.exchange.Header;
import io.binnacle.kernel.exchange.Headers;
import io.binnacle.kernel.exchange.RawRequest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/// Chooses the headers that the proxy passes on to a backend and back to the client.
final class ProxyHeaders {
  private static final String TOKEN_PROTOCOL = "base64url.bearer.authorization.k8s.io.";

  /// Hop-by-hop headers, which concern one connection only.
  private static final Set<String> HOP_BY_HOP =
      Set.of(
          "connection",
          "proxy-connection",
          "keep-alive",
          "proxy-authenticate",
          "proxy-authorization",
          "te",
          "trailer",
          "transfer-encoding",
          "upgrade");

  /// CORS headers of a backend, which are removed: a browser would apply them to the server itself.
  private static final Set<String> CROSS_ORIGIN =
      Set.of(
          "access-control-allow-credentials",
          "access-control-allow-headers",
          "access-control-allow-methods",
          "access-control-allow-origin");

  private ProxyHeaders() {}

  /// Returns the headers of a request to a backend, without the client's credentials.
  ///
  /// @param host the value of the header `Host`
  static List<Header> forRequest(RawRequest request, String host) {
    return passedHeaders(request, host, hopByHop(request.headers().all("Connection")));
  }

  /// Returns the headers of a request to upgrade the connection. The hop-by-hop headers are among
  /// them, since they ask for the upgrade.
  ///
  /// @param host the value of the header `Host`
  static List<Header> forUpgrade(RawRequest request, String host) {
    return passedHeaders(request, host, Set.of());
  }

  private static List<Header> passedHeaders(RawRequest request, String host, Set<String> dropped) {
    Headers headers = request.headers();
    List<Header> passed = new ArrayList<>();
    passed.add(new Header("Host", host));
    headers
        .byName()
        .forEach(
            (name, values) -> {
              if (!dropped.contains(name) && passes(name)) {
                for (String value : values) {
                  add(passed, name, value);
                }
              }
            });
    List<String> route = new ArrayList<>(headers.all("X-Forwarded-For"));
    route.add(request.remoteAddress().getHostAddress());
    passed.add(new Header("X-Forwarded-For", String.join(", ", route)));
    return passed;
  }

  /// Returns the headers with the replacements in place of those of the same names. To be called on
  /// the result of [#forRequest] or [#forUpgrade]: before, a client could have a replacement
  /// dropped by naming it in `Connection`.
  static List<Header> replace(List<Header> headers, List<Header> replacements) {
    Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    replacements.forEach(header -> names.add(header.name()));
    List<Header> all = new ArrayList<>();
    headers.stream().filter(header -> !names.contains(header.name())).forEach(all::add);
    all.addAll(replacements);
    return all;
  }

  private static boolean passes(String name) {
    return switch (name) {
      case "host", "authorization", "content-length", "transfer-encoding", "trailer", "expect" ->
          false;
      case "x-forwarded-for" -> false;
      // Backends may trust the user that a front proxy names in `X-Remote-User`.
      default -> !name.startsWith("impersonate-") && !name.startsWith("x-remote-");
    };
  }

  /// Adds a header. Leaves out a bearer token that a browser sends as a WebSocket protocol.
  private static void add(List<Header> passed, String name, String value) {
    if (!name.equals("sec-websocket-protocol")) {
      passed.add(new Header(canonicalName(name), value));
      return;
    }
    List<String> protocols = new ArrayList<>();
    for (String protocol : value.split(",", -1)) {
      if (!protocol.strip().startsWith(TOKEN_PROTOCOL)) {
        protocols.add(protocol.strip());
      }
    }
    if (!protocols.isEmpty()) {
      passed.add(new Header(canonicalName(name), String.join(", ", protocols)));
    }
  }

  /// Capitalizes a name as Go does, since some backends may depend on it.
  private static String canonicalName(String name) {
    StringBuilder capitals = new StringBuilder(name.length());
    boolean start = true;
    for (int i = 0; i < name.length(); i++) {
      char c = name.charAt(i);
      capitals.append(start ? Character.toUpperCase(c) : c);
      start = c == '-';
    }
    return capitals.toString();
  }

  /// Returns the headers of a response to the client, without the content type, which is passed on
  /// separately, and the date, which the server sets.
  static List<Header> forResponse(List<Header> headers) {
    Set<String> dropped =
        hopByHop(
            headers.stream()
                .filter(header -> header.name().equalsIgnoreCase("Connection"))
                .map(Header::value)
                .toList());
    return headers.stream()
        .filter(
            header -> {
              String name = header.name().toLowerCase(Locale.ROOT);
              return !dropped.contains(name)
                  && !CROSS_ORIGIN.contains(name)
                  && !name.equals("content-type")
                  && !name.equals("date");
            })
        .toList();
  }

  private static Set<String> hopByHop(Collection<String> connection) {
    Set<String> dropped = new HashSet<>(HOP_BY_HOP);
    for (String value : connection) {
      for (String name : value.split(",", -1)) {
        dropped.add(name.strip().toLowerCase(Locale.ROOT));
      }
    }
    return dropped;
  }
}
