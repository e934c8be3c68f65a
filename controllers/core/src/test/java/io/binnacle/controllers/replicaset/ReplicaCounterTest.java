package io.binnacle.controllers.replicaset;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.views.apps.v1.ReplicaSet;
import io.binnacle.views.core.v1.Pod;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ReplicaCounterTest {
  private static final ReplicaSet OWNER =
      ReplicaSet.of(TestCluster.parse("metadata: {namespace: default, name: web, uid: a}"));

  private final ReplicaCounter counter = new ReplicaCounter("ReplicaSet");

  private static Pod pod(String owner, String label, String phase, boolean isReady) {
    return Pod.of(
        TestCluster.parse(
            """
            metadata:
              namespace: default
              labels: {app: %s}
              ownerReferences: [{kind: ReplicaSet, uid: %s, controller: true}]
            status: {phase: %s, conditions: [{type: Ready, status: "%s"}]}
            """
                .formatted(label, owner, phase, isReady ? "True" : "False")));
  }

  @Test
  void agreesWithThePodsAfterEachChange() {
    Pod ready = pod("a", "web", "Running", /* isReady= */ true);
    List<Optional<Pod>> states =
        List.of(
            Optional.empty(),
            Optional.of(ready),
            Optional.of(pod("a", "web", "Pending", /* isReady= */ false)),
            Optional.of(pod("a", "other", "Running", /* isReady= */ true)),
            Optional.of(pod("a", "web", "Failed", /* isReady= */ false)),
            Optional.of(pod("b", "web", "Running", /* isReady= */ true)));
    List<Optional<Pod>> pods = new ArrayList<>(Collections.nCopies(8, Optional.empty()));
    Random random = new Random(1);
    for (int i = 0; i < 500; i++) {
      Optional<Pod> after = states.get(random.nextInt(states.size()));
      counter.update(pods.set(random.nextInt(pods.size()), after), after);
      List<Pod> owned =
          pods.stream().flatMap(Optional::stream).filter(pod -> pod.isControlledBy(OWNER)).toList();
      assertThat(counter.of(OWNER)).isEqualTo(ReplicaCounts.of(owned));
    }
  }

  @Test
  void aBindingDoesNotMatter() {
    Pod pending = pod("a", "web", "Pending", /* isReady= */ false);
    Pod bound = pending.withSpec(spec -> spec.withNodeName("node"));
    assertThat(counter.update(Optional.empty(), Optional.of(pending))).isTrue();
    assertThat(counter.update(Optional.of(pending), Optional.of(bound))).isFalse();
  }
}
