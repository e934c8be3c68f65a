package io.binnacle.apis.certificates;

import static io.binnacle.apimachinery.table.PrintedObject.NONE;
import static io.binnacle.apimachinery.table.PrintedObject.row;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_CHANGED;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_NEW;

import io.binnacle.apimachinery.metadata.ObjectNameRule;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.kind.FieldLabels;
import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.spi.model.KubernetesFeatures;

/// The kind ClusterTrustBundle of `certificates.k8s.io/v1`.
public final class ClusterTrustBundleKind {
  private ClusterTrustBundleKind() {}

  public static KindBuilder definition(KubernetesFeatures features) {
    KindTraits traits = KindTraits.plain().withResourceVersionRequired();
    return KindDefinition.clusterScoped(
            "certificates.k8s.io/v1", "ClusterTrustBundle", "clustertrustbundles")
        .traits(
            VersionChange.CERTIFICATE_GENERATIONS.isIn(features)
                ? traits.withGeneration("spec")
                : traits)
        .nameRule(ObjectNameRule.BY_KIND_RULES)
        .metadataChecks("", AS_NEW, AS_CHANGED)
        .rules(new ClusterTrustBundleRules())
        .fieldLabels(FieldLabels.of("metadata.name", "spec.signerName"))
        .table(
            ClusterTrustBundleKind.class,
            bundle -> row(bundle.name(), bundle.textOr(NONE, "spec", "signerName")));
  }
}
