package io.binnacle.apis.admissionregistration;

import static io.binnacle.apimachinery.table.PrintedObject.row;
import static io.binnacle.apis.defaults.TypeDefault.constant;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_NEW;

import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.spi.value.ObjectValue;

/// The kinds MutatingWebhookConfiguration and ValidatingWebhookConfiguration of
/// `admissionregistration.k8s.io/v1`.
public final class WebhookConfigurationKind {
  private static final String TYPES = "admissionregistration.v1.";

  private WebhookConfigurationKind() {}

  public static KindBuilder mutating() {
    return definition("MutatingWebhook", "mutatingwebhookconfigurations")
        .defaults(constant(TYPES + "MutatingWebhook", "reinvocationPolicy", "Never"));
  }

  public static KindBuilder validating() {
    return definition("ValidatingWebhook", "validatingwebhookconfigurations")
        .defaults(
            constant(TYPES + "RuleWithOperations", "scope", "*"),
            constant(TYPES + "ServiceReference", "port", 443));
  }

  private static KindBuilder definition(String webhook, String plural) {
    return KindDefinition.clusterScoped(
            "admissionregistration.k8s.io/v1", webhook + "Configuration", plural)
        .categories("api-extensions")
        .traits(
            KindTraits.plain()
                .withGeneration("webhooks")
                .withEmptyDistinctFromAbsent()
                .withResourceVersionRequired())
        .defaults(
            constant(TYPES + webhook, "failurePolicy", "Fail"),
            constant(TYPES + webhook, "matchPolicy", "Equivalent"),
            constant(TYPES + webhook, "namespaceSelector", ObjectValue.empty()),
            constant(TYPES + webhook, "objectSelector", ObjectValue.empty()),
            constant(TYPES + webhook, "timeoutSeconds", 10))
        .allowUnqualifiedFinalizers()
        .metadataChecks("", AS_NEW)
        .rules(new WebhookRules())
        .warnings(WebhookWarnings.ALL)
        .table(WebhookConfigurationKind.class, o -> row(o.name(), o.count("webhooks"), o.age()));
  }
}
