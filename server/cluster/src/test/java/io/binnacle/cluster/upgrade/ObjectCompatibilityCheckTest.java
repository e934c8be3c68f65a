package io.binnacle.cluster.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apis.BuiltInApis;
import io.binnacle.apis.KubernetesApi;
import io.binnacle.cluster.upgrade.CompatibilityFindings.Cause;
import io.binnacle.cluster.upgrade.CompatibilityFindings.Effect;
import io.binnacle.json.Json;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ObjectCompatibilityCheckTest {
  private static final String TEMPLATE =
      """
      "selector": {"matchLabels": {"a": "b"}},
      "template": {"metadata": {"labels": {"a": "b"}},
                   "spec": {"containers": [{"name": "c", "image": "i"}]}}
      """;

  /// @param members those of an object that `from` has stored, besides its type and metadata
  private static Set<Cause> causes(
      String from, String to, String apiVersion, String kind, String members) {
    KubernetesApi current = BuiltInApis.of(KubernetesRelease.of(from).defaults());
    KubernetesApi target = BuiltInApis.of(KubernetesRelease.of(to).defaults());
    ResourceDefinition resource =
        current.catalog().ofKind(GroupVersionKind.of(apiVersion, kind)).orElseThrow();
    String json =
        """
        {"apiVersion": "%s", "kind": "%s", %s,
         "metadata": {"name": "things.example.com", %s"resourceVersion": "1"}}
        """
            .formatted(
                apiVersion,
                kind,
                members,
                resource.namespaced() ? "\"namespace\": \"default\", " : "");
    return new ObjectCompatibilityCheck(current, target, Instant.EPOCH, new Random(1))
        .causes(resource.address(), JsonReader.readStored(json.getBytes(StandardCharsets.UTF_8)));
  }

  private static Set<Cause> statefulSet(int maxUnavailable) {
    return causes(
        "1.37",
        "1.36",
        "apps/v1",
        "StatefulSet",
        "\"spec\": {%s, \"updateStrategy\": {\"rollingUpdate\": {\"maxUnavailable\": %d}}}"
            .formatted(TEMPLATE, maxUnavailable));
  }

  @Test
  void aDisabledFieldIsReportedUnlessItHasItsDefault() {
    assertThat(statefulSet(1)).isEmpty();
    assertThat(statefulSet(2))
        .containsExactly(
            new Cause(
                Effect.FIELD_DISABLED,
                "statefulsets.apps",
                "spec.updateStrategy.rollingUpdate.maxUnavailable",
                ""));
  }

  @Test
  void aFieldThatTheOlderSchemaLacksIsReported() {
    assertThat(
            causes(
                "1.37",
                "1.36",
                "v1",
                "Node",
                "\"status\": {\"nodeInfo\": {\"runningInUserNamespace\": true}}"))
        .containsExactly(
            new Cause(Effect.FIELD_UNKNOWN, "nodes", "status.nodeInfo.runningInUserNamespace", "")
                .asSystem());
  }

  @Test
  void aKindThatIsNoLongerServedIsReported() {
    assertThat(causes("1.37", "1.36", "resource.k8s.io/v1", "DeviceTaintRule", "\"spec\": {}"))
        .containsExactly(new Cause(Effect.NOT_SERVED, "devicetaintrules.resource.k8s.io", "", ""));
  }

  @Test
  void aRejectedValueIsReportedWithoutTheValue() {
    String spec =
        """
        "spec": {"scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"},
          "minReplicas": 0, "maxReplicas": 2,
          "metrics": [{"type": "External", "external": {"metric": {"name": "queue"},
            "target": {"type": "Value", "value": "1"}}}]}
        """;

    assertThat(causes("1.37", "1.36", "autoscaling/v2", "HorizontalPodAutoscaler", spec))
        .containsExactly(
            new Cause(
                Effect.CREATE_REJECTED,
                "horizontalpodautoscalers.autoscaling",
                "spec.minReplicas",
                "Invalid value"));
  }

  @Test
  void expressionsOfPoliciesAndCrdsAreCompiled() {
    String policy =
        """
        "spec": {"validations": [{"expression": "true"}, {"expression": "[1].includes(1)"}],
          "matchConstraints": {"resourceRules": [{"apiGroups": [""], "apiVersions": ["v1"],
            "operations": ["CREATE"], "resources": ["pods"]}]}}
        """;
    String crd =
        """
        "spec": {"group": "example.com", "scope": "Cluster",
          "names": {"plural": "things", "kind": "Thing"},
          "versions": [{"name": "v1", "served": true, "storage": true, "schema": {"openAPIV3Schema":
            {"type": "object", "x-kubernetes-validations": [{"rule": "[1].includes(1)"}]}}}]}
        """;

    assertThat(
            causes(
                "1.37",
                "1.36",
                "admissionregistration.k8s.io/v1",
                "ValidatingAdmissionPolicy",
                policy))
        .extracting(Cause::effect, Cause::field)
        .containsExactly(tuple(Effect.EXPRESSION_REJECTED, "spec.validations[*].expression"));
    assertThat(causes("1.37", "1.36", "apiextensions.k8s.io/v1", "CustomResourceDefinition", crd))
        .singleElement()
        .satisfies(
            cause -> assertThat(cause.detail()).contains("undeclared reference to 'includes'"));
  }

  @Test
  void findingsAreBoundedAndKeepTheMostSeriousCauses() {
    CompatibilityFindings part = new CompatibilityFindings();
    for (int i = 0; i < 300; i++) {
      ObjectKey key = new ObjectKey("default", "pod-" + i);
      part.add(new Cause(Effect.FIELD_DISABLED, "pods", "field" + i, ""), key);
      part.add(new Cause(Effect.UPDATE_REJECTED, "pods", "spec", ""), key);
    }
    CompatibilityFindings all = new CompatibilityFindings();
    all.addAll(part.summary());
    all.addAll(part.summary());

    List<ObjectValue> findings = Json.tree(all.summary()).objects("findings");
    assertThat(findings).hasSize(200);
    assertThat(findings.getFirst().integer("count")).contains(600L);
    assertThat(Json.tree(all.summary()).integer("omitted")).contains(2 * 101L);
  }
}
