package io.binnacle.backend.etcd.client;

import java.net.URI;
import java.net.URISyntaxException;

/// The client URL of an etcd member.
///
/// @param host a name or an address; an IPv6 address is in brackets
public record Endpoint(boolean usesTls, String host, int port) {
  private static final int MAX_PORT = 65535;

  /// @throws IllegalArgumentException if the text is not `http://HOST:PORT` or `https://HOST:PORT`
  public static Endpoint parse(String text) {
    if (text.contains("@")) {
      // The message omits the URL, which may contain a password.
      throw new IllegalArgumentException(
          "an etcd URL cannot contain a user name; use a client certificate");
    }
    try {
      URI url = new URI(text);
      boolean usesTls = "https".equals(url.getScheme());
      if ((usesTls || "http".equals(url.getScheme()))
          && url.getHost() != null
          && url.getPort() > 0
          && url.getPort() <= MAX_PORT
          && (url.getPath().isEmpty() || url.getPath().equals("/"))
          && url.getQuery() == null) {
        return new Endpoint(usesTls, url.getHost(), url.getPort());
      }
    } catch (URISyntaxException e) {
      throw notAUrl(text);
    }
    throw notAUrl(text);
  }

  private static IllegalArgumentException notAUrl(String text) {
    return new IllegalArgumentException(
        "\"" + text + "\" is not an etcd URL; use https://HOST:PORT or http://HOST:PORT");
  }

  String authority() {
    return host + ":" + port;
  }

  @Override
  public String toString() {
    return (usesTls ? "https://" : "http://") + authority();
  }
}
