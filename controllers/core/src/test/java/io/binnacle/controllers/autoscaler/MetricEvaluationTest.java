package io.binnacle.controllers.autoscaler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.controllers.cluster.FakeApi;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.Value;
import io.binnacle.views.autoscaling.v2.HorizontalPodAutoscaler;
import io.binnacle.views.autoscaling.v2.MetricSpec;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.core.v1.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The workload has two replicas, and every metric has the value 100.
class MetricEvaluationTest {
  private static final Pod READY_POD =
      Pod.of(
          TestCluster.parse(
              "status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}"));

  private static final String EMPTY_SELECTOR =
      "&LabelSelector{MatchLabels:map[string]string{},MatchExpressions:[]LabelSelectorRequirement{},}";

  private final FakeApi api = new FakeApi();

  @BeforeEach
  void serveMetrics() {
    api.respond("GET /apis", "groups: [{name: example.com, versions: [version: v1]}]");
    api.respond("GET /apis/example.com/v1", "resources: [{name: queues, kind: Queue}]");
    api.respond(
        "GET /apis/custom.metrics.k8s.io/v1beta2/namespaces/ns/queues.example.com/a/length",
        "items: [value: '100']");
    api.respond(
        "GET /apis/external.metrics.k8s.io/v1beta1/namespaces/ns/length", "items: [value: '100']");
  }

  private int replicas(String type, String selector, String target, List<Pod> pods)
      throws SpiException {
    return evaluation(pods).evaluate(metric(type, selector, target)).replicas();
  }

  private static MetricSpec metric(String type, String selector, String target) {
    return MetricSpec.of(
        TestCluster.parse(
            """
        type: %s
        %s:
          describedObject: {apiVersion: example.com/v1, kind: Queue, name: a}
          metric: {name: length, selector: {%s}}
          target: {%s}
        """
                .formatted(type, type.toLowerCase(Locale.ROOT), selector, target)));
  }

  private MetricEvaluation evaluation(List<Pod> pods) {
    Duration period = Duration.ofMinutes(1);
    return new MetricEvaluation(
        new MetricsApis(api.client(), "ns"),
        pods,
        "app=a",
        2,
        new ReplicaCalculation(2, 0.1, 0.1),
        List.of(),
        new HpaSettings(period, period, 0.1, period, period, true),
        KubernetesRelease.DEFAULT.version(),
        Instant.EPOCH);
  }

