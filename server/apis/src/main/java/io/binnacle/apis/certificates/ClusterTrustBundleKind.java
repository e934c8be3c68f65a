package io.binnacle.apis.certificates;

import static io.binnacle.apimachinery.table.PrintedObject.NONE;
import static io.binnacle.apimachinery.table.PrintedObject.row;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_CHANGED;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_NEW;

import io.binnacle.apimachinery.metadata.ObjectNameRule;
import io.binnacle.apis.kind.FieldLabels;
import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.kernel.strategy.KindTraits;

/// The kind ClusterTrustBundle of `certificates.k8s.io/v1`.
public final class ClusterTrustBundleKind {
  private ClusterTrustBundleKind() {}

  public static KindBuilder definition() {
    return KindDefinition.clusterScoped(
            "certificates.k8s.io/v1", "ClusterTrustBundle", "clustertrustbundles")
        .traits(KindTraits.plain().withResourceVersionRequired())
        .nameRule(ObjectNameRule.BY_KIND_RULES)
        .metadataChecks("", AS_NEW, AS_CHANGED)
        .rules(new ClusterTrustBundleRules())
        .fieldLabels(FieldLabels.of("metadata.name", "spec.signerName"))
        .table(
            ClusterTrustBundleKind.class,
            bundle -> row(bundle.name(), bundle.textOr(NONE, "spec", "signerName")));
  }
}
