package io.binnacle.controllers.hollownode.ingress;

import static io.binnacle.controllers.cluster.TestCluster.eventually;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.views.networking.v1.Ingress;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HollowIngressControllerTest {
  @Test
  void anIngressGetsAnAddressUnlessItHasOne(@TempDir Path directory) throws Exception {
    try (TestCluster cluster = TestCluster.start(directory, "hollow-ingress-controller")) {
      cluster.create(
          Ingress.TYPE.resource(),
          """
              metadata: {name: web}
              spec:
                ingressClassName: nginx
                defaultBackend: {service: {name: web, port: {number: 80}}}
              """);
      eventually("it has an address", () -> hasAddress(cluster, "ip: 198.51.100.1"));

      cluster.patch(
          Ingress.TYPE.resource(),
          "web",
          "status",
          "status: {loadBalancer: {ingress: [{hostname: lb.test}]}}");

      cluster.remains(
          "another controller's address stays", () -> hasAddress(cluster, "hostname: lb.test"));
    }
  }

  private static boolean hasAddress(TestCluster cluster, String address) {
    return cluster
        .get(Ingress.TYPE.resource(), "web")
        .objects("status", "loadBalancer", "ingress")
        .equals(List.of(TestCluster.parse(address)));
  }
}
