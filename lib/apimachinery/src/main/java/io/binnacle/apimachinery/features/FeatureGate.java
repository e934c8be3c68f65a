package io.binnacle.apimachinery.features;

import io.binnacle.spi.model.KubernetesFeatures;

/// The feature gates that Binnacle implements, both enabled and disabled. `gate-support.txt`
/// classifies all others.
public enum FeatureGate {
  ALLOW_UNSAFE_MALFORMED_OBJECT_DELETION("AllowUnsafeMalformedObjectDeletion"),
  CLUSTER_TRUST_BUNDLE("ClusterTrustBundle", "clustertrustbundles.certificates.k8s.io"),
  CLUSTER_TRUST_BUNDLE_PROJECTION("ClusterTrustBundleProjection"),
  DRA_DEVICE_TAINT_RULES("DRADeviceTaintRules", "devicetaintrules.resource.k8s.io"),
  EXCLUDE_ADMISSION_WEBHOOK_VIRTUAL_RESOURCES("ExcludeAdmissionWebhookVirtualResources"),
  HPA_GENERATION("HPAGeneration"),
  HPA_SCALE_TO_ZERO("HPAScaleToZero"),
  KUBELET_IN_USER_NAMESPACE("KubeletInUserNamespace"),
  MANIFEST_BASED_ADMISSION_CONTROL_CONFIG("ManifestBasedAdmissionControlConfig"),
  MAX_UNAVAILABLE_STATEFUL_SET("MaxUnavailableStatefulSet"),
  NODE_CONTROLLER_LEASE_CIRCUIT_BREAKER("NodeControllerLeaseCircuitBreaker"),
  PERSISTENT_VOLUME_CLAIM_UNUSED_SINCE_TIME("PersistentVolumeClaimUnusedSinceTime"),
  POD_CERTIFICATE_REQUEST("PodCertificateRequest", "podcertificaterequests.certificates.k8s.io"),
  POD_LEVEL_RESOURCES_FIX_DEFAULTING("PodLevelResourcesFixDefaulting"),
  POD_LEVEL_RESOURCES_FIX_KUBELET_QOS_CLASS("PodLevelResourcesFixKubeletQOSClass"),
  SELINUX_MOUNT("SELinuxMount"),
  STORAGE_CAPACITY_SCORING("StorageCapacityScoring"),
  STORAGE_VERSION_MIGRATOR(
      "StorageVersionMigrator", "storageversionmigrations.storagemigration.k8s.io"),
  VOLUME_LIMIT_SCALING("VolumeLimitScaling"),
  WATCH_LIST_COMPRESSION("WatchListCompression"),
  WEBHOOK_ROUND_TRIP_LOAD_BALANCING("WebhookRoundTripLoadBalancing");

  private final String gateName;
  private final String resource;

  FeatureGate(String gateName) {
    this(gateName, "");
  }

  /// @param resource a resource that is served only while the gate is enabled
  FeatureGate(String gateName, String resource) {
    this.gateName = gateName;
    this.resource = resource;
  }

  /// Returns the name in `--feature-gates`.
  public String gateName() {
    return gateName;
  }

  public boolean isEnabledIn(KubernetesFeatures features) {
    return features.isEnabled(gateName);
  }

  /// Returns whether the gate decides if a resource, such as `deployments.apps`, is served.
  boolean guards(String qualifiedResource) {
    return resource.equals(qualifiedResource);
  }
}
