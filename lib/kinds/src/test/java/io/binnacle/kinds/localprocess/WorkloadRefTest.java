package io.binnacle.kinds.localprocess;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.meta.v1.OwnerReference;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WorkloadRefTest {
  @ParameterizedTest
  @CsvSource({
    "ReplicaSet, web-5cd4, deployment/web",
    "ReplicaSet, web-other, replicaset/web-other",
    "Job, backup-29981234, cronjob/backup",
    "Job, backup-2, job/backup-2",
    "StatefulSet, db, statefulset/db",
    "Workflow, build, pod/p",
    "DaemonSet, a;reboot, daemonset/NAME"
  })
  void theCommandNamesTheOutermostWorkload(String kind, String owner, String expected) {
    Pod pod =
        new Pod()
            .withName("p")
            .withNamespace("shop")
            .withLabel("pod-template-hash", "5cd4")
            .withMetadata(
                metadata ->
                    metadata.withOwnerReferences(
                        List.of(
                            new OwnerReference()
                                .withKind(kind)
                                .withName(owner)
                                .withController(true))));

    assertThat(WorkloadRef.of(pod).runCommand())
        .isEqualTo("binnacle run " + expected + " -n shop -- COMMAND");
    assertThat(WorkloadRef.of(pod).owns(pod.withNamespace("other"))).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"deploy", "Deployment", "deployments", "deployment.apps"})
  void kindsHaveTheNamesOfKubectl(String name) {
    assertThat(WorkloadRef.Kind.parse(name)).contains(WorkloadRef.Kind.DEPLOYMENT);
  }
}
