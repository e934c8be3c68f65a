package io.binnacle.discovery;

import java.util.Map;

/// The place of an API version in discovery, as APIServices define it: higher numbers come first.
///
/// @param group the priority of its group (`groupPriorityMinimum`)
/// @param version its priority among the versions of the group (`versionPriority`)
public record ApiPriority(int group, int version) {
  /// The priority of custom resources.
  static final ApiPriority CUSTOM = new ApiPriority(1000, 100);

  /// The priorities that kube-apiserver gives to its own APIs, by `group/version`.
  private static final Map<String, ApiPriority> BUILT_IN =
      Map.ofEntries(
          Map.entry("/v1", new ApiPriority(18000, 1)),
          // Higher than the priority of any APIService.
          Map.entry("apiregistration.k8s.io/v1", new ApiPriority(20001, 0)),
          Map.entry("apps/v1", new ApiPriority(17800, 15)),
          Map.entry("events.k8s.io/v1", new ApiPriority(17750, 15)),
          Map.entry("authentication.k8s.io/v1", new ApiPriority(17700, 15)),
          Map.entry("authorization.k8s.io/v1", new ApiPriority(17600, 15)),
          Map.entry("autoscaling/v2", new ApiPriority(17500, 30)),
          Map.entry("autoscaling/v1", new ApiPriority(17500, 15)),
          Map.entry("batch/v1", new ApiPriority(17400, 15)),
          Map.entry("certificates.k8s.io/v1", new ApiPriority(17300, 15)),
          Map.entry("certificates.k8s.io/v1beta1", new ApiPriority(17300, 9)),
          Map.entry("networking.k8s.io/v1", new ApiPriority(17200, 15)),
          Map.entry("networking.k8s.io/v1beta1", new ApiPriority(17200, 9)),
          Map.entry("policy/v1", new ApiPriority(17100, 15)),
          Map.entry("rbac.authorization.k8s.io/v1", new ApiPriority(17000, 15)),
          Map.entry("storage.k8s.io/v1", new ApiPriority(16800, 15)),
          Map.entry("storage.k8s.io/v1beta1", new ApiPriority(16800, 9)),
          Map.entry("admissionregistration.k8s.io/v1", new ApiPriority(16700, 15)),
          Map.entry("admissionregistration.k8s.io/v1beta1", new ApiPriority(16700, 12)),
          Map.entry("apiextensions.k8s.io/v1", new ApiPriority(16700, 15)),
          Map.entry("scheduling.k8s.io/v1", new ApiPriority(16600, 15)),
          Map.entry("scheduling.k8s.io/v1beta1", new ApiPriority(16600, 9)),
          Map.entry("coordination.k8s.io/v1", new ApiPriority(16500, 15)),
          Map.entry("node.k8s.io/v1", new ApiPriority(16300, 15)),
          Map.entry("discovery.k8s.io/v1", new ApiPriority(16200, 15)),
          Map.entry("resource.k8s.io/v1", new ApiPriority(16200, 21)),
          Map.entry("resource.k8s.io/v1beta2", new ApiPriority(16200, 15)),
          Map.entry("resource.k8s.io/v1beta1", new ApiPriority(16200, 9)),
          Map.entry("flowcontrol.apiserver.k8s.io/v1", new ApiPriority(16100, 21)),
          Map.entry("storagemigration.k8s.io/v1", new ApiPriority(15800, 15)),
          Map.entry("storagemigration.k8s.io/v1beta1", new ApiPriority(15800, 9)));

  /// Returns the priority of an API version that this server serves.
  public static ApiPriority ofLocal(String group, String version) {
    return BUILT_IN.getOrDefault(group + "/" + version, CUSTOM);
  }
}
