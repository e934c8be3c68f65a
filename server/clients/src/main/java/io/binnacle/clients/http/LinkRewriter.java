package io.binnacle.clients.http;

import io.binnacle.apimachinery.address.GoUrl;
import java.util.HexFormat;

/// Rewrites redirects and links from a backend to itself, so that clients follow them through the
/// proxy.
///
/// @param prefix the escaped path under which the proxy serves the backend's root
/// @param backend host and port of the backend
/// @param host the host by which the client addressed the server
record LinkRewriter(String prefix, String backend, String host) {
  private static final HexFormat HEX = HexFormat.of().withUpperCase();

  /// Returns the link unchanged if it is relative, refers to another host or is not a URL.
  ///
  /// @param link one character for each byte, since the backend's charset is unknown
  String rewrite(String link) {
    GoUrl target;
    try {
      target = GoUrl.parse(escapeNonAscii(link));
    } catch (GoUrl.Malformed malformed) {
      return link;
    }
    String path = target.escapedPath();
    boolean namesHost = !host.isEmpty() && target.host().equals(host);
    boolean otherHost = !namesHost && !target.host().isEmpty() && !target.host().equals(backend);
    if (otherHost || !path.startsWith("/")) {
      return link;
    }
    String scheme = target.scheme().isEmpty() ? "" : target.scheme() + ":";
    return (namesHost ? scheme + "//" + host : "")
        + (path.startsWith(prefix) ? path : UrlPath.clean(prefix + path))
        + (target.query().isEmpty() ? "" : "?" + target.query())
        + (target.fragment().isEmpty() ? "" : "#" + target.fragment());
  }

  private static String escapeNonAscii(String link) {
    StringBuilder escaped = new StringBuilder(link.length());
    for (int i = 0; i < link.length(); i++) {
      char c = link.charAt(i);
      if (c < 0x80) {
        escaped.append(c);
      } else {
        escaped.append('%').append(HEX.toHexDigits((byte) c));
      }
    }
    return escaped.toString();
  }
}
