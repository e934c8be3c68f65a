package io.binnacle.spi.webhook;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.Value;
import java.time.Duration;

/// Exchanges JSON over HTTP or HTTPS, on connections that stay open for the next call. Uses the
/// proxy of `HTTPS_PROXY`, `HTTP_PROXY` and `NO_PROXY`. Thread-safe; blocks until the timeout or an
/// interrupt.
///
/// ```java
/// JsonClient client = context.jsonClient(ClientTlsSettings.DEFAULT);
/// JsonClient.Response response = client.post(url, request, Duration.ofSeconds(5));
/// ```
public interface JsonClient {
  /// A response with any status.
  record Response(int status, Bytes body) {}

  /// Sends a POST request. If the server closes an idle connection at the same moment, the request
  /// is sent again and may arrive twice. Follows no redirects.
  ///
  /// @param timeout the limit for the whole call
  /// @throws SpiException if the URL is invalid, the call fails, or the response is longer than 16
  ///   MiB plus twice the request
  Response post(String url, Value body, Duration timeout) throws SpiException;

  /// Sends a GET request, and follows redirects that keep the URL's scheme.
  ///
  /// @param bearerToken a token that is sent only to the URL's own host and port; empty for none
  /// @param timeout the limit for the whole call
  /// @throws SpiException if the URL is invalid, the call fails, or the response is longer than 16
  ///   MiB
  Response get(String url, String bearerToken, Duration timeout) throws SpiException;
}
