package io.binnacle.benchmarks.sweep;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/// Sends requests with one set of headers. In a body, `'` stands for `"`. Immutable and
/// thread-safe.
record Client(HttpClient http, String server, Map<String, String> headers) {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  Client with(String header, String value) {
    Map<String, String> changed = new HashMap<>(headers);
    changed.put(header, value);
    return new Client(http, server, Map.copyOf(changed));
  }

  /// The caller closes its [#http].
  Client withNewConnection() {
    return new Client(
        HttpClient.newBuilder().sslContext(http.sslContext()).version(http.version()).build(),
        server,
        headers);
  }

  Client accepting(String mediaType) {
    return with("Accept", mediaType);
  }

  Client withToken(String token) {
    return with("Authorization", "Bearer " + token);
  }

  /// The response stays compressed.
  Client gzipped() {
    return with("Accept-Encoding", "gzip");
  }

  String get(String path) {
    return send("GET", path, "");
  }

  String post(String path, String body) {
    return send("POST", path, body);
  }

  String patch(String path, String type, String body) {
    return with("Content-Type", "application/" + type).send("PATCH", path, body);
  }

  String merge(String path, String body) {
    return patch(path, "merge-patch+json", body);
  }

  /// @throws IllegalStateException for an error response
  String send(String method, String path, String body) {
    HttpResponse<String> response = exchange(method, path, body, BodyHandlers.ofString());
    if (response.statusCode() >= 300) {
      throw new IllegalStateException(
          method + " " + path + ": " + response.statusCode() + " " + response.body());
    }
    return response.body();
  }

  int status(String method, String path, String body) {
    return exchange(method, path, body, BodyHandlers.discarding()).statusCode();
  }

  /// Gets a response and discards it.
  void drain(String path) {
    requireOk(path, status("GET", path, ""));
  }

  Stream<String> watch(String path) {
    HttpResponse<Stream<String>> response = exchange("GET", path, "", BodyHandlers.ofLines());
    requireOk(path, response.statusCode());
    return response.body();
  }

  private static void requireOk(String path, int status) {
    if (status != 200) {
      throw new IllegalStateException("GET " + path + ": " + status);
    }
  }

  private <T> HttpResponse<T> exchange(
      String method, String path, String body, HttpResponse.BodyHandler<T> handler) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(server + path))
            .timeout(TIMEOUT)
            .method(
                method,
                body.isEmpty()
                    ? BodyPublishers.noBody()
                    : BodyPublishers.ofString(body.replace('\'', '"')));
    headers.forEach(request::header);
    try {
      return http.send(request.build(), handler);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
