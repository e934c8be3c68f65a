package io.binnacle.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.embedded.FaultHandle;
import io.binnacle.testing.Tier;
import io.kubernetes.client.informer.SharedIndexInformer;
import io.kubernetes.client.informer.SharedInformerFactory;
import io.kubernetes.client.openapi.ApiClient;
import io.kubernetes.client.openapi.apis.CoreV1Api;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1ConfigMapList;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The Kubernetes project's informer, whose watches are plain HTTP.
@Tag(Tier.FULL)
class OfficialInformerIT {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  @Test
  void listsAgainAfterA410AndLetsTheControlPlaneBecomeQuiet() {
    try (ControlPlane controlPlane = ControlPlane.start();
        FaultHandle fault =
            controlPlane.when("watch", "configmaps").times(1).expireAfterEvents(1)) {
      ApiClient client = (ApiClient) ClientLibrary.OFFICIAL.connect(controlPlane);
      CoreV1Api core = new CoreV1Api(client);
      SharedInformerFactory factory = new SharedInformerFactory(client);
      SharedIndexInformer<V1ConfigMap> informer =
          factory.sharedIndexInformerFor(
              call ->
                  core.listNamespacedConfigMap("default")
                      .resourceVersion(call.resourceVersion)
                      .timeoutSeconds(call.timeoutSeconds)
                      .watch(call.watch)
                      .buildCall(null),
              V1ConfigMap.class,
              V1ConfigMapList.class);
      factory.startAllRegisteredInformers();
      try {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (fault.matched() == 0 && System.nanoTime() - end < 0) {
          LockSupport.parkNanos(10_000_000);
        }
        for (int i = 0; i < 3; i++) {
          controlPlane.apply(
              "{apiVersion: v1, kind: ConfigMap, metadata: {name: c%d, namespace: default}}"
                  .formatted(i));
        }
        while (informer.getIndexer().getByKey("default/c2") == null
            && System.nanoTime() - end < 0) {
          LockSupport.parkNanos(10_000_000);
        }
        assertThat(informer.getIndexer().listKeys())
            .as(controlPlane.timeline())
            .contains("default/c0", "default/c1", "default/c2");
        controlPlane.awaitQuiescence();
        assertThat(fault.matched()).isEqualTo(1);
      } finally {
        factory.stopAllRegisteredInformers();
      }
    }
  }
}
