package io.binnacle.transport.outbound;

import java.net.URI;
import java.net.URISyntaxException;

/// Rewrites redirects from a backend to itself, so that clients follow them through the proxy.
///
/// @param prefix the path under which the proxy serves the backend's root
/// @param backend host and port of the backend
/// @param host the host by which the client addressed the server
record LocationRewriter(String prefix, String backend, String host) {

  /// Rewrites the value of a `Location` header; unchanged when it refers to another host or is not
  /// a URL.
  String rewrite(String link) {
    URI target;
    try {
      target = new URI(link);
    } catch (URISyntaxException malformed) {
      return link;
    }
    String authority = target.getRawAuthority();
    String path = target.getRawPath();
    boolean otherHost = authority != null && !authority.equals(backend) && !authority.equals(host);
    if (otherHost || path == null || !path.startsWith("/")) {
      return link;
    }
    boolean namesHost = host.equals(authority);
    String start = namesHost && target.getScheme() != null ? target.getScheme() + "://" + host : "";
    String end =
        (target.getRawQuery() == null ? "" : "?" + target.getRawQuery())
            + (target.getRawFragment() == null ? "" : "#" + target.getRawFragment());
    String proxiedPath = path.startsWith(prefix) ? path : UrlPath.clean(prefix + path);
    return start + proxiedPath + end;
  }
}
