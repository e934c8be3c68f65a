package io.binnacle.controllers.hollownode.ingress;

import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static io.binnacle.controllers.cluster.TestCluster.remains;
import static io.binnacle.controllers.hollownode.ingress.HollowIngressController.INGRESSES;

import io.binnacle.controllers.cluster.TestCluster;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HollowIngressControllerTest {
  @Test
  void anIngressGetsAnAddressUnlessItHasOne(@TempDir Path directory) throws Exception {
    try (TestCluster cluster = TestCluster.start(directory, "hollow-ingress-controller")) {
      var _ =
          cluster.create(
              INGRESSES,
              """
              metadata: {name: web}
              spec:
                ingressClassName: nginx
                defaultBackend: {service: {name: web, port: {number: 80}}}
              """);
      eventually("it has an address", () -> hasAddress(cluster, "ip: 198.51.100.1"));

      var _ =
          cluster.patch(
              INGRESSES,
              "web",
              "status",
              "status: {loadBalancer: {ingress: [{hostname: lb.test}]}}");

      remains("another controller's address stays", () -> hasAddress(cluster, "hostname: lb.test"));
    }
  }

  private static boolean hasAddress(TestCluster cluster, String address) {
    return cluster
        .get(INGRESSES, "web")
        .objects("status", "loadBalancer", "ingress")
        .equals(List.of(TestCluster.parse(address)));
  }
}
