package io.binnacle.controllers.statefulset;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.controllers.history.Revision;
import io.binnacle.controllers.history.RevisionHistory;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.views.apps.v1.ControllerRevision;
import io.binnacle.views.apps.v1.StatefulSet;
import io.binnacle.views.core.v1.Pod;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OutdatedPodsTest {
  /// Each letter is a pod: `O` is old and `N` is new, in lowercase if it is not ready. `T` is old
  /// and terminating, and `-` is missing.
  private static Map<Integer, Pod> pods(String letters) {
    Map<Integer, Pod> pods = new HashMap<>();
    for (int ordinal = 0; ordinal < letters.length(); ordinal++) {
      char letter = letters.charAt(ordinal);
      String yaml =
          """
          metadata: {name: "%d", labels: {controller-revision-hash: %s}, %s}
          status: {phase: Running, conditions: [{type: Ready, status: "%s"}]}
          """
              .formatted(
                  ordinal,
                  Character.toUpperCase(letter) == 'N' ? "new" : "old",
                  letter == 'T' ? "deletionTimestamp: '2026-01-01T00:00:00Z'" : "",
                  Character.isUpperCase(letter) ? "True" : "False");
      if (letter != '-') {
        pods.put(ordinal, Pod.of(TestCluster.parse(yaml)));
      }
    }
    return pods;
  }

  private static StatefulSetRules rules(int replicas, String strategy) {
    return new StatefulSetRules(
        StatefulSet.of(
            TestCluster.parse(
                """
                spec: {replicas: %d, updateStrategy: %s}
                status: {conditions: [{type: Other, status: "True"}]}
                """
                    .formatted(replicas, strategy))));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1.37 | true  | maxUnavailable: 2               | OOOO  | 3 2
          1.37 | true  | maxUnavailable: 74%             | OOOO  | 3 2
          1.37 | true  | maxUnavailable: 1%              | OOOO  | 3
          1.37 | true  | partition: 0                    | OOOO  | 3
          1.37 | true  | maxUnavailable: 3, partition: 2 | OOOO  | 3 2
          1.37 | true  | maxUnavailable: 2, partition: 2 | oOOO  | 3
          1.37 | true  | maxUnavailable: 2               | OOOn  | 2
          1.37 | true  | maxUnavailable: 2               | OOT-  | ''
          1.37 | true  | maxUnavailable: 2               | OOOOo | 3 2
          1.37 | true  | maxUnavailable: 1               | ooOO  | 1 0
          1.37 | true  | maxUnavailable: 2               | oOOO  | 0 3
          1.38 | true  | maxUnavailable: 2, partition: 2 | oOOO  | 3 2
          1.38 | true  | maxUnavailable: 50%, partition: 2 | OOOO | 3
          1.36 | true  | maxUnavailable: 1               | ooOO  | ''
          1.36 | true  | maxUnavailable: 2               | oOOO  | 3
          1.37 | false | maxUnavailable: 2               | ooOO  | 3
          1.37 | false | maxUnavailable: 2               | OOOn  | ''
          """)
  void choosesPodsWithinTheBudget(
      String version, boolean isEnabled, String rollingUpdate, String pods, String expected) {
    StatefulSetRules rules =
        rules(4, "{type: RollingUpdate, rollingUpdate: {%s}}".formatted(rollingUpdate));
    KubernetesFeatures features =
        KubernetesRelease.of(version).with(FeatureGate.MAX_UNAVAILABLE_STATEFUL_SET, isEnabled);

    List<Pod> next = new OutdatedPods(rules, pods(pods), "new", Instant.EPOCH).next(features);

    assertThat(next.stream().map(Pod::name).collect(Collectors.joining(" "))).isEqualTo(expected);
  }

  @Test
  void replacesAnUnavailablePodFirstIfTheStrategyHasNoRollingUpdate() {
    OutdatedPods outdated =
        new OutdatedPods(rules(3, "{type: RollingUpdate}"), pods("oOO"), "new", Instant.EPOCH);

    assertThat(outdated.next(KubernetesRelease.of("1.37").defaults()))
        .map(Pod::name)
        .containsExactly("0");
  }

  @ParameterizedTest
  @CsvSource({"1.36, old, 0", "1.37, new, 1"})
  void newerVersionsCompleteAnUpdateOnDeleteAndKeepConditions(
      String version, String currentRevision, int conditions) {
    PodCounts counts =
        new PodCounts(
            rules(2, "{type: OnDelete}"),
            pods("NN").values(),
            KubernetesRelease.of(version).version(),
            Instant.EPOCH);

    StatefulSet set =
        counts.update(revision("old"), new RevisionHistory.Current(revision("new"), 0));

    assertThat(set.status().currentRevision()).isEqualTo(currentRevision);
    assertThat(set.status().conditions()).hasSize(conditions);
  }

  private static Revision revision(String name) {
    return new Revision(ControllerRevision.of(TestCluster.parse("metadata: {name: " + name + "}")));
  }
}
