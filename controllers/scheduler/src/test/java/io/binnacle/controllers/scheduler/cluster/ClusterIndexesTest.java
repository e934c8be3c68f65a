package io.binnacle.controllers.scheduler.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.testing.TestRun;
import io.binnacle.views.core.v1.Pod;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterIndexesTest {
  private static final List<String> SELECTORS =
      List.of(
          "null",
          "{}",
          "{matchLabels: {app: a}}",
          "{matchLabels: {app: b, tier: x}}",
          "{matchLabels: {tier: ''}}",
          "{matchExpressions: [{key: app, operator: In, values: [a, c]}]}",
          "{matchExpressions: [{key: app, operator: NotIn, values: [a]}]}",
          "{matchExpressions: [{key: tier, operator: DoesNotExist}]}");
  private static final List<String> NAMESPACES =
      List.of(
          "namespaces: []",
          "namespaces: [one]",
          "namespaces: [one, two]",
          "namespaceSelector: {}",
          "namespaces: [three], namespaceSelector: {matchLabels: {name: two}}");

  private static PodInfo pod(
      String uid, String namespace, String labels, String node, String term) {
    return PodInfo.of(
        Pod.of(
            TestCluster.parse(
                """
            metadata: {name: %1$s, uid: %1$s, namespace: %2$s, labels: %3$s}
            spec:
              nodeName: %4$s
              affinity:
                podAntiAffinity:
                  requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: zone, %5$s}]
            """
                    .formatted(uid, namespace, labels, node, term))));
  }

  private static String any(Random random, List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private static PodInfo randomPod(Random random) {
    String namespace = any(random, List.of("one", "two", "three"));
    return pod(
        namespace + random.nextInt(10),
        namespace,
        any(random, List.of("{}", "{app: a}", "{app: b, tier: x}", "{app: c, tier: ''}")),
        "n" + random.nextInt(3),
        any(random, NAMESPACES) + ", labelSelector: " + any(random, SELECTORS));
  }

  private static AffinityTerm termOf(PodInfo pod) {
    return pod.affinity().requiredAnti().getFirst();
  }

  private static List<PodSelector> selectorOf(PodInfo pod) {
    AffinityTerm term = termOf(pod);
    return List.of(
        new PodSelector(
            term.namespaces(),
            term.namespaceSelector().selectsEverything(),
            List.of(term.selector())));
  }

  private static Map<String, Integer> byNode(Stream<PodInfo> pods) {
    return pods.collect(Collectors.toMap(PodInfo::node, _ -> 1, Integer::sum));
  }

  @Test
  void theIndexesFindWhatAScanFinds() {
    Random random = new Random(TestRun.current().seed(ClusterIndexesTest.class));
    Cluster cluster = new Cluster();
    Map<String, PodInfo> pods = new HashMap<>();
    for (int step = 0; step < 1000; step++) {
      PodInfo changed = randomPod(random);
      if (random.nextInt(3) == 0) {
        cluster.removePod(changed.uid());
        pods.remove(changed.uid());
      } else {
        cluster.put(changed);
        pods.put(changed.uid(), changed);
      }

      PodInfo waiting = randomPod(random);
      List<PodSelector> selector = selectorOf(waiting);
      assertThat(cluster.podsByNode(selector, /* includesTerminating= */ true))
          .isEqualTo(byNode(pods.values().stream().filter(selector.getFirst()::selects)));

      ObjectValue labels = ObjectValue.of("name", Value.of(waiting.namespace()));
      Map<String, Integer> excluding = new HashMap<>();
      for (ExistingAffinityTerms.Match match : cluster.affinityTerms().selecting(waiting, labels)) {
        match.byNode().forEach((node, count) -> excluding.merge(node, count, Integer::sum));
      }
      assertThat(excluding)
          .isEqualTo(
              byNode(pods.values().stream().filter(pod -> termOf(pod).matches(waiting, labels))));
    }
    pods.keySet().forEach(cluster::removePod);
    assertThat(cluster.affinityTerms().isEmpty()).isTrue();
  }

  /// Workloads differ by a label or by their namespace, and all have one label in common.
  @ParameterizedTest
  @CsvSource({"one, w%d", "ns%d, web"})
  void otherWorkloadsAreNotExamined(String namespace, String app) {
    LabeledPods pods = new LabeledPods();
    ExistingAffinityTerms terms = new ExistingAffinityTerms();
    List<PodInfo> all = new ArrayList<>();
    for (int i = 0; i < 600; i++) {
      String labels = "{a: common, app: " + app.formatted(i / 3) + "}";
      all.add(
          pod(
              "p" + i,
              namespace.formatted(i / 3),
              labels,
              "n" + i,
              "labelSelector: {matchLabels: " + labels + "}"));
      pods.add(all.getLast());
      terms.count(all.getLast(), 1);
    }

    assertThat(pods.candidates(selectorOf(all.getLast()))).hasSize(3);
    assertThat(terms.candidates(all.getLast())).hasSizeBetween(1, 2);
  }
}
