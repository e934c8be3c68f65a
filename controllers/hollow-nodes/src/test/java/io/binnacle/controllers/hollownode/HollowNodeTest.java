package io.binnacle.controllers.hollownode;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.views.core.v1.Node;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HollowNodeTest {
  private static final HollowNodesSettings SETTINGS =
      new HollowNodesSettings(
          1,
          Map.of(),
          List.of(),
          Map.of(),
          "10.0.0.0/8",
          "127.0.0.1",
          0,
          false,
          false,
          false,
          Duration.ZERO,
          Optional.empty());

  private static HollowNode kubelet(String version) {
    return new HollowNode(
        SETTINGS,
        KubernetesRelease.of(version).defaults(),
        _ -> new KubeletAddress("127.0.0.1", 10250));
  }

  @ParameterizedTest
  @CsvSource({"1.34, 1.35", "1.35, 1.36", "1.36, 1.37", "1.37, 1.36", "1.36, 1.35"})
  void followsAnUpgradeOrRollback(String from, String to) {
    Node node = kubelet(from).create(0, Instant.EPOCH);
    assertThat(kubelet(from).isOutdated(node)).isFalse();
    assertThat(kubelet(to).isOutdated(node)).isTrue();
    assertThat(kubelet(to).report(node, Instant.EPOCH))
        .isEqualTo(kubelet(to).create(0, Instant.EPOCH));
  }

  @Test
  void keepsAKubeletVersionThatAUserHasSet() {
    Node node =
        kubelet("1.36")
            .create(0, Instant.EPOCH)
            .withStatus(status -> status.withNodeInfo(info -> info.withKubeletVersion("v1.33.0")));
    assertThat(kubelet("1.37").report(node, Instant.EPOCH).status().nodeInfo().kubeletVersion())
        .isEqualTo("v1.33.0");
  }

  @ParameterizedTest
  @CsvSource({"1.35, 0", "1.36, 4"})
  void declaresFeaturesOnlyWithTheGate(String version, int count) {
    assertThat(kubelet(version).create(0, Instant.EPOCH).status().declaredFeatures())
        .hasSize(count);
  }
}
