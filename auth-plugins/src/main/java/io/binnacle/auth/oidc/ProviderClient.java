package io.binnacle.auth.oidc;

import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;

/// Reads documents of OpenID providers over HTTPS. Thread-safe; blocks.
///
/// @param tls creates connections that trust the configured CA; empty to trust the CAs of the Java
///   runtime
record ProviderClient(Optional<SSLSocketFactory> tls) {
  /// The time for a whole request.
  static final Duration TIMEOUT = Duration.ofSeconds(10);

  private static final int MAX_BYTES = 1 << 20;

  /// @param token a bearer token for the request; empty for none
  /// @throws SpiException when there is no response with status 200; the message names the URL
  String get(String url, String token) throws SpiException {
    // A read timeout would not stop a server that sends a byte now and then. Interrupting a virtual
    // thread closes its socket.
    Future<String> request = start(() -> send(url, token));
    try {
      return await(request, url, TIMEOUT);
    } finally {
      request.cancel(/* mayInterruptIfRunning= */ true);
    }
  }

  /// Starts a task that reads from a provider. Its thread ends by the [#TIMEOUT] of its requests.
  static <T> Future<T> start(Callable<T> task) {
    FutureTask<T> result = new FutureTask<>(task);
    Thread.ofVirtual().name("oidc-provider").start(result);
    return result;
  }

  /// Waits for the result of a task that reads from a URL.
  static <T> T await(Future<T> task, String url, Duration timeout) throws SpiException {
    try {
      return task.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof SpiException failure
          ? failure
          : failure(url, String.valueOf(e.getCause()));
    } catch (TimeoutException e) {
      throw failure(url, "context deadline exceeded");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw failure(url, "context canceled");
    }
  }

  private String send(String url, String token) throws SpiException {
    try {
      if (!(URI.create(url).toURL().openConnection() instanceof HttpsURLConnection connection)) {
        throw failure(url, "the URL scheme must be https");
      }
      tls.ifPresent(connection::setSSLSocketFactory);
      connection.setUseCaches(false);
      connection.setRequestProperty("Accept", "application/json, */*");
      if (!token.isEmpty()) {
        connection.setRequestProperty("Authorization", "Bearer " + token);
      }
      int status = connection.getResponseCode();
      if (status != HttpsURLConnection.HTTP_OK) {
        connection.disconnect();
        throw failure(url, "status " + status);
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
