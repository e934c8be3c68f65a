package io.binnacle.apis.certificates;

import static io.binnacle.apimachinery.table.PrintedObject.row;

import io.binnacle.apimachinery.table.PrintedObject;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.defaults.TypeDefault;
import io.binnacle.apis.kind.FieldLabels;
import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.value.Value;
import java.time.Duration;
import java.util.List;

/// The kind PodCertificateRequest of `certificates.k8s.io/v1`.
public final class PodCertificateRequestKind {
  private PodCertificateRequestKind() {}

  public static KindBuilder definition(KubernetesFeatures features) {
    KindTraits plain =
        KindTraits.plain()
            .withStatus(KindTraits.StatusRule.SEPARATE, KindTraits.StatusMetadata.VERSION_ONLY)
            .withResourceVersionRequired();
    return KindDefinition.namespaced(
            "certificates.k8s.io/v1", "PodCertificateRequest", "podcertificaterequests")
        .statusSubresource()
        .traits(
            VersionChange.CERTIFICATE_GENERATIONS.isIn(features)
                ? plain.withGeneration("spec")
                : plain)
        .strategyWithLookups(
            (traits, cluster) -> new PodCertificateRequestStrategy(traits, cluster, features))
        .defaults(
            TypeDefault.constant(
                "certificates.v1.PodCertificateRequestSpec",
                "maxExpirationSeconds",
                Duration.ofDays(1).toSeconds()))
        .hidden(PodCertificateRequestV1beta1.betaFields())
        .rules(new PodCertificateRequestRules())
        .fieldLabels(
            FieldLabels.of("metadata.name", "spec.signerName", "spec.podName", "spec.nodeName"))
        .table(PodCertificateRequestKind.class, PodCertificateRequestKind::cells);
  }

  private static List<Value> cells(PrintedObject request) {
    return row(
        request.name(),
        request.text("spec", "podName"),
        request.text("spec", "serviceAccountName"),
        request.text("spec", "nodeName"),
        request.text("spec", "signerName"),
        PodCertificateStatusRules.outcome(request.object()).orElse("Pending"),
        request.labels("spec", "unverifiedUserAnnotations"));
  }
}
