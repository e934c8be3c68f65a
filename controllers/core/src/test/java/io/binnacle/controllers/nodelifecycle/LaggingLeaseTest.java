package io.binnacle.controllers.nodelifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.controllers.common.Timestamps;
import io.binnacle.kinds.pod.Taint;
import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.coordination.v1.Lease;
import io.binnacle.views.core.v1.Node;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A node whose renewals the controller sees only when it reads the Lease itself.
class LaggingLeaseTest {
  private static final GroupVersionResource NODES = Node.TYPE.resource();
  private static final GroupVersionResource LEASES = Lease.TYPE.resource();
  private static final ObjectKey LEASE = new ObjectKey("kube-node-lease", "lagging");

  @Test
  void doesNotMakeItsZoneLookFailed(@TempDir Path directory) throws Exception {
    try (TestCluster cluster =
        TestCluster.start(
            directory, KubernetesRelease.of("1.37").defaults(), "node-lifecycle-controller")) {
      for (String name : List.of("lagging", "dead")) {
        cluster.create(
            NODES,
            "{metadata: {name: %s}, status: {conditions: [{type: Ready, status: 'True'}]}}"
                .formatted(name));
      }
      cluster
          .client()
          .create(LEASES, LEASE.namespace(), TestCluster.parse("metadata: {name: lagging}"));
      cluster.intercept(
          (_, _, request, next) -> {
            if (request.method().equals("GET") && request.path().endsWith("/leases/lagging")) {
              renew(cluster);
            }
            return next.get();
          });

      // Both nodes fall silent in the same pass. If that stopped evictions, the end of the stop
      // would give the dead node a new grace period.
      cluster.withoutWaiting(() -> cluster.advance(Duration.ofSeconds(70)));

      assertThat(Taint.of(cluster.get(NODES, "lagging"))).isEmpty();
      assertThat(Taint.of(cluster.get(NODES, "dead")))
          .map(Taint::effect)
          .contains(Taint.NO_EXECUTE);
    }
  }

  private static void renew(TestCluster cluster) {
    ObjectValue renewal =
        TestCluster.parse("spec: {renewTime: '%s'}".formatted(Timestamps.micros(cluster.now())));
    TestCluster.call(() -> cluster.client().patch(LEASES, LEASE, "", Patch.merge(renewal)));
  }
}
