package io.binnacle.apis.admissionregistration;

import static io.binnacle.apimachinery.features.FeatureGate.EXCLUDE_ADMISSION_WEBHOOK_VIRTUAL_RESOURCES;
import static io.binnacle.apimachinery.features.FeatureGate.MANIFEST_BASED_ADMISSION_CONTROL_CONFIG;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdmissionGatesTest {
  private static final KubernetesRelease RELEASE = KubernetesRelease.of("1.37");

  private static List<KindDefinition> kinds(KubernetesFeatures features) {
    return List.of(
        MutatingAdmissionPolicyKind.definition().build(features),
        PolicyBindingKind.mutating().build(features),
        WebhookConfigurationKind.mutating().build(features),
        ValidatingAdmissionPolicyKind.definition().build(features),
        PolicyBindingKind.validating().build(features),
        WebhookConfigurationKind.validating().build(features));
  }

  @ParameterizedTest
  @CsvSource({"1.36, false, 1", "1.36, true, 1", "1.37, false, 1", "1.37, true, 1"})
  void onlyNewObjectsCannotHaveStaticNames(String version, boolean isEnabled, int warnings)
      throws Exception {
    String name = "a.static.k8s.io";
    var object = (ObjectValue) YamlReader.parse("metadata: {name: " + name + "}").value();
    for (KindDefinition kind :
        kinds(
            KubernetesRelease.of(version)
                .with(MANIFEST_BASED_ADMISSION_CONTROL_CONFIG, isEnabled))) {
      assertThat(
              kind.validateCreate(object, object, ObjectValue.empty())
                  .contains(StaticNames.error(name)))
          .isEqualTo(isEnabled);
      assertThat(kind.validateUpdate("", object, object, object, ObjectValue.empty()))
          .doesNotContain(StaticNames.error(name));
      assertThat(kind.updateWarnings("", object, object)).hasSize(warnings);
    }
  }

  @Test
  void aWebhookRuleThatNamesAReviewGetsAWarning() throws Exception {
    String yaml =
        """
        webhooks:
        - rules:
          - {apiGroups: ["*"], resources: [tokenreviews]}
          - {apiGroups: [authentication.k8s.io, authentication.k8s.io], resources: [pods, tokenreviews]}
        """;
    var object = (ObjectValue) YamlReader.parse(yaml).value();

    assertThat(kinds(RELEASE.defaults()).getLast().createWarnings(object))
        .containsExactly(
            "webhooks[0].rules[1]: tokenreviews.authentication.k8s.io is excluded from admission"
                + " webhooks; this rule will have no effect");
    KubernetesFeatures disabled = RELEASE.with(EXCLUDE_ADMISSION_WEBHOOK_VIRTUAL_RESOURCES, false);
    assertThat(kinds(disabled).getLast().createWarnings(object)).isEmpty();
  }
}
