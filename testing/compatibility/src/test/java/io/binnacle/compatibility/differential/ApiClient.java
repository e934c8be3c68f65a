package io.binnacle.compatibility.differential;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonPrimitive;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;

/// Sends requests as one user, whose name is also the token. Thread-safe.
record ApiClient(HttpClient http, String address, String user) {
  /// The status code of a request that the server aborted.
  static final int NO_RESPONSE = 0;

  private static final Duration RESPONDS_WITHIN = Duration.ofMinutes(2);

  record Response(int code, List<String> warnings, JsonElement body) {
    boolean isSuccess() {
      return code / 100 == 2;
    }
  }

  /// Sends a step that has no placeholders.
  ///
  /// @param headers alternating names and values
  Response send(Step step, String... headers) {
    HttpResponse<String> response;
    try {
      response = exchange(step, BodyHandlers.ofString(), headers);
    } catch (UncheckedIOException e) {
      return new Response(NO_RESPONSE, List.of(), new JsonPrimitive(String.valueOf(e.getCause())));
    }
    boolean isJson =
        response.headers().firstValue("Content-Type").orElse("").startsWith("application/json");
    return new Response(
        response.statusCode(),
        response.headers().allValues("Warning"),
        isJson ? Json.parse(response.body()) : new JsonPrimitive(response.body()));
  }

  /// Sends a request that must succeed.
  JsonElement require(Step step) {
    Response response = send(step);
    assertThat(response.isSuccess()).as("%s: %s", step, response).isTrue();
    return response.body();
  }

  JsonElement get(String path) {
    return require(Step.of("GET", path));
  }

  HttpResponse<InputStream> stream(String path) {
    return exchange(Step.of("GET", path), BodyHandlers.ofInputStream());
  }

  private <T> HttpResponse<T> exchange(Step step, BodyHandler<T> handler, String... headers) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(address + step.path()))
            .version(step.client().http)
            .timeout(RESPONDS_WITHIN)
            .header("Authorization", "Bearer " + user)
            .header("User-Agent", "client")
            .header("Content-Type", step.contentType())
            .method(
                step.method(),
                step.body().isJsonNull()
                    ? BodyPublishers.noBody()
                    : BodyPublishers.ofString(step.client().write(step.body())));
    for (int i = 0; i < headers.length; i += 2) {
      request.header(headers[i], headers[i + 1]);
    }
    try {
      return http.send(request.build(), handler);
    } catch (IOException e) {
      throw new UncheckedIOException(step.toString(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
