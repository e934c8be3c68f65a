package io.binnacle.apis.validation;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.spi.value.ObjectValue;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What may change in the pod template of a suspended Job.
class SuspendedJobUpdatesTest {
  private static final String JOB =
      """
      apiVersion: batch/v1
      kind: Job
      metadata: {name: a, namespace: default, uid: u}
      spec:
        suspend: true
        manualSelector: true
        selector: {matchLabels: {a: b}}
        template:
          metadata: {labels: {a: b}}
          spec:
            restartPolicy: Never
            nodeSelector: {zone: %s}
            containers: [{name: c, image: i, resources: {requests: {cpu: %d}}}]
      status: {%s}
      """;
  private static final String STOPPED =
      "startTime: '2026-01-01T00:00:00Z', conditions: [{type: Suspended, status: 'True'}]";

  /// Columns: the gates for scheduling directives and for resources, whether the Job has run, the
  /// new zone and CPU request, and whether they are accepted.
  @ParameterizedTest
  @CsvSource({
    "false, false, false, b, 1, true",
    "false, false, true,  b, 1, false",
    "true,  false, true,  b, 1, true",
    "true,  false, false, a, 2, false",
    "false, true,  true,  a, 2, true",
    "false, true,  true,  b, 2, false",
  })
  void dependsOnTheGates(
      boolean directives,
      boolean resources,
      boolean hasRun,
      String zone,
      int cpu,
      boolean isAccepted)
      throws Exception {
    CheckedKinds kinds =
        new CheckedKinds(
            KubernetesRelease.DEFAULT.features(
                Map.of(
                    "MutableSchedulingDirectivesForSuspendedJobs",
                    directives,
                    "MutablePodResourcesForSuspendedJobs",
                    resources)));
    String status = hasRun ? STOPPED : "";
    ObjectValue old = kinds.complete(parse(JOB.formatted("a", 1, status)));
    ObjectValue job = kinds.complete(parse(JOB.formatted(zone, cpu, status)));

    assertThat(kinds.errors("update", job, old, job))
        .hasSize(isAccepted ? 0 : 1)
        .allMatch(error -> error.endsWith("field is immutable"));
  }

  @ParameterizedTest
  @CsvSource({
    "1.35, MutableSchedulingDirectivesForSuspendedJobs, b, 1, false",
    "1.35, MutablePodResourcesForSuspendedJobs,         a, 2, false",
    "1.36, MutableSchedulingDirectivesForSuspendedJobs, b, 1, true",
    "1.36, MutablePodResourcesForSuspendedJobs,         a, 2, true",
  })
  void needsTheConditionSuspendedBefore136(
      String version, String gate, String zone, int cpu, boolean isAccepted) throws Exception {
    CheckedKinds kinds =
        new CheckedKinds(KubernetesRelease.of(version).features(Map.of(gate, true)));
    ObjectValue unstarted = kinds.complete(parse(JOB.formatted("a", 1, "")));
    ObjectValue stopped = kinds.complete(parse(JOB.formatted("a", 1, STOPPED)));
    ObjectValue job = kinds.complete(parse(JOB.formatted(zone, cpu, "")));

    assertThat(kinds.errors("update", job, unstarted, job)).hasSize(isAccepted ? 0 : 1);
    assertThat(kinds.errors("update", job, stopped, job)).isEmpty();
  }

  private static ObjectValue parse(String yaml) throws Exception {
    return (ObjectValue) YamlReader.parse(yaml).value();
  }
}
