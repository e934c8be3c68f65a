package io.binnacle.kernel.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.kernel.catalog.MadeUpResource;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.exchange.Headers;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.exchange.WatchBody;
import io.binnacle.kernel.metrics.Metrics;
import io.binnacle.kernel.trace.RequestTrace;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RequestMeterTest {
  private static final String GIZMOS = "/api/v1/namespaces/a/gizmos";

  private final Metrics metrics = new Metrics();
  private final ResourceCatalog catalog = MadeUpResource.CATALOG;
  private final RequestMeter meter = new RequestMeter(() -> catalog, metrics.requests());

  @AfterEach
  void close() {
    metrics.close();
  }

  private Response measure(String method, String path, Response response) {
    return measure(method, path, response, new RequestTrace());
  }

  private Response measure(String method, String path, Response response, RequestTrace trace) {
    boolean watches = response instanceof Response.Watch;
    RawRequest raw =
        new RawRequest(
            method,
            path,
            watches ? new Query(Map.of("watch", List.of("true"))) : Query.none(),
            Headers.none(),
            () -> new byte[0],
            InetAddress.getLoopbackAddress(),
            List.of());
    return meter.measure(
        new RequestStage.ResolvedRequest(raw, RequestInfoFactory.resolve(raw)),
        response,
        trace,
        () -> {});
  }

  private static Response.Content content(int status, String type, int bytes) {
    return new Response.Content(status, type, new byte[bytes]);
  }

  private List<String> lines(String name) {
    return new String(metrics.scrape(), StandardCharsets.UTF_8)
        .lines()
        .filter(line -> line.startsWith(name))
        .toList();
  }

  @Test
  void aDeprecatedApiIsMarkedOnceItWasUsed() {
    String name = "apiserver_requested_deprecated_apis";
    measure("GET", GIZMOS, content(200, "application/json", 2));
    measure("GET", "/api/v1/relics", content(401, "application/json", 2));
    measure("GET", "/api/v1/antiques", content(200, "application/json", 2));
    measure("GET", "/api/v1/antiques", content(200, "application/json", 2));
    assertThat(lines(name))
        .containsExactly(
            name
                + "{group=\"\",removed_release=\"\",resource=\"antiques\",subresource=\"\","
                + "version=\"v1\"} 1");
  }

  @Test
  void aWatchIsActiveUntilItsEndAndCountedThen() {
    byte[] frame = new byte[1500];
    WatchBody events =
        new WatchBody() {
          @Override
          public void onMore(Runnable listener) {}

          @Override
          public Batch take() {
            return new Batch(List.of(frame, frame), Next.LATER);
          }

          @Override
          public void close() {}
        };
    Response answer =
        measure("GET", GIZMOS, new Response.Watch(200, "application/json", List.of(), events));
    try (WatchBody body = ((Response.Watch) answer).body()) {
      body.take();
      assertThat(lines("apiserver_longrunning_requests{"))
          .singleElement()
          .asString()
          .contains("resource=\"gizmos\"", "verb=\"WATCH\"")
          .endsWith(" 1");
      assertThat(lines("apiserver_request_total{")).isEmpty();
    }
    assertThat(lines("apiserver_longrunning_requests{")).singleElement().asString().endsWith(" 0");
    assertThat(lines("apiserver_request_total{")).singleElement().asString().endsWith(" 1");
    assertThat(lines("apiserver_watch_events_total{"))
        .containsExactly(
            "apiserver_watch_events_total{group=\"\",resource=\"gizmos\",version=\"v1\"} 2");
    assertThat(lines("apiserver_watch_events_sizes_bucket{"))
        .filteredOn(line -> line.contains("le=\"2048.0\""))
        .singleElement()
        .asString()
        .endsWith(" 2");
  }

  @Test
  void onlyReadsRecordTheirResponseSize() {
    measure("GET", GIZMOS, content(200, "application/json", 5000));
    measure("POST", GIZMOS, content(201, "application/json", 5000));
    assertThat(lines("apiserver_response_sizes_sum{"))
        .singleElement()
        .asString()
        .contains("verb=\"LIST\"")
        .endsWith(" 5000");
  }

  @Test
  void timeInWebhooksAndQueuesDoesNotCountAsServerTime() {
    RequestTrace trace = new RequestTrace();
    // Negative times show in the sum however long the test takes.
    trace.addMutatingWebhook(Duration.ofSeconds(-30));
    trace.addMutatingWebhook(Duration.ofSeconds(-30));
    trace.addQueued(Duration.ofSeconds(-40));
    measure("POST", GIZMOS, content(201, "application/json", 10), trace);
    assertThat(lines("apiserver_request_sli_duration_seconds_sum{"))
        .singleElement()
        .asString()
        .contains("} 100.");
    assertThat(lines("apiserver_request_duration_seconds_sum{"))
        .singleElement()
        .asString()
        .doesNotContain("} 100.");
  }

  @Test
  void selfProtectiveRejectionsAreCountedSeparately() {
    measure("POST", GIZMOS, content(429, "text/plain; charset=utf-8", 10));
    measure("POST", GIZMOS + "/b/eviction", content(429, "application/json", 10));
    measure("GET", GIZMOS, content(504, "application/json", 10));
    assertThat(lines("apiserver_request_terminations_total{"))
        .hasSize(2)
        .noneMatch(line -> line.contains("eviction"));
  }
}
