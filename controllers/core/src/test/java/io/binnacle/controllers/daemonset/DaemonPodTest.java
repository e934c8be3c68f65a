package io.binnacle.controllers.daemonset;

import static io.binnacle.controllers.cluster.TestCluster.parse;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import org.junit.jupiter.api.Test;

class DaemonPodTest {
  @Test
  void replacesATolerationInItsPosition() {
    String unreachable = "key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute";
    List<ObjectValue> tolerations =
        DaemonPod.tolerations(
            parse("tolerations: [{%s, tolerationSeconds: 5}, {key: a}]".formatted(unreachable)));
    assertThat(tolerations).hasSize(7).startsWith(parse("{" + unreachable + "}"), parse("key: a"));
  }

  @Test
  void doesNotAssignAPodToTheNodeThatItAvoids() {
    ObjectValue pod =
        parse(
            """
            spec:
              affinity:
                nodeAffinity:
                  requiredDuringSchedulingIgnoredDuringExecution:
                    nodeSelectorTerms:
                    - matchFields: [{key: metadata.name, operator: NotIn, values: [one]}]
            """);
    assertThat(DaemonPod.nodeOf(pod)).isEmpty();
  }
}
