package io.binnacle.controllers.autoscaler;

import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.controllers.cluster.ResyncMayWrite;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.AnyObject;
import io.binnacle.views.autoscaling.v2.HorizontalPodAutoscaler;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.meta.v1.Condition;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Custom resources stand for the APIs of metrics.
@ResyncMayWrite("the controller polls, and reports a rescale's result in the next period")
class HpaControllerTest {
  private static final GroupVersionResource PODS = Pod.TYPE.resource();
  private static final GroupVersionResource AUTOSCALERS =
      new GroupVersionResource("autoscaling", "v2", "horizontalpodautoscalers");
  private static final GroupVersionResource DEPLOYMENTS =
      new GroupVersionResource("apps", "v1", "deployments");
  private static final GroupVersionResource DEFINITIONS =
      new GroupVersionResource("apiextensions.k8s.io", "v1", "customresourcedefinitions");
  private static final GroupVersionResource POD_METRICS =
      new GroupVersionResource("metrics.k8s.io", "v1beta1", "pods");
  static final GroupVersionResource QUEUES =
      new GroupVersionResource("external.metrics.k8s.io", "v1beta1", "queues");

  private static final Duration SYNC_PERIOD = Duration.ofSeconds(10);

  @TempDir static Path directory;
  private static TestCluster cluster;

  @BeforeAll
  static void start() throws Exception {
    cluster =
        TestCluster.start(
            directory,
            Map.of(
                "horizontal-pod-autoscaler-controller",
                TestCluster.parse(
                    """
                    horizontal-pod-autoscaler-sync-period: 10s
                    horizontal-pod-autoscaler-downscale-stabilization: 20s
                    """)));
    serve(cluster, POD_METRICS, "PodMetrics");
    serve(cluster, QUEUES, "ExternalMetricValue");
  }

