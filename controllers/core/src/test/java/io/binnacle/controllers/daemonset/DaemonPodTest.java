package io.binnacle.controllers.daemonset;

import static io.binnacle.controllers.cluster.TestCluster.parse;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.PodSpec;
import io.binnacle.views.core.v1.Toleration;
import java.util.List;
import org.junit.jupiter.api.Test;

class DaemonPodTest {
  @Test
  void replacesATolerationInItsPosition() {
    String unreachable = "key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute";
    List<Toleration> tolerations =
        DaemonPod.tolerations(
            PodSpec.of(
                parse(
                    "tolerations: [{%s, tolerationSeconds: 5}, {key: a}]".formatted(unreachable))));
    assertThat(tolerations)
        .map(Toleration::json)
        .hasSize(7)
        .startsWith(parse("{" + unreachable + "}"), parse("key: a"));
  }

  @Test
  void doesNotAssignAPodToTheNodeThatItAvoids() {
    Pod pod =
        Pod.of(
            parse(
                """
            spec:
              affinity:
                nodeAffinity:
                  requiredDuringSchedulingIgnoredDuringExecution:
                    nodeSelectorTerms:
                    - matchFields: [{key: metadata.name, operator: NotIn, values: [one]}]
            """));
    assertThat(DaemonPod.nodeOf(pod)).isEmpty();
  }
}
