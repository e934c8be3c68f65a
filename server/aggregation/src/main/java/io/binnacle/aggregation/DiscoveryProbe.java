package io.binnacle.aggregation;

import io.binnacle.apimachinery.address.HostAndPort;
import io.binnacle.clients.http.CompleteResponse;
import io.binnacle.clients.http.OutboundException;
import io.binnacle.controllermanager.time.TaskScope;
import io.binnacle.kernel.exchange.Header;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.UserInfo;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/// Requests the list of an API's resources from its server, to find out whether the server answers.
/// Thread-safe.
final class DiscoveryProbe {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /// How long to wait for the first response before further requests are sent, which may go to
  /// other endpoints.
  private static final Duration FIRST_RESPONSE_TIMEOUT = Duration.ofSeconds(1);

  /// The maximum number of requests, of which one must succeed. The others may go to endpoints that
  /// have just vanished.
  private static final int ATTEMPTS = 5;

  private static final long MAX_RESPONSE_BYTES = 8 << 20;

  /// The user in these requests, whom every server must allow.
  static final UserInfo USER = UserInfo.of("system:kube-aggregator", UserInfo.MASTERS);

  private final ServerConnections connections;

  DiscoveryProbe(ServerConnections connections) {
    this.connections = connections;
  }

  /// Sends requests until one succeeds.
  ///
  /// @param starter starts the requests, each on a thread of its own
  /// @return why the last one failed; empty if one succeeded
  Optional<String> probe(RemoteApiService apiService, TaskScope.TaskStarter starter)
      throws InterruptedException {
    BlockingQueue<Optional<String>> results = new LinkedBlockingQueue<>();
    Runnable attempt =
        () -> {
          // Even an attempt that ends by an exception has a result, for which the caller waits.
          Optional<String> result = Optional.of("the availability check failed");
          try {
            result = attempt(apiService);
          } finally {
            results.add(result);
          }
        };
    starter.start(attempt);
    Optional<Optional<String>> first = poll(results, FIRST_RESPONSE_TIMEOUT);
    if (first.isPresent() && first.get().isEmpty()) {
      return Optional.empty();
    }
    for (int i = 1; i < ATTEMPTS; i++) {
      starter.start(attempt);
    }
    Optional<String> last = first.orElse(Optional.empty());
    for (int i = first.isPresent() ? 1 : 0; i < ATTEMPTS; i++) {
      last = results.take();
      if (last.isEmpty()) {
        return Optional.empty();
      }
    }
    return last;
  }

  private static Optional<Optional<String>> poll(
      BlockingQueue<Optional<String>> results, Duration time) throws InterruptedException {
    return Optional.ofNullable(results.poll(time.toMillis(), TimeUnit.MILLISECONDS));
  }

  /// @return why the request failed
  private Optional<String> attempt(RemoteApiService apiService) {
    InetSocketAddress address;
    String url;
    try {
      address = connections.address(apiService.service());
      url =
          "https://"
              + HostAndPort.join(address.getHostString(), address.getPort())
              + apiService.path();
    } catch (SpiException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
    try {
      CompleteResponse response =
          connections
              .of(apiService)
              .probe(apiService.path(), headers(USER), address, MAX_RESPONSE_BYTES, TIMEOUT);
      return response.status() / 100 == 2
          ? Optional.empty()
          : Optional.of(failing(url, "bad status from " + url + ": " + response.status()));
    } catch (OutboundException e) {
      return Optional.of(failing(url, "Get \"" + url + "\": " + e.message()));
    } catch (SpiException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  private static String failing(String url, String reason) {
    return "failing or missing response from " + url + ": " + reason;
  }

  /// Returns the headers of a request by this server itself.
  static List<Header> headers(UserInfo user) {
    List<Header> headers = new ArrayList<>(RemoteUserHeaders.of(user));
    headers.add(new Header("User-Agent", "Go-http-client/1.1"));
    return headers;
  }
}
