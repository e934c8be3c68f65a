package io.binnacle.auth.oidc;

import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;

/// Reads documents of OpenID providers over HTTPS. Thread-safe; blocks.
///
/// @param tls creates connections that trust the configured CA; empty to trust the CAs of the Java
///   runtime
record ProviderClient(Optional<SSLSocketFactory> tls) {
  private static final int TIMEOUT_MILLIS = (int) Duration.ofSeconds(10).toMillis();
  private static final int MAX_BYTES = 1 << 20;

  /// @param token a bearer token for the request; empty for none
  /// @throws SpiException when there is no response with status 200; the message names the URL
  String get(String url, String token) throws SpiException {
    try {
      if (!(URI.create(url).toURL().openConnection() instanceof HttpsURLConnection connection)) {
        throw failure(url, "the URL scheme must be https");
      }
      tls.ifPresent(connection::setSSLSocketFactory);
      connection.setConnectTimeout(TIMEOUT_MILLIS);
      connection.setReadTimeout(TIMEOUT_MILLIS);
      connection.setUseCaches(false);
      connection.setRequestProperty("Accept", "application/json, */*");
      if (!token.isEmpty()) {
        connection.setRequestProperty("Authorization", "Bearer " + token);
      }
      if (connection.getResponseCode() != HttpsURLConnection.HTTP_OK) {
        throw failure(url, "status " + connection.getResponseCode());
      }
      try (InputStream body = connection.getInputStream()) {
        byte[] content = body.readNBytes(MAX_BYTES + 1);
        if (content.length > MAX_BYTES) {
          throw failure(url, "the response is longer than " + MAX_BYTES + " bytes");
        }
        return new String(content, StandardCharsets.UTF_8);
      }
    } catch (IOException | IllegalArgumentException e) {
      throw failure(url, e.toString());
    }
  }

  static SpiException failure(String url, String reason) {
    return new SpiException(ErrorKind.UNAVAILABLE, "PROVIDER", "Get \"" + url + "\": " + reason);
  }
}