  static void serve(TestCluster cluster, GroupVersionResource resource, String kind) {
    String name = resource.qualifiedResource();
    cluster.create(
        DEFINITIONS,
        """
            metadata:
              name: %s
              annotations: {api-approved.kubernetes.io: unapproved}
            spec:
              group: %s
              names: {plural: %s, singular: %s, kind: %s, listKind: %sList}
              scope: Namespaced
              versions:
              - name: v1beta1
                served: true
                storage: true
                schema:
                  openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}
            """
            .formatted(
                name, resource.group(), resource.resource(), resource.resource(), kind, kind));
    eventually(
        name + " is served",
        () -> Conditions.isTrue(AnyObject.of(cluster.get(DEFINITIONS, name)), "Established"));
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  static void createDeployment(TestCluster cluster, String name, int replicas) {
    cluster.create(
        DEPLOYMENTS,
        """
            metadata: {name: %s}
            spec:
              replicas: %d
              selector: {matchLabels: {app: %s}}
              template:
                metadata: {labels: {app: %s}}
                spec: {containers: [{name: main, image: none}]}
            """
            .formatted(name, replicas, name, name));
  }

  private static void createAutoscaler(String name, String metrics) {
    cluster.create(
        AUTOSCALERS,
        """
            metadata: {name: %s}
            spec:
              scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: %s}
              maxReplicas: 10
              metrics: [%s]
            """
            .formatted(name, name, metrics));
  }

  private static Optional<Long> replicas(String name) {
    return cluster.get(DEPLOYMENTS, name).integer("spec", "replicas");
  }

  private static boolean hasReason(String name, String condition, String reason) {
    return Conditions.find(AnyObject.of(cluster.get(AUTOSCALERS, name)), condition)
        .map(Condition::reason)
        .equals(Optional.of(reason));
  }

  /// Lets the controller make its rounds until something is so.
  private static void afterRounds(String what, TestCluster.Call<Boolean> condition) {
    eventually(
        what,
        () -> {
          cluster.advance(SYNC_PERIOD);
          return condition.run();
        });
  }

  @Test
  void followsTheUsageOfPods() {
    createDeployment(cluster, "web", 1);
    cluster.create(
        PODS,
        """
            metadata: {name: web-1, labels: {app: web}}
            spec:
              containers: [{name: main, image: none, resources: {requests: {cpu: 100m}}}]
            """);
    cluster.runPod("web-1");
    cluster.patch(PODS, "web-1", "status", "status: {startTime: \"2020-01-01T00:00:00Z\"}");
    createAutoscaler(
        "web",
        "{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization:"
            + " 50}}}");
    afterRounds(
        "there are no metrics", () -> hasReason("web", "ScalingActive", "FailedGetResourceMetric"));
    cluster.create(
        POD_METRICS,
        """
            apiVersion: metrics.k8s.io/v1beta1
            kind: PodMetrics
            metadata: {name: web-1, labels: {app: web}}
            timestamp: "2030-01-01T00:00:00Z"
            window: 15s
            containers: [{name: main, usage: {cpu: 150m, memory: 1Mi}}]
            """);
    afterRounds("there are three replicas", () -> replicas("web").equals(Optional.of(3L)));
    afterRounds("the status knows them", () -> hasReason("web", "AbleToScale", "ReadyForNewScale"));
    ObjectValue autoscaler = cluster.get(AUTOSCALERS, "web");
    assertThat(autoscaler.items("status", "currentMetrics"))
        .containsExactly(
            TestCluster.parse(
                """
                type: Resource
                resource: {name: cpu, current: {averageUtilization: 150, averageValue: 150m}}
                """));
    assertThat(autoscaler.integer("status", "desiredReplicas")).contains(3L);
    assertThat(autoscaler.text("status", "lastScaleTime")).isPresent();
    cluster.advance(SYNC_PERIOD.multipliedBy(6));
    assertThat(cluster.get(AUTOSCALERS, "web")).as("the status is quiet").isEqualTo(autoscaler);

    cluster.patch(POD_METRICS, "web-1", "", "containers: [{name: main, usage: {cpu: 10m}}]");
    afterRounds("there is one replica", () -> replicas("web").equals(Optional.of(1L)));
  }

  @Test
  void followsExternalMetrics() {
    createDeployment(cluster, "worker", 2);
    createAutoscaler(
        "worker",
        "{type: External, external: {metric: {name: queues}, target: {type: AverageValue,"
            + " averageValue: 10}}}");
    cluster.create(
        QUEUES,
        """
            apiVersion: external.metrics.k8s.io/v1beta1
            kind: ExternalMetricValue
            metadata: {name: a}
            value: "35"
            """);
    afterRounds("there are four replicas", () -> replicas("worker").equals(Optional.of(4L)));
  }

  @Test
  void evaluatesANewOrChangedAutoscalerAtOnce() {
    createDeployment(cluster, "slow", 20);
    createAutoscaler("slow", "");
    assertThat(replicas("slow")).contains(10L);

    cluster.patch(AUTOSCALERS, "slow", "", "spec: {maxReplicas: 5}");
    assertThat(replicas("slow")).contains(5L);
  }

  @Test
  void keepsWithinItsBounds() {
    createDeployment(cluster, "big", 20);
    createAutoscaler("big", "");
    afterRounds("there are ten replicas", () -> replicas("big").equals(Optional.of(10L)));
    createAutoscaler("gone", "");
    afterRounds("there is no workload", () -> hasReason("gone", "AbleToScale", "FailedGetScale"));
    createDeployment(cluster, "idle", 0);
    createAutoscaler("idle", "");
    afterRounds(
        "a workload that is switched off stays so",
        () -> hasReason("idle", "ScalingActive", "ScalingDisabled"));
    assertThat(replicas("idle")).contains(0L);
    HorizontalPodAutoscaler idle = HorizontalPodAutoscaler.of(cluster.get(AUTOSCALERS, "idle"));
    StatusDraft nextRound =
        new StatusDraft(idle, KubernetesRelease.DEFAULT.defaults(), Instant.EPOCH);
    nextRound.finish(0, Optional.of(0), List.of());
    assertThat(nextRound.result()).as("the next round writes nothing").isEqualTo(idle);
  }

  @ParameterizedTest
  @CsvSource({
    "deployment, 'deployments.apps \"absent\" not found'",
    "DaemonSet, the server could not find the requested resource"
  })
  void reportsWhyTheScaleCannotBeRead(String kind, String message) {
    String name = kind.toLowerCase(Locale.ROOT);
    createAutoscaler(name, "");
    String target = "spec: {scaleTargetRef: {kind: %s, name: absent}}".formatted(kind);
    cluster.patch(AUTOSCALERS, name, "", target);
    cluster.advance(SYNC_PERIOD);

    assertThat(messageOf(name, "AbleToScale")).endsWith(message);
  }

  @Test
  void reportsThatNoCustomMetricsApiIsRegistered() {
    createDeployment(cluster, "custom", 1);
    createAutoscaler(
        "custom",
        """
        {type: Object, object: {describedObject: {apiVersion: v1, kind: Service, name: a}, \
        metric: {name: rps, selector: {matchLabels: {a: b}}}, target: {type: Value, value: 1}}}\
        """);
    cluster.advance(SYNC_PERIOD);

    assertThat(messageOf("custom", "ScalingActive"))
        .endsWith("no custom metrics API (custom.metrics.k8s.io) registered");
  }

  private static String messageOf(String name, String condition) {
    return Conditions.find(AnyObject.of(cluster.get(AUTOSCALERS, name)), condition)
        .map(Condition::message)
        .orElse("");
  }
}
