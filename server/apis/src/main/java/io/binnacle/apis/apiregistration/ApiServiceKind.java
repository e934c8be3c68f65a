package io.binnacle.apis.apiregistration;

import static io.binnacle.apimachinery.table.PrintedObject.row;
import static io.binnacle.apis.defaults.TypeDefault.constant;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_CHANGED;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_NEW;

import io.binnacle.apimachinery.metadata.ObjectNameRule;
import io.binnacle.apimachinery.table.PrintedObject;
import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.kernel.strategy.KindTraits.StatusMetadata;
import io.binnacle.kernel.strategy.KindTraits.StatusRule;
import io.binnacle.spi.value.Value;
import java.util.List;

/// The kind APIService of `apiregistration.k8s.io/v1`.
public final class ApiServiceKind {
  private ApiServiceKind() {}

  public static KindBuilder definition() {
    return KindDefinition.clusterScoped("apiregistration.k8s.io/v1", "APIService", "apiservices")
        .categories("api-extensions")
        .statusSubresource()
        .storagePath("apiregistration.k8s.io/apiservices")
        .traits(
            KindTraits.plain()
                .withStatus(StatusRule.SEPARATE, StatusMetadata.VERSION_ONLY)
                .withResourceVersionRequired())
        .strategy(ApiServiceStrategy::new)
        .defaults(constant("apiregistration.v1.ServiceReference", "port", 443))
        .nameRule(ObjectNameRule.PATH_SEGMENT)
        .allowUnqualifiedFinalizers()
        .metadataChecks("", AS_CHANGED, AS_NEW)
        .rules(new ApiServiceRules())
        .table(ApiServiceKind.class, ApiServiceKind::cells);
  }

  private static List<Value> cells(PrintedObject o) {
    String service =
        o.has("spec", "service")
            ? o.text("spec", "service", "namespace") + "/" + o.text("spec", "service", "name")
            : "Local";
    String available = o.condition("Available").orElse("Unknown");
    String reason =
        o.children("status", "conditions").stream()
            .filter(condition -> condition.text("type").orElse("").equals("Available"))
            .findFirst()
            .flatMap(condition -> condition.text("reason"))
            .orElse("");
    return row(
        o.name(),
        service,
        available.equals("True") || reason.isEmpty() ? available : available + " (" + reason + ")",
        o.age());
  }
}
