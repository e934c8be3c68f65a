package io.binnacle.controllers.autoscaler;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apis.BuiltInApis;
import io.binnacle.controllermanager.client.LoopbackClient;
import io.binnacle.controllers.cluster.FakeApi;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.registry.CachedObjectReader;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.GroupVersionResource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MetricsApisTest {
  @Test
  void requestsThePathsOfTheMetricsApis() throws Exception {
    List<String> paths = new ArrayList<>();
    LoopbackClient client =
        new LoopbackClient(
            new CachedObjectReader(BuiltInApis::catalog, ServerTime.system()),
            request -> {
              paths.add(request.path());
              return new Response.Content(
                  200, "", "{\"items\":[{\"value\":\"2\"}]}".getBytes(UTF_8));
            });
    MetricsApis apis = new MetricsApis(client, "ns");

    assertThat(apis.podMetrics("rps", "a=b", "")).hasSize(1);
    assertThat(apis.objectMetric("rps", GroupVersionResource.core("services"), "s", ""))
        .isEqualTo(2000);
    assertThat(apis.objectMetric("rps", GroupVersionResource.core("namespaces"), "other", ""))
        .isEqualTo(2000);
    assertThat(apis.externalMetric("queue|length", "")).containsExactly(2000L);

    assertThat(paths)
        .containsExactly(
            "/apis/custom.metrics.k8s.io/v1beta2/namespaces/ns/pods/*/rps",
            "/apis/custom.metrics.k8s.io/v1beta2/namespaces/ns/services/s/rps",
            "/apis/custom.metrics.k8s.io/v1beta2/namespaces/ns/metrics/rps",
            "/apis/external.metrics.k8s.io/v1beta1/namespaces/ns/queue|length");
  }

  @ParameterizedTest
  @ValueSource(strings = {"v1beta1", "v1beta2"})
  void sendsTheMetricSelectorToTheServedVersion(String version) throws SpiException {
    FakeApi api = new FakeApi();
    String prefix = "GET /apis/custom.metrics.k8s.io/" + version + "/namespaces/ns/";
    api.respond(
        "GET /apis",
        "groups: [{name: custom.metrics.k8s.io, versions: [version: %s]}]".formatted(version));
    api.respond(
        prefix + "pods/*/rps labelSelector=a=b metricLabelSelector=c=d", "items: [value: '1']");
    api.respond(prefix + "services/s/rps metricLabelSelector=c=d", "items: [value: '2']");
    MetricsApis apis = new MetricsApis(api.client(), "ns");

    assertThat(apis.podMetrics("rps", "a=b", "c=d")).hasSize(1);
    assertThat(apis.objectMetric("rps", GroupVersionResource.core("services"), "s", "c=d"))
        .isEqualTo(2000);
  }

  @ParameterizedTest
  @ValueSource(strings = {"..", "a/b", "%2F", ""})
  void sendsNoRequestForAnInvalidMetricName(String metric) {
    FakeApi api = new FakeApi();

    assertThatThrownBy(() -> new MetricsApis(api.client(), "ns").podMetrics(metric, "", ""))
        .hasMessageContaining("path segment");
    assertThat(api.requests()).isEmpty();
  }
}
