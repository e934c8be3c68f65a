package io.binnacle.controllers.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.controllers.common.ContentHash;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.views.apps.v1.ControllerRevision;
import io.binnacle.views.apps.v1.StatefulSet;
import io.binnacle.views.core.v1.PodTemplateSpec;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class RevisionTest {
  private static final KubernetesVersion VERSION = KubernetesRelease.DEFAULT.version();
  private static final ObjectValue WORKLOAD =
      TestCluster.parse(
          """
          spec:
            template:
              metadata: {annotations: {test: value}, labels: {app: foo}}
              spec:
                containers:
                - name: test
                  image: test
                  imagePullPolicy: Always
                  resources: {}
                  terminationMessagePath: /dev/termination-log
                  terminationMessagePolicy: File
                dnsPolicy: ClusterFirst
                restartPolicy: Always
                schedulerName: default-scheduler
                securityContext: {}
                terminationGracePeriodSeconds: 30
          """);

  @Test
  void hasTheNameThatKubernetesGives() {
    OptionalLong none = OptionalLong.of(0);
    assertThat(ContentHash.of(dataOf(WORKLOAD), none)).isEqualTo("776999688b");
    ObjectValue withNull =
        TestCluster.parse("{metadata: {creationTimestamp: null}}")
            .with("spec", WORKLOAD.at("spec", "template", "spec").orElseThrow())
            .withAt(Value.of("value"), "metadata", "annotations", "test")
            .withAt(Value.of("foo"), "metadata", "labels", "app");
    ObjectValue older = WORKLOAD.withAt(withNull, "spec", "template");
    assertThat(ContentHash.of(dataOf(older), none)).isEqualTo("c77f6d978");
    assertThat(revisionOf(older).hasTemplate(templateOf(WORKLOAD), VERSION))
        .as("a template that an older Kubernetes wrote is the same")
        .isTrue();
  }

  @Test
  void hasTheOrderOfMembersThatKubectlCompares() {
    ObjectValue template = dataOf(WORKLOAD).object("spec", "template").orElseThrow();
    assertThat(template.names()).containsExactly("$patch", "metadata", "spec");
    assertThat(template.objects("spec", "containers").getFirst().names()).isSorted();
  }

  @Test
  void restoresTheTemplate() {
    Revision revision = revisionOf(WORKLOAD);
    ObjectValue changed =
        WORKLOAD.withAt(Value.of("other"), "spec", "template", "metadata", "name");
    assertThat(revision.hasTemplate(templateOf(changed), VERSION)).isFalse();
    assertThat(revision.template()).isEqualTo(templateOf(WORKLOAD));
  }

  @Test
  void differsInTheNotationOfAQuantity() {
    String workload = "spec: {template: {spec: {overhead: {memory: '%s'}}}}";
    Revision revision = revisionOf(TestCluster.parse(workload.formatted("1Ki")));

    assertThat(
            revision.hasTemplate(
                templateOf(TestCluster.parse(workload.formatted("1024"))), VERSION))
        .isFalse();
  }

  private static PodTemplateSpec templateOf(ObjectValue workload) {
    return StatefulSet.of(workload).spec().template();
  }

  private static ObjectValue dataOf(ObjectValue workload) {
    return Revision.dataOf(templateOf(workload));
  }

  private static Revision revisionOf(ObjectValue workload) {
    return new Revision(new ControllerRevision().withData(dataOf(workload)));
  }
}
