package io.binnacle.controllers.volumeprotection;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.testing.Tier;
import io.binnacle.views.core.v1.PersistentVolumeClaim;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.meta.v1.Condition;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag(Tier.FULL)
class UnusedConditionTest {
  private static final GroupVersionResource CLAIMS = PersistentVolumeClaim.TYPE.resource();
  private static final GroupVersionResource PODS = Pod.TYPE.resource();

  @TempDir Path directory;

  /// The last three values are the reasons of the condition.
  @ParameterizedTest
  @CsvSource({
    "1.37, true, '', NoPodsUsingPVC, PodUsingPVC",
    "1.37, false, '', '', ''",
    "1.36, true, NoPodsUsingPVC, NoPodsUsingPVC, PodUsingPVC"
  })
  void reportsWhetherAPodNeedsAPvc(
      String version, boolean gate, String pending, String unused, String used) throws Exception {
    KubernetesFeatures features =
        KubernetesRelease.of(version)
            .features(Map.of("PersistentVolumeClaimUnusedSinceTime", gate));
    try (TestCluster cluster =
        TestCluster.start(directory, features, "persistentvolumeclaim-protection-controller")) {
      cluster.create(
          CLAIMS,
          """
              metadata: {name: data}
              spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
              """);
      assertThat(reason(cluster)).isEqualTo(pending);
      cluster.patch(CLAIMS, "data", "status", "status: {phase: Bound}");
      assertThat(reason(cluster)).isEqualTo(unused);

      createUser(cluster, "first");
      createUser(cluster, "second");
      assertThat(reason(cluster)).isEqualTo(used);
      cluster.delete(PODS, "first", "");
      assertThat(reason(cluster)).isEqualTo(used);
      cluster.patch(PODS, "second", "status", "status: {phase: Succeeded}");
      assertThat(reason(cluster)).isEqualTo(unused);
    }
  }

  private static void createUser(TestCluster cluster, String name) {
    cluster.create(
        PODS,
        """
            metadata: {name: %s}
            spec:
              containers: [{name: main, image: none}]
              volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
            """
            .formatted(name));
  }

  private static String reason(TestCluster cluster) {
    return Conditions.find(PersistentVolumeClaim.of(cluster.get(CLAIMS, "data")), "Unused")
        .map(Condition::reason)
        .orElse("");
  }
}
