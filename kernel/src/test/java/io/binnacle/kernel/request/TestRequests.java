package io.binnacle.kernel.request;

import io.binnacle.kernel.exchange.ClientConnection;
import io.binnacle.kernel.exchange.Headers;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.RequestBody;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;

/// Creates GET requests for tests of the pipeline.
public final class TestRequests {
  private TestRequests() {}

  public static RawRequest request(String target, Map<String, List<String>> headers) {
    int mark = target.indexOf('?');
    return new RawRequest(
        "GET",
        mark < 0 ? target : target.substring(0, mark),
        mark < 0 ? Query.none() : Query.parse(target.substring(mark + 1)),
        new Headers(headers),
        RequestBody.none(),
        InetAddress.getLoopbackAddress(),
        List.of());
  }

  public static RawRequest request(String target) {
    return request(target, Map.of("Authorization", List.of("Bearer good")));
  }

  /// Returns a request whose client never has the whole response.
  public static RawRequest unendingRequest(String target) {
    RawRequest request = request(target);
    return new RawRequest(
        request.method(),
        request.path(),
        request.query(),
        request.headers(),
        request.body(),
        request.remoteAddress(),
        List.of(),
        new ClientConnection() {
          @Override
          public String host() {
            return "";
          }

          @Override
          public void onDisconnect(Runnable action) {}

          @Override
          public void onResponseEnd(Runnable action) {}
        });
  }
}
