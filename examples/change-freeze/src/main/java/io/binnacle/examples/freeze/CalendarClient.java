package io.binnacle.examples.freeze;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Asks the change calendar, over connections that stay open. Thread-safe; blocks.
final class CalendarClient implements AutoCloseable {
  private static final int NOT_FROZEN = 204;
  private static final int FROZEN = 423;
  private static final int LONGEST_ANSWER = 4096;

  private final String url;
  private final HttpClient http = HttpClient.newHttpClient();

  CalendarClient(String url) {
    this.url = url;
  }

  /// Returns why the user may not change the namespace now; empty if nothing is frozen.
  ///
  /// @throws SpiException without a usable answer in time
  Optional<String> findFreeze(String namespace, String user, Duration timeout) throws SpiException {
    String query =
        "?namespace=%s&user=%s"
            .formatted(URLEncoder.encode(namespace, UTF_8), URLEncoder.encode(user, UTF_8));
    HttpResponse<String> response = get(URI.create(url + query), timeout);
    return switch (response.statusCode()) {
      case NOT_FROZEN -> Optional.empty();
      case FROZEN -> Optional.of(response.body().strip());
      // Also 200: the login page of a proxy must not count as consent.
      default -> throw failure("answered with status " + response.statusCode());
    };
  }

  private HttpResponse<String> get(URI uri, Duration timeout) throws SpiException {
    // The timeout of an HttpRequest ends with the headers; this one covers the body too.
    Future<HttpResponse<String>> response =
        http.sendAsync(
            HttpRequest.newBuilder(uri).build(),
            BodyHandlers.limiting(BodyHandlers.ofString(), LONGEST_ANSWER));
    try {
      return response.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      throw failure("did not answer within " + timeout.toMillis() + " ms");
    } catch (ExecutionException e) {
      throw failure("cannot be asked: " + e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw failure("had not answered when the request was canceled");
    } finally {
      // Frees the connection of a call that still runs.
      response.cancel(true);
    }
  }

  private SpiException failure(String what) {
    return new SpiException(ErrorKind.UNAVAILABLE, "CALENDAR", "the calendar " + url + " " + what);
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
