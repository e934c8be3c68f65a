package io.binnacle.apis.defaults;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.spi.value.ObjectValue;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// An upgrade adds the new defaults to stored workloads, but not to the templates in their
/// ControllerRevisions. A version that has a new default in pod templates would therefore replace
/// pods, unless `TemplateComparison` learns of it.
class TemplateDefaultsByVersionTest {
  private static final String WORKLOAD =
      """
      metadata: {name: a}
      spec:
        template:
          spec:
            hostNetwork: true
            resources: {limits: {cpu: 1}}
            initContainers: [{name: i, image: i, restartPolicy: Always}]
            containers:
            - name: c
              image: c:1
              ports: [{containerPort: 80}]
              resources: {limits: {cpu: 1}}
              env: [{name: A, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
              livenessProbe: {httpGet: {port: 80}}
              readinessProbe: {grpc: {port: 80}}
              volumeMounts: [{name: a, mountPath: /a}]
            volumes:
            - {name: a}
            - {name: b, secret: {secretName: b}}
            - {name: c, configMap: {name: c}}
            - {name: d, hostPath: {path: /d}}
            - {name: e, projected: {sources: [{serviceAccountToken: {path: e}}]}}
            - {name: f, ephemeral: {volumeClaimTemplate: {spec: {}}}}
      """;

  @ParameterizedTest
  @CsvSource({
    "apps/v1, Deployment",
    "apps/v1, ReplicaSet",
    "apps/v1, StatefulSet",
    "apps/v1, DaemonSet",
    "batch/v1, Job"
  })
  void allVersionsStoreTheSameTemplate(String apiVersion, String kind) throws Exception {
    ObjectValue sent =
        (ObjectValue)
            YamlReader.parse("apiVersion: %s\nkind: %s\n".formatted(apiVersion, kind) + WORKLOAD)
                .value();
    Set<ObjectValue> templates = new HashSet<>();
    for (KubernetesRelease release : KubernetesRelease.ALL) {
      templates.add(
          new WrittenKinds(release.defaults())
              .created(sent)
              .object("spec", "template")
              .orElseThrow());
    }

    assertThat(templates).hasSize(1);
  }
}
