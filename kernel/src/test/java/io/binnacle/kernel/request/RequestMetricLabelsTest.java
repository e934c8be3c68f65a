package io.binnacle.kernel.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.kernel.catalog.MadeUpResource;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.exchange.Headers;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.metrics.RequestLabels;
import java.net.InetAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestMetricLabelsTest {
  private final ResourceCatalog catalog = MadeUpResource.CATALOG;
  private final RequestMetricLabels labels = new RequestMetricLabels(() -> catalog);

  private RequestLabels labels(String method, String path, int status) {
    RawRequest raw =
        new RawRequest(
            method,
            path,
            Query.none(),
            Headers.none(),
            () -> new byte[0],
            InetAddress.getLoopbackAddress(),
            List.of());
    return labels.of(
        new RequestStage.ResolvedRequest(raw, RequestInfoFactory.resolve(raw)), status);
  }

  @Test
  void servedResourcesAreNamed() {
    assertThat(labels("GET", "/apis/toys/v1/namespaces/a/robots/b/scale", 403))
        .isEqualTo(
            new RequestLabels(
                "GET", "toys", "v1", "robots", "scale", "resource", "apiserver", 403, ""));
  }

  /// The verbs as kube-apiserver 1.36 shows them.
  @ParameterizedTest
  @CsvSource({
    "GET, /api/v1/gizmos, LIST, cluster, ''",
    "GET, /api/v1/namespaces/a/gizmos, LIST, namespace, ''",
    "HEAD, /api/v1/namespaces/a/gizmos/b, GET, resource, ''",
    "POST, /api/v1/namespaces/a/gizmos, POST, resource, ''",
    "PUT, /api/v1/namespaces/a/gizmos/b/status, PUT, resource, status",
    "DELETE, /api/v1/namespaces/a/gizmos, DELETE, namespace, ''",
    "GET, /api/v1/namespaces/a/gizmos/b/log, CONNECT, resource, log",
    "POST, /api/v1/namespaces/a/gizmos/b/exec, CONNECT, resource, exec",
    "GET, /readyz, GET, '', /readyz",
    "GET, /apis, GET, '', apis",
    "GET, /readyz/etcd, GET, '', ''",
    "BREW, /version, other, '', /version",
  })
  void verbsAndScopesAreUpstreams(
      String method, String path, String verb, String scope, String subresource) {
    RequestLabels labels = labels(method, path, 200);
    assertThat(List.of(labels.verb(), labels.scope(), labels.subresource()))
        .containsExactly(verb, scope, subresource);
  }

  @Test
  void clientsCannotCreateLabelValues() {
    Set<RequestLabels> all = new HashSet<>();
    for (int i = 0; i < 10; i++) {
      for (int status : new int[] {200, 401, 403, 404}) {
        all.add(labels("GET", "/apis/g" + i + "/v1/things", status));
        all.add(labels("GET", "/apis/g" + i + "/v1/things/x", status));
        all.add(labels("GET", "/api/v1/namespaces/a/gizmos/x/part" + i, status));
        all.add(labels("VERB" + i, "/healthz", status));
      }
    }
    assertThat(all).hasSize(16);
  }
}
