package io.binnacle.benchmarks.load;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/// An HTTP/2 client with one TLS connection. Thread-safe.
public final class ApiClient implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final String JSON = "application/json";
  private static final String TABLE = "application/json;as=Table;v=v1;g=meta.k8s.io";

  private final HttpClient http;
  private final String server;
  private final Optional<String> token;

  /// Creates a client that authenticates by the certificate of `tls`.
  public ApiClient(SSLContext tls, String server, ExecutorService threads) {
    this(tls, server, threads, Optional.empty());
  }

  ApiClient(SSLContext tls, String server, ExecutorService threads, Optional<String> token) {
    this.http =
        HttpClient.newBuilder()
            .sslContext(tls)
            .version(HttpClient.Version.HTTP_2)
            .executor(threads)
            .build();
    this.server = server;
    this.token = token;
  }

  /// Sends a request and returns the response's body. An error response throws an exception.
  String send(String method, String path, String body) {
    return send(request(method, path, body));
  }

  /// Lists objects as the rows that kubectl prints, without the objects themselves.
  ///
  /// @param path has a query
  String table(String path) {
    return send(request(path + "&includeObject=None", TABLE).timeout(TIMEOUT).build());
  }

  String text(String path) {
    return send(request(path, "text/plain").timeout(TIMEOUT).build());
  }

  /// Returns the lines of a response as they arrive, such as the events of a watch.
  Stream<String> lines(String path) {
    HttpResponse<Stream<String>> response =
        await(request(path, JSON).build(), BodyHandlers.ofLines());
    if (response.statusCode() != 200) {
      response.body().close();
      throw new IllegalStateException("GET " + path + ": " + response.statusCode());
    }
    return response.body();
  }

  private String send(HttpRequest request) {
    return new String(exchange(request), StandardCharsets.UTF_8);
  }

  private byte[] exchange(HttpRequest request) {
    HttpResponse<byte[]> response = await(request, BodyHandlers.ofByteArray());
    if (response.statusCode() >= 300) {
      String message = new String(response.body(), StandardCharsets.UTF_8);
      throw new IllegalStateException(
          request.method() + " " + request.uri() + ": " + response.statusCode() + " " + message);
    }
    return response.body();
  }

  /// Sends a body of the given content type and returns the response's body, in the type of
  /// `accept`. An error response throws an exception.
  byte[] exchange(String method, String path, String contentType, byte[] body, String accept) {
    HttpRequest request =
        request(path, accept)
            .timeout(TIMEOUT)
            .header("Content-Type", contentType)
            .method(method, BodyPublishers.ofByteArray(body))
            .build();
    return exchange(request);
  }

  void mergePatch(String path, String patch) {
    exchange(
        "PATCH",
        path,
        "application/merge-patch+json",
        patch.getBytes(StandardCharsets.UTF_8),
        JSON);
  }

  /// Reads a response until it contains the given text, and abandons the rest.
  void drainUntil(String path, String accept, String text) {
    HttpRequest request = request(path, accept).GET().build();
    byte[] wanted = text.getBytes(StandardCharsets.UTF_8);
    HttpResponse<InputStream> response = await(request, BodyHandlers.ofInputStream());
    try (InputStream stream = response.body()) {
      byte[] buffer = new byte[256 << 10];
      int kept = 0;
      for (int read = stream.read(buffer); read >= 0; ) {
        int filled = kept + read;
        if (contains(buffer, filled, wanted)) {
          return;
        }
        kept = Math.min(filled, wanted.length - 1);
        System.arraycopy(buffer, filled - kept, buffer, 0, kept);
        read = stream.read(buffer, kept, buffer.length - kept);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    throw new IllegalStateException("GET " + path + " ended without " + text);
  }

  private static boolean contains(byte[] buffer, int length, byte[] wanted) {
    for (int start = 0; start + wanted.length <= length; start++) {
      if (Arrays.equals(buffer, start, start + wanted.length, wanted, 0, wanted.length)) {
        return true;
      }
    }
    return false;
  }

  /// Reads a response in JSON and discards it.
  ///
  /// @return the number of bytes received
  long drain(String path) {
    return drain(path, JSON);
  }

  long drain(String path, String accept) {
    return drain(path, request(path, accept));
  }

  /// Reads a compressed response in JSON and discards it.
  ///
  /// @return the number of bytes received, before decompression
  long drainCompressed(String path) {
    return drain(path, request(path, JSON).header("Accept-Encoding", "gzip"));
  }

  private long drain(String path, HttpRequest.Builder request) {
    long[] bytes = new long[1];
    HttpResponse<Void> response =
        await(
            request.timeout(TIMEOUT).GET().build(),
            BodyHandlers.fromSubscriber(
                new BufferSubscriber(buffer -> bytes[0] += buffer.remaining())));
    if (response.statusCode() != 200) {
      throw new IllegalStateException("GET " + path + ": " + response.statusCode());
    }
    return bytes[0];
  }

  /// Sends a GET request, discards the response's body, and returns its status code.
  int status(String path) {
    return status("GET", path, "");
  }

  /// Sends a request, discards the response's body, and returns its status code.
  int status(String method, String path, String body) {
    return await(request(method, path, body), BodyHandlers.discarding()).statusCode();
  }

  /// Begins a watch.
  ///
  /// @param onHeaders runs when the response's headers have arrived
  /// @param consumer receives the buffers of the response's body; called by one thread at a time
  /// @return completes when the watch has ended
  CompletableFuture<HttpResponse<Void>> watch(
      String path, Runnable onHeaders, Consumer<ByteBuffer> consumer) {
    return http.sendAsync(
        request(path, JSON).GET().build(),
        _ -> {
          onHeaders.run();
          return HttpResponse.BodySubscribers.fromSubscriber(new BufferSubscriber(consumer));
        });
  }

  private HttpRequest request(String method, String path, String body) {
    return request(path, JSON)
        .timeout(TIMEOUT)
        .header("Content-Type", JSON)
        .method(method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body))
        .build();
  }

  private HttpRequest.Builder request(String path, String accept) {
    HttpRequest.Builder builder =
        HttpRequest.newBuilder(URI.create(server + path)).header("Accept", accept);
    token.ifPresent(value -> builder.header("Authorization", "Bearer " + value));
    return builder;
  }

  private <T> HttpResponse<T> await(HttpRequest request, HttpResponse.BodyHandler<T> handler) {
    try {
      return http.send(request, handler);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
