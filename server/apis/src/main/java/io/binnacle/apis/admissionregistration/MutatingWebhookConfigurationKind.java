package io.binnacle.apis.admissionregistration;

import static io.binnacle.apis.defaults.TypeDefault.constant;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_NEW;

import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.spi.value.ObjectValue;

/// The kind MutatingWebhookConfiguration of `admissionregistration.k8s.io/v1`.
public final class MutatingWebhookConfigurationKind {
  private MutatingWebhookConfigurationKind() {}

  public static KindBuilder definition() {
    return KindDefinition.clusterScoped(
            "admissionregistration.k8s.io/v1",
            "MutatingWebhookConfiguration",
            "mutatingwebhookconfigurations")
        .categories("api-extensions")
        .traits(
            KindTraits.plain()
                .withGeneration("webhooks")
                .withEmptyDistinctFromAbsent()
                .withResourceVersionRequired())
        .defaults(
            constant("admissionregistration.v1.MutatingWebhook", "failurePolicy", "Fail"),
            constant("admissionregistration.v1.MutatingWebhook", "matchPolicy", "Equivalent"),
            constant(
                "admissionregistration.v1.MutatingWebhook",
                "namespaceSelector",
                ObjectValue.empty()),
            constant(
                "admissionregistration.v1.MutatingWebhook", "objectSelector", ObjectValue.empty()),
            constant("admissionregistration.v1.MutatingWebhook", "timeoutSeconds", 10),
            constant("admissionregistration.v1.MutatingWebhook", "reinvocationPolicy", "Never"))
        .allowUnqualifiedFinalizers()
        .metadataChecks("", AS_NEW)
        .rules(new WebhookRules())
        .warnings(WebhookWarnings.ALL)
        .table(MutatingWebhookConfigurationKind.class, AdmissionCells::webhooks);
  }
}
