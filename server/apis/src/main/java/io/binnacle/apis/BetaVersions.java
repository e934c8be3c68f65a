package io.binnacle.apis;

import io.binnacle.apis.kind.BetaVersion;
import java.util.List;

/// Registers the beta versions of stable kinds, in discovery order. The table of resources tells
/// which Kubernetes versions have them.
final class BetaVersions {
  private static final String ADMISSION = "admissionregistration.k8s.io/v1beta1";
  private static final String CERTIFICATES = "certificates.k8s.io/v1beta1";
  private static final String MIGRATION = "storagemigration.k8s.io/v1beta1";
  private static final String NETWORKING = "networking.k8s.io/v1beta1";
  private static final String RESOURCE_2 = "resource.k8s.io/v1beta2";
  private static final String STORAGE = "storage.k8s.io/v1beta1";

  static final List<BetaVersion> ALL =
      List.of(
          BetaVersion.of(CERTIFICATES, "clustertrustbundles", 37).namingReplacement(),
          BetaVersion.of(NETWORKING, "ipaddresses", 34),
          BetaVersion.of(NETWORKING, "servicecidrs", 34),
          BetaVersion.of(STORAGE, "volumeattributesclasses", 34).namingReplacement(),
          BetaVersion.of(ADMISSION, "mutatingadmissionpolicies", 37).namingReplacement(),
          BetaVersion.of(ADMISSION, "mutatingadmissionpolicybindings", 37).namingReplacement(),
          BetaVersion.of(RESOURCE_2, "deviceclasses", 36),
          BetaVersion.of(RESOURCE_2, "devicetaintrules", 39),
          BetaVersion.of(RESOURCE_2, "resourceclaims", 36),
          BetaVersion.of(RESOURCE_2, "resourceclaimtemplates", 36),
          BetaVersion.of(RESOURCE_2, "resourceslices", 36),
          BetaVersion.of(MIGRATION, "storageversionmigrations", 37).namingReplacement());

  private BetaVersions() {}
}