  @ParameterizedTest
  @CsvSource({"Object, Value, 4", "Object, AverageValue, 10", "External, Value, 10"})
  void choosesBetweenTwoTargetValues(String type, String targetType, int expected)
      throws SpiException {
    String target = "type: %s, value: '50', averageValue: '10'".formatted(targetType);

    assertThat(replicas(type, "", target, List.of(READY_POD, READY_POD))).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          averageValue | value: '-5'              | 2147483647
          averageValue | value: '-5', value: '30' | 2147483647
          averageValue | value: '35', value: '-5' | 3
          value        | value: '-5', value: '35' | 6
          value        | value: '-5'              | -1
          """)
  void takesANegativeSubtotalPerReplicaForAnOverflow(String target, String items, int expected)
      throws SpiException {
    api.respond(
        "GET /apis/external.metrics.k8s.io/v1beta1/namespaces/ns/length", "items: [" + items + "]");

    assertThat(replicas("External", "", target + ": '10'", List.of(READY_POD, READY_POD)))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void needsExactlyOneValueOfAnObject(int count) {
    api.respond(
        "GET /apis/custom.metrics.k8s.io/v1beta2/namespaces/ns/queues.example.com/a/length",
        "items: " + Collections.nCopies(count, "value: '1'"));

    assertThatThrownBy(() -> replicas("Object", "", "type: Value, value: '1'", List.of(READY_POD)))
        .hasMessageEndingWith(
            "unable to fetch metrics from custom metrics API: the custom metrics API server"
                + " returned %d results when we asked for exactly one",
            count);
  }

  @Test
  void aPodWithoutTheContainerRequestsNothingOn134() throws SpiException {
    List<Pod> pods =
        List.of(Pod.of(TestCluster.parse("{metadata: {name: a}, spec: {containers: [name: b]}}")));

    assertThat(PodRequests.of(pods, "cpu", "proxy", KubernetesRelease.of("1.34").version()))
        .containsEntry("a", 0L);
    assertThatThrownBy(
            () -> PodRequests.of(pods, "cpu", "proxy", KubernetesRelease.of("1.35").version()))
        .hasMessage("container proxy not found in Pod a");
  }

  @Test
  void needsPodsOnlyOutsideTheTolerance() throws SpiException {
    assertThat(replicas("External", "", "type: Value, value: '95'", List.of())).isEqualTo(2);
    assertThatThrownBy(() -> replicas("External", "", "type: Value, value: '50'", List.of()))
        .hasMessageStartingWith("unable to calculate ready pods: no pods returned by selector");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "type: Utilization, averageUtilization: 50",
        "type: Value, averageValue: '10'",
        "type: AverageValue, value: '10'"
      })
  void rejectsATargetWithoutAValueOfItsType(String target) {

    assertThatThrownBy(() -> replicas("Object", "", target, List.of(READY_POD)))
        .hasMessageStartingWith("invalid object metric source: neither a value target");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Pods", "Object", "External"})
  void rejectsAnUnknownSelectorOperator(String type) {
    String selector = "matchExpressions: [{key: queue, operator: in, values: [a]}]";

    assertThatThrownBy(() -> replicas(type, selector, "averageValue: '10'", List.of(READY_POD)))
        .hasMessage("\"in\" is not a valid label selector operator");
  }

  @ParameterizedTest
  @CsvSource({"cpu: 500m, 510", "memory: 1Gi, 110"})
  void countsTheWholePodIfItHasPodLevelRequests(String requests, long milliCpu)
      throws SpiException {
    String pod =
        """
        metadata: {name: a}
        spec:
          resources: {requests: {%s}}
          overhead: {cpu: 10m}
          containers: [{name: main, resources: {requests: {cpu: 100m}}}, {name: helper}]
        """
            .formatted(requests);

    assertThat(
            PodRequests.of(
                List.of(Pod.of(TestCluster.parse(pod))),
                "cpu",
                "",
                KubernetesRelease.DEFAULT.version()))
        .containsEntry("a", milliCpu);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      textBlock =
          """
          Object   # type: Value, value: 1               # Queue metric length
          Object   # type: AverageValue, averageValue: 1 # external metric length(SELECTOR)
          External # type: Value, value: 1               # external metric length(SELECTOR)
          """)
  void describesAMetricAsKubernetesDoes(String type, String target, String description)
      throws SpiException {
    assertThat(evaluation(List.of(READY_POD)).evaluate(metric(type, "", target)).description())
        .isEqualTo(description.replace("SELECTOR", EMPTY_SELECTOR));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      textBlock =
          """
          Object   # type: Value, value: 1               # object metric value: unable to get metric none on Queue ns/a: unable to fetch
          Object   # type: AverageValue, averageValue: 1 # object metric value: failed to get none object metric: unable to get metric none on Queue
          Object   # type: AverageValue, value: 1        # object metric value: invalid object metric source
          External # type: Value, value: 1               # none external metric value: failed to get external metric none: unable to get external metric ns/none/SELECTOR: unable to fetch
          External # type: Value, averageValue: 1        # none external metric value: failed to get none external metric: unable to get
          """)
  void reportsAMissingMetricAsKubernetesDoes(String type, String target, String message) {
    MetricSpec metric =
        metric(type, "", target)
            .withJson(
                json ->
                    json.withAt(Value.of("none"), type.toLowerCase(Locale.ROOT), "metric", "name"));
    HorizontalPodAutoscaler autoscaler =
        new HorizontalPodAutoscaler().withSpec(spec -> spec.withMetrics(List.of(metric)));
    StatusDraft status =
        new StatusDraft(autoscaler, KubernetesRelease.DEFAULT.defaults(), Instant.EPOCH);

    assertThat(
            MetricSummary.of(
                    autoscaler, evaluation(List.of()), 2, status, new TypedClient(api.client()))
                .failure())
        .contains("first error is: failed to get " + message.replace("SELECTOR", EMPTY_SELECTOR));
  }

  @ParameterizedTest
  @CsvSource({"1.37, 510", "1.38, 500"})
  void aPodLevelRequestLacksTheOverheadSince138(String version, long milliCpu) throws SpiException {
    Pod pod =
        Pod.of(
            TestCluster.parse(
                "{metadata: {name: a}, spec: {resources: {requests: {cpu: 500m}}, overhead: {cpu: 10m}}}"));

    assertThat(PodRequests.of(List.of(pod), "cpu", "", KubernetesRelease.of(version).version()))
        .containsEntry("a", milliCpu);
  }

  @ParameterizedTest
  @CsvSource({"1.37, 1", "1.38, 0"})
  void aPodThatHasSucceededHasNoSampleSince138(String version, int samples) {
    Pod pod = Pod.of(TestCluster.parse("{metadata: {name: a}, status: {phase: Succeeded}}"));

    assertThat(
            Sample.of(
                List.of(pod), Map.of(), (_, _) -> true, KubernetesRelease.of(version).version()))
        .hasSize(samples);
  }
}
