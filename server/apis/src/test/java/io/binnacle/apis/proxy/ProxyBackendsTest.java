package io.binnacle.apis.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apis.allocation.IpFamily;
import io.binnacle.apis.engine.EngineFixture;
import io.binnacle.clients.http.Destination;
import io.binnacle.kernel.catalog.ServedResource;
import io.binnacle.kernel.engine.EngineClient;
import io.binnacle.kernel.exchange.Headers;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.operation.ObjectView;
import io.binnacle.kernel.operation.RequestTarget;
import io.binnacle.kernel.operation.ResourceHandlers;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import java.net.InetAddress;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The choice among the EndpointSlices of a Service on Kubernetes 1.37. Nothing is connected to.
class ProxyBackendsTest {
  private static final String CORE = "/api/v1/namespaces/ns";

  private final EngineFixture engine = new EngineFixture(KubernetesRelease.of("1.37").defaults());

  ProxyBackendsTest() throws Exception {}

  @BeforeEach
  void aDualStackPod() {
    engine.send(
        "POST " + CORE + "/pods",
        """
        {"metadata":{"name":"p"},"spec":{"containers":[{"name":"c","image":"i"}]}}
        """);
    engine.patch(
        CORE + "/pods/p/status",
        """
        {"status":{"podIPs":[{"ip":"192.0.2.1"},{"ip":"2001:db8::1"}]}}
        """);
  }

  @AfterEach
  void close() {
    engine.close();
  }

  private void addSlice(String service, String address, String podNamespace, boolean ready) {
    String slice =
        """
        {"metadata":{"generateName":"s-","labels":{"kubernetes.io/service-name":"%s"}},
         "addressType":"%s","ports":[{"name":"other","port":81},{"name":"web","port":8080}],
         "endpoints":[{"addresses":["%s"],"conditions":{"ready":%b},
                       "targetRef":{"namespace":"%s","name":"p"}}]}
        """
            .formatted(
                service, address.contains(":") ? "IPv6" : "IPv4", address, ready, podNamespace);
    assertThat(
            engine
                .send("POST /apis/discovery.k8s.io/v1/namespaces/ns/endpointslices", slice)
                .code())
        .isEqualTo(201);
  }

  private Destination backend(IpFamily primary) {
    ServedResource services =
        engine.catalog.get().findServed(GroupVersionResource.core("services")).orElseThrow();
    ConnectSteps steps =
        new ConnectSteps(engine.catalog, engine.store, new EngineClient.OpenAdmission());
    RawRequest request =
        new RawRequest(
            "GET",
            CORE + "/services/s:web/proxy",
            Query.none(),
            Headers.none(),
            () -> new byte[0],
            InetAddress.getLoopbackAddress(),
            List.of());
    return new ProxyBackends(
            steps,
            new KubeletLocator(steps, List.of(), (_, _) -> false),
            (_, _) -> false,
            engine.hollowPods(),
            primary,
            new Random(1))
        .service(
            new RequestTarget(
                EngineClient.resolve(request),
                services,
                ResourceHandlers.generic(services),
                new ObjectKey("ns", "s:web"),
                new ObjectView.WholeObject(services)));
  }

  @Test
  void thePrimaryFamilyIsPreferred() {
    addSlice("s", "2001:db8::1", "ns", /* ready= */ true);
    assertThat(backend(IpFamily.IPV4).host()).isEqualTo("2001:db8::1");

    addSlice("s", "192.0.2.1", "ns", /* ready= */ true);
    assertThat(backend(IpFamily.IPV4).host()).isEqualTo("192.0.2.1");
    assertThat(backend(IpFamily.IPV6).host()).isEqualTo("2001:db8::1");
    assertThat(backend(IpFamily.IPV6).port()).isEqualTo(8080);
  }

  @ParameterizedTest
  @CsvSource({
    "other, 192.0.2.1, ns, true",
    "s, 192.0.2.2, ns, true",
    "s, 192.0.2.1, other, true",
    "s, 192.0.2.1, ns, false"
  })
  void onlyReadyPodsOfTheServiceInItsNamespaceAreChosen(
      String service, String address, String podNamespace, boolean ready) {
    addSlice(service, address, podNamespace, ready);

    assertThatThrownBy(() -> backend(IpFamily.IPV4))
        .hasMessage("no endpoints available for service \"s\"");
  }
}
