package io.binnacle.controllers.hollownode;

import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static io.binnacle.controllers.hollownode.HollowNodesController.STOPPING_WORKERS;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.views.core.v1.Pod;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoppingPodsTest {
  private static final GroupVersionResource PODS = Pod.TYPE.resource();

  private final AtomicInteger heldDeletions = new AtomicInteger();
  private final CompletableFuture<Boolean> released = new CompletableFuture<>();

  @Test
  void aNewPodDoesNotWaitForDeletedOnes(@TempDir Path directory) throws Exception {
    try (TestCluster cluster =
        TestCluster.start(directory, Map.of("hollow-nodes", TestCluster.parse("count: 1")))) {
      int deleted = STOPPING_WORKERS + 3;
      for (int i = 0; i < deleted; i++) {
        run(cluster, "old-" + i);
      }
      holdDeletionsOfNodes(cluster);

      cluster.withoutWaiting(
          () -> {
            try {
              for (int i = 0; i < deleted; i++) {
                cluster.delete(PODS, "old-" + i, "");
              }
              eventually("pods are being stopped", () -> heldDeletions.get() >= STOPPING_WORKERS);
              run(cluster, "new");
              assertThat(heldDeletions).hasValue(STOPPING_WORKERS);
            } finally {
              released.complete(true);
            }
          });

      eventually("all deleted pods are gone", () -> cluster.list(PODS).size() == 1);
    }
  }

  private static void run(TestCluster cluster, String name) {
    cluster.create(
        PODS,
        """
            metadata: {name: %s}
            spec: {nodeName: hollow-0, containers: [{name: main, image: nginx}]}
            """
            .formatted(name));
    eventually(name + " is ready", () -> Pods.isReady(Pod.of(cluster.get(PODS, name))));
  }

  private void holdDeletionsOfNodes(TestCluster cluster) {
    cluster.intercept(
        (user, _, request, next) -> {
          if (request.method().equals("DELETE") && user.name().contains("hollow")) {
            heldDeletions.incrementAndGet();
            released.join();
          }
          return next.get();
        });
  }
}
