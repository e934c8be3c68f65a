package io.binnacle.controllers.autoscaler;

import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.controllers.cluster.ResyncMayWrite;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.views.autoscaling.v2.HorizontalPodAutoscaler;
import io.binnacle.views.meta.v1.Condition;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The autoscalers of Kubernetes 1.37. A custom resource stands for the API of external metrics.
@ResyncMayWrite("the controller polls, and reports a rescale's result in the next period")
class ScaleToZeroTest {
  private static final KubernetesRelease RELEASE = KubernetesRelease.of("1.37");
  private static final GroupVersionResource AUTOSCALERS = HorizontalPodAutoscaler.TYPE.resource();
  private static final GroupVersionResource DEPLOYMENTS =
      new GroupVersionResource("apps", "v1", "deployments");

  @TempDir static Path directory;
  private static TestCluster cluster;

  @BeforeAll
  static void start() throws Exception {
    cluster =
        TestCluster.start(directory, RELEASE.defaults(), "horizontal-pod-autoscaler-controller");
    HpaControllerTest.serve(cluster, HpaControllerTest.QUEUES, "ExternalMetricValue");
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  private static void setQueueLength(int length) {
    cluster.patch(HpaControllerTest.QUEUES, "a", "", "value: '" + length + "'");
  }

  private static HorizontalPodAutoscaler autoscaler() {
    return HorizontalPodAutoscaler.of(cluster.get(AUTOSCALERS, "worker"));
  }

  private static void awaitState(long replicas, String condition, String reason) {
    eventually(
        "there are %d replicas, with the reason %s".formatted(replicas, reason),
        () -> {
          cluster.advance(Duration.ofSeconds(15));
          return cluster.get(DEPLOYMENTS, "worker").integer("spec", "replicas").orElse(0L)
                  == replicas
              && Conditions.find(autoscaler(), condition)
                  .map(Condition::reason)
                  .equals(Optional.of(reason));
        });
  }

  @Test
  void wakesOnlyAWorkloadThatItHasScaledToZero() {
    HpaControllerTest.createDeployment(cluster, "worker", 1);
    cluster.create(
        HpaControllerTest.QUEUES,
        "{apiVersion: external.metrics.k8s.io/v1beta1, kind: ExternalMetricValue,"
            + " metadata: {name: a}, value: '0'}");
    cluster.create(
        AUTOSCALERS,
        """
            metadata: {name: worker}
            spec:
              scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: worker}
              minReplicas: 0
              maxReplicas: 10
              behavior: {scaleDown: {stabilizationWindowSeconds: 0}}
              metrics:
              - type: External
                external: {metric: {name: queues}, target: {type: AverageValue, averageValue: 10}}
            """);
    awaitState(0, "ScaledToZero", "ScaledToZero");

    setQueueLength(25);
    awaitState(3, "ScaledToZero", "NotScaledToZero");

    setQueueLength(0);
    awaitState(0, "ScaledToZero", "ScaledToZero");
    cluster.patch(AUTOSCALERS, "worker", "", "spec: {minReplicas: 2}");
    awaitState(2, "ScaledToZero", "NotScaledToZero");
    assertThat(autoscaler().status().observedGeneration()).contains(2L);

    setQueueLength(25);
    cluster.patch(DEPLOYMENTS, "worker", "", "spec: {replicas: 0}");
    awaitState(0, "ScalingActive", "ScalingDisabled");
  }

  @Test
  void aTotalCountsWholeReplicasFromZero() {
    assertThat(new ReplicaCalculation(0, 0.1, 0.1).byValue(1000, 1000, 0)).isEqualTo(1);
    assertThat(new ReplicaCalculation(0, 0.1, 0.1).byValue(2500, 1000, 0)).isEqualTo(3);
  }

  @Test
  void disabledGatesRemoveTheirPartsOfTheStatus() {
    HorizontalPodAutoscaler autoscaler =
        HorizontalPodAutoscaler.of(
            TestCluster.parse(
                """
                metadata: {generation: 2}
                status: {observedGeneration: 1, conditions: [{type: ScaledToZero, status: "True"}]}
                """));
    KubernetesFeatures features =
        RELEASE.features(Map.of("HPAScaleToZero", false, "HPAGeneration", false));
    StatusDraft status = new StatusDraft(autoscaler, features, Instant.EPOCH);

    assertThat(status.mayScaleFromZero()).isFalse();
    status.finishPaused();

    assertThat(Conditions.find(status.result(), "ScaledToZero")).isEmpty();
    assertThat(status.result().status().observedGeneration()).isEmpty();
  }

  @Test
  void wakesAnyWorkloadAndRecordsNoConditionUntil135() {
    HorizontalPodAutoscaler autoscaler =
        HorizontalPodAutoscaler.of(TestCluster.parse("spec: {minReplicas: 0}"));
    KubernetesFeatures features =
        KubernetesRelease.of("1.35").features(Map.of("HPAScaleToZero", true));
    StatusDraft status = new StatusDraft(autoscaler, features, Instant.EPOCH);

    assertThat(status.mayScaleFromZero()).isTrue();
    status.recordRescale(0);

    assertThat(Conditions.find(status.result(), "ScaledToZero")).isEmpty();
  }

  @Test
  void evaluatesANewOrChangedAutoscalerAtOnce() {
    HpaControllerTest.createDeployment(cluster, "prompt", 20);
    cluster.create(
        AUTOSCALERS,
        """
            metadata: {name: prompt}
            spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: prompt}, maxReplicas: 10}
            """);
    assertThat(cluster.get(DEPLOYMENTS, "prompt").integer("spec", "replicas")).contains(10L);

    cluster.patch(AUTOSCALERS, "prompt", "", "spec: {maxReplicas: 5}");
    assertThat(cluster.get(DEPLOYMENTS, "prompt").integer("spec", "replicas")).contains(5L);
  }
}
