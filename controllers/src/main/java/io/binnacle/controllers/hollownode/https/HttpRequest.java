package io.binnacle.controllers.hollownode.https;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// The request line and the headers of an HTTP request.
///
/// @param path decoded, without the query
/// @param headers by their names in lower case; repeated ones are joined with commas
/// @param certificates the certificate chain of the client, its own certificate first; not verified
///   yet
public record HttpRequest(
    String method,
    String path,
    Map<String, List<String>> query,
    Map<String, String> headers,
    List<X509Certificate> certificates) {

  /// Parses the first line of a request.
  ///
  /// @return empty if it is malformed
  static Optional<HttpRequest> parse(
      String line, Map<String, String> headers, List<X509Certificate> certificates) {
    String[] parts = line.split(" ", -1);
    if (parts.length != 3 || !parts[1].startsWith("/") || !parts[2].startsWith("HTTP/1.")) {
      return Optional.empty();
    }
    int mark = parts[1].indexOf('?');
    try {
      // A plus stands for a space only in the query.
      String path = (mark < 0 ? parts[1] : parts[1].substring(0, mark)).replace("+", "%2B");
      return Optional.of(
          new HttpRequest(
              parts[0],
              decode(path),
              mark < 0 ? Map.of() : parseQuery(parts[1].substring(mark + 1)),
              headers,
              certificates));
    } catch (IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }

  private static Map<String, List<String>> parseQuery(String text) {
    Map<String, List<String>> query = new LinkedHashMap<>();
    for (String parameter : text.split("&", -1)) {
      int equals = parameter.indexOf('=');
      String name = equals < 0 ? parameter : parameter.substring(0, equals);
      String value = equals < 0 ? "" : parameter.substring(equals + 1);
      if (!name.isEmpty()) {
        query.computeIfAbsent(decode(name), _ -> new ArrayList<>()).add(decode(value));
      }
    }
    return query;
  }

  private static String decode(String text) {
    return URLDecoder.decode(text, StandardCharsets.UTF_8);
  }

  public Optional<String> header(String name) {
    return Optional.ofNullable(headers.get(name.toLowerCase(Locale.ROOT)));
  }

  /// Returns the values of a parameter of the query.
  public List<String> parameters(String name) {
    return query.getOrDefault(name, List.of());
  }

  /// Returns the first value of a parameter; empty if there is none or it is empty.
  public Optional<String> parameter(String name) {
    return parameters(name).stream().findFirst().filter(value -> !value.isEmpty());
  }

  /// Whether a parameter is set, as Kubernetes reads them: `1` or `true`.
  public boolean flag(String name) {
    return parameter(name).filter(value -> value.equals("1") || value.equals("true")).isPresent();
  }
}
