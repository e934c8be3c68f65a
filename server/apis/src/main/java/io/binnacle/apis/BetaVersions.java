package io.binnacle.apis;

import io.binnacle.apis.certificates.PodCertificateRequestV1beta1;
import io.binnacle.apis.kind.BetaVersion;
import io.binnacle.apis.resource.DeviceTaintRuleKind;
import io.binnacle.apis.resource.ResourceSliceKind;
import io.binnacle.apis.resource.ResourceV1beta1;
import io.binnacle.spi.model.KubernetesFeatures;
import java.util.List;

/// Registers the beta versions of stable kinds. The table of resources tells which Kubernetes
/// versions have them.
final class BetaVersions {
  private static final String ADMISSION = "admissionregistration.k8s.io/v1beta1";
  private static final String CERTIFICATES = "certificates.k8s.io/v1beta1";
  private static final String MIGRATION = "storagemigration.k8s.io/v1beta1";
  private static final String NETWORKING = "networking.k8s.io/v1beta1";
  private static final String RESOURCE_1 = "resource.k8s.io/v1beta1";
  private static final String RESOURCE_2 = "resource.k8s.io/v1beta2";
  private static final String STORAGE = "storage.k8s.io/v1beta1";

  private BetaVersions() {}

  /// Returns those that are enabled, in discovery order.
  static List<BetaVersion> enabledIn(KubernetesFeatures features) {
    boolean hasAny = features.resources().stream().anyMatch(r -> r.version().contains("beta"));
    return hasAny
        ? all(features).stream().filter(beta -> features.serves(beta.address())).toList()
        : List.of();
  }

  private static List<BetaVersion> all(KubernetesFeatures features) {
    return List.of(
        BetaVersion.of(CERTIFICATES, "clustertrustbundles", 37).namingReplacement(),
        BetaVersion.of(CERTIFICATES, "podcertificaterequests", 37)
            .namingReplacement()
            .with(kind -> kind.conversion(new PodCertificateRequestV1beta1())),
        BetaVersion.of(NETWORKING, "ipaddresses", 34),
        BetaVersion.of(NETWORKING, "servicecidrs", 34),
        BetaVersion.of(STORAGE, "volumeattributesclasses", 34).namingReplacement(),
        BetaVersion.of(ADMISSION, "mutatingadmissionpolicies", 37).namingReplacement(),
        BetaVersion.of(ADMISSION, "mutatingadmissionpolicybindings", 37).namingReplacement(),
        BetaVersion.of(RESOURCE_2, "deviceclasses", 36),
        BetaVersion.of(RESOURCE_2, "devicetaintrules", 39).with(DeviceTaintRuleKind::inV1beta2),
        BetaVersion.of(RESOURCE_2, "resourceclaims", 36),
        BetaVersion.of(RESOURCE_2, "resourceclaimtemplates", 36),
        BetaVersion.of(RESOURCE_2, "resourceslices", 36)
            .with(kind -> ResourceSliceKind.withSelectors(kind, features)),
        BetaVersion.of(RESOURCE_1, "deviceclasses", 35),
        BetaVersion.of(RESOURCE_1, "resourceclaims", 35).with(ResourceV1beta1::claims),
        BetaVersion.of(RESOURCE_1, "resourceclaimtemplates", 35)
            .with(ResourceV1beta1::claimTemplates),
        BetaVersion.of(RESOURCE_1, "resourceslices", 35)
            .with(kind -> ResourceV1beta1.slices(ResourceSliceKind.withSelectors(kind, features))),
        BetaVersion.of(MIGRATION, "storageversionmigrations", 37).namingReplacement());
  }
}
