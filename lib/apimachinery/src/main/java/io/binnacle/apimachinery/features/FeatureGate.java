package io.binnacle.apimachinery.features;

import io.binnacle.spi.model.KubernetesFeatures;
import java.util.List;

/// The feature gates that Binnacle implements, both enabled and disabled. `gate-support.txt`
/// classifies all others.
public enum FeatureGate {
  ALLOW_UNSAFE_MALFORMED_OBJECT_DELETION("AllowUnsafeMalformedObjectDeletion"),
  ATOMIC_WRITE_VOLUME_USER_FIELDS("AtomicWriteVolumeUserFields"),
  AUTHORIZE_POD_WEBSOCKET_UPGRADE_CREATE_PERMISSION("AuthorizePodWebsocketUpgradeCreatePermission"),
  CLEARING_NOMINATED_NODE_NAME_AFTER_BINDING("ClearingNominatedNodeNameAfterBinding"),
  CLUSTER_TRUST_BUNDLE("ClusterTrustBundle", "clustertrustbundles.certificates.k8s.io"),
  CLUSTER_TRUST_BUNDLE_PROJECTION("ClusterTrustBundleProjection"),
  COMPONENT_FLAGZ("ComponentFlagz"),
  COMPONENT_STATUSZ("ComponentStatusz"),
  CONSTRAINED_IMPERSONATION("ConstrainedImpersonation"),
  CONTAINER_RESTART_RULES("ContainerRestartRules"),
  CONTAINER_STOP_SIGNALS("ContainerStopSignals"),
  CSI_SERVICE_ACCOUNT_TOKEN_SECRETS("CSIServiceAccountTokenSecrets"),
  DEPLOYMENT_REPLICA_SET_TERMINATING_REPLICAS("DeploymentReplicaSetTerminatingReplicas"),
  DRA_CONSUMABLE_CAPACITY("DRAConsumableCapacity"),
  DRA_DEVICE_BINDING_CONDITIONS("DRADeviceBindingConditions"),
  DRA_DEVICE_TAINTS("DRADeviceTaints"),
  DRA_DEVICE_TAINT_RULES("DRADeviceTaintRules"),
  DRA_EXTENDED_RESOURCE("DRAExtendedResource"),
  DRA_FRACTIONAL_CAPACITY_RANGE("DRAFractionalCapacityRange"),
  DRA_LIST_TYPE_ATTRIBUTES("DRAListTypeAttributes"),
  DRA_OPTIONAL_NODE_OPERATIONS("DRAOptionalNodeOperations"),
  DRA_PARTITIONABLE_DEVICES("DRAPartitionableDevices"),
  DRA_RESOURCE_CLAIM_GRANULAR_STATUS_AUTHORIZATION("DRAResourceClaimGranularStatusAuthorization"),
  EMPTY_DIR_VOLUME_MODE("EmptyDirVolumeMode"),
  ENV_FILES("EnvFiles"),
  EXCLUDE_ADMISSION_WEBHOOK_VIRTUAL_RESOURCES("ExcludeAdmissionWebhookVirtualResources"),
  GENERIC_WORKLOAD("GenericWorkload", "podgroups.scheduling.k8s.io", "workloads.scheduling.k8s.io"),
  GRPC_CONTAINER_PROBE_TLS("GRPCContainerProbeTLS"),
  H2C_CONTAINER_PROBE("H2CContainerProbe"),
  HOSTNAME_OVERRIDE("HostnameOverride"),
  HPA_CONFIGURABLE_TOLERANCE("HPAConfigurableTolerance"),
  HPA_GENERATION("HPAGeneration"),
  HPA_SCALE_TO_ZERO("HPAScaleToZero"),
  IMAGE_VOLUME("ImageVolume"),
  IN_PLACE_POD_LEVEL_RESOURCES_VERTICAL_SCALING("InPlacePodLevelResourcesVerticalScaling"),
  IN_PLACE_POD_VERTICAL_SCALING_INIT_CONTAINERS("InPlacePodVerticalScalingInitContainers"),
  IN_PLACE_POD_VERTICAL_SCALING_MEMORY_BACKED_VOLUMES(
      "InPlacePodVerticalScalingMemoryBackedVolumes"),
  IN_PLACE_POD_VERTICAL_SCALING_SCHEDULER_PREEMPTION(
      "InPlacePodVerticalScalingSchedulerPreemption"),
  KUBELET_IN_USER_NAMESPACE("KubeletInUserNamespace"),
  MANIFEST_BASED_ADMISSION_CONTROL_CONFIG("ManifestBasedAdmissionControlConfig"),
  MAX_UNAVAILABLE_STATEFUL_SET("MaxUnavailableStatefulSet"),
  MUTABLE_CSI_NODE_ALLOCATABLE_COUNT("MutableCSINodeAllocatableCount"),
  MUTABLE_POD_RESOURCES_FOR_SUSPENDED_JOBS("MutablePodResourcesForSuspendedJobs"),
  MUTABLE_SCHEDULING_DIRECTIVES_FOR_SUSPENDED_JOBS("MutableSchedulingDirectivesForSuspendedJobs"),
  MUTATING_ADMISSION_POLICY("MutatingAdmissionPolicy"),
  NODE_CONTROLLER_LEASE_CIRCUIT_BREAKER("NodeControllerLeaseCircuitBreaker"),
  NODE_DECLARED_FEATURES("NodeDeclaredFeatures"),
  NOMINATED_NODE_NAME_FOR_EXPECTATION("NominatedNodeNameForExpectation"),
  PERSISTENT_VOLUME_CLAIM_UNUSED_SINCE_TIME("PersistentVolumeClaimUnusedSinceTime"),
  POD_CERTIFICATE_REQUEST("PodCertificateRequest", "podcertificaterequests.certificates.k8s.io"),
  POD_LEVEL_RESOURCES_FIX_DEFAULTING("PodLevelResourcesFixDefaulting"),
  POD_LEVEL_RESOURCES_FIX_INIT_CONTAINER_LIMITS("PodLevelResourcesFixInitContainerLimits"),
  POD_LEVEL_RESOURCES_FIX_KUBELET_QOS_CLASS("PodLevelResourcesFixKubeletQOSClass"),
  POD_TOPOLOGY_LABELS_ADMISSION("PodTopologyLabelsAdmission"),
  RELAXED_SERVICE_NAME_VALIDATION("RelaxedServiceNameValidation"),
  RESOURCE_HEALTH_STATUS("ResourceHealthStatus"),
  RESOURCE_HEALTH_STATUS_MESSAGE("ResourceHealthStatusMessage"),
  RESTART_ALL_CONTAINERS_ON_CONTAINER_EXITS("RestartAllContainersOnContainerExits"),
  SELINUX_MOUNT("SELinuxMount"),
  SERVICE_CIDR_STATUS_FIELD_WIPING("ServiceCIDRStatusFieldWiping"),
  SHARDED_LIST_AND_WATCH("ShardedListAndWatch"),
  STATEFUL_SET_RECREATE_STRATEGY("StatefulSetRecreateStrategy"),
  STORAGE_CAPACITY_SCORING("StorageCapacityScoring"),
  STORAGE_VERSION_MIGRATOR(
      "StorageVersionMigrator", "storageversionmigrations.storagemigration.k8s.io"),
  STRICT_IP_CIDR_VALIDATION("StrictIPCIDRValidation"),
  VOLUME_LIMIT_SCALING("VolumeLimitScaling"),
  WATCH_CACHE_INITIALIZATION_POST_START_HOOK("WatchCacheInitializationPostStartHook"),
  WATCH_LIST_COMPRESSION("WatchListCompression"),
  WEBHOOK_ROUND_TRIP_LOAD_BALANCING("WebhookRoundTripLoadBalancing");

  private final String gateName;

  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
  private final List<String> resources;

  /// @param resources those that are served only while the gate is enabled
  FeatureGate(String gateName, String... resources) {
    this.gateName = gateName;
    this.resources = List.of(resources);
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
    return resources.contains(qualifiedResource);
  }
}
