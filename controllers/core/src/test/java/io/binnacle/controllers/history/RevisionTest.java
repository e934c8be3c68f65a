package io.binnacle.controllers.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.controllers.meta.ContentHash;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class RevisionTest {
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
    assertThat(ContentHash.of(Revision.dataOf(WORKLOAD), none)).isEqualTo("776999688b");
    ObjectValue withNull =
        TestCluster.parse("{metadata: {creationTimestamp: null}}")
            .with("spec", WORKLOAD.at("spec", "template", "spec").orElseThrow())
            .withAt(Value.of("value"), "metadata", "annotations", "test")
            .withAt(Value.of("foo"), "metadata", "labels", "app");
    ObjectValue older = WORKLOAD.withAt(withNull, "spec", "template");
    assertThat(ContentHash.of(Revision.dataOf(older), none)).isEqualTo("c77f6d978");
    assertThat(new Revision(ObjectValue.of("data", Revision.dataOf(older))).isTemplateOf(WORKLOAD))
        .as("a template that an older Kubernetes wrote is the same")
        .isTrue();
  }

  @Test
  void hasTheOrderOfMembersThatKubectlCompares() {
    ObjectValue template = Revision.dataOf(WORKLOAD).object("spec", "template").orElseThrow();
    assertThat(template.names()).containsExactly("$patch", "metadata", "spec");
    assertThat(template.objects("spec", "containers").getFirst().names()).isSorted();
  }

  @Test
  void restoresTheTemplate() {
    Revision revision = new Revision(ObjectValue.of("data", Revision.dataOf(WORKLOAD)));
    ObjectValue changed = WORKLOAD.withAt(Value.of("other"), "spec", "template", "metadata", "x");
    assertThat(revision.isTemplateOf(changed)).isFalse();
    assertThat(revision.restore(changed)).isEqualTo(WORKLOAD);
  }

  @Test
  void ignoresTheNotationOfQuantities() {
    String workload = "spec: {template: {spec: {overhead: {memory: '%s'}}}}";
    ObjectValue data = Revision.dataOf(TestCluster.parse(workload.formatted("1Ki")));
    Revision revision = new Revision(ObjectValue.of("data", data));

    assertThat(revision.isTemplateOf(TestCluster.parse(workload.formatted("1024")))).isTrue();
  }
}
