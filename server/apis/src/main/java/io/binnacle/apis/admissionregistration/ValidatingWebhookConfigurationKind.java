package io.binnacle.apis.admissionregistration;

import static io.binnacle.apis.defaults.TypeDefault.constant;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_NEW;

import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.spi.value.ObjectValue;

/// The kind ValidatingWebhookConfiguration of `admissionregistration.k8s.io/v1`.
public final class ValidatingWebhookConfigurationKind {
  private ValidatingWebhookConfigurationKind() {}

  public static KindBuilder definition() {
    return KindDefinition.clusterScoped(
            "admissionregistration.k8s.io/v1",
            "ValidatingWebhookConfiguration",
            "validatingwebhookconfigurations")
        .categories("api-extensions")
        .traits(
            KindTraits.plain()
                .withGeneration("webhooks")
                .withEmptyDistinctFromAbsent()
                .withResourceVersionRequired())
        .defaults(
            constant("admissionregistration.v1.ValidatingWebhook", "failurePolicy", "Fail"),
            constant("admissionregistration.v1.ValidatingWebhook", "matchPolicy", "Equivalent"),
            constant(
                "admissionregistration.v1.ValidatingWebhook",
                "namespaceSelector",
                ObjectValue.empty()),
            constant(
                "admissionregistration.v1.ValidatingWebhook",
                "objectSelector",
                ObjectValue.empty()),
            constant("admissionregistration.v1.ValidatingWebhook", "timeoutSeconds", 10),
            constant("admissionregistration.v1.RuleWithOperations", "scope", "*"),
            constant("admissionregistration.v1.ServiceReference", "port", 443))
        .allowUnqualifiedFinalizers()
        .metadataChecks("", AS_NEW)
        .rules(new WebhookRules())
        .warnings(WebhookWarnings.ALL)
        .table(ValidatingWebhookConfigurationKind.class, AdmissionCells::webhooks);
  }
}
