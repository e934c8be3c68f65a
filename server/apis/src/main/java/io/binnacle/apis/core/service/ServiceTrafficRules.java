package io.binnacle.apis.core.service;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.allocation.Services;
import io.binnacle.apis.validation.AddressRules;
import io.binnacle.apis.validation.PortRules;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Validates traffic policies, source ranges and health check ports: the second half of
/// `validateService` of Kubernetes.
final class ServiceTrafficRules {
  private static final String SOURCE_RANGES =
      "service.beta.kubernetes.io/load-balancer-source-ranges";
  private static final String LOAD_BALANCER_ONLY = "may only be used when `type` is 'LoadBalancer'";

  private ServiceTrafficRules() {}

  static void check(ValidatedField object, ObjectValue old) {
    ValidatedField spec = object.field("spec");
    boolean isLoadBalancer = isLoadBalancer(spec);
    checkSourceRanges(object, old, isLoadBalancer);
    ValidatedField allocate = spec.field("allocateLoadBalancerNodePorts");
    if (allocate.isPresent() && !isLoadBalancer) {
      allocate.reportForbidden(LOAD_BALANCER_ONLY);
    }
    if (isLoadBalancer && !allocate.isPresent()) {
      // Upstream's path lacks `spec`.
      allocate.withPath("allocateLoadBalancerNodePorts").reportRequired();
    }
    checkLoadBalancerClass(spec);
    checkExternalTraffic(spec);
    checkInternalTraffic(spec);
    ValidatedField distribution = spec.field("trafficDistribution");
    if (distribution.isPresent()) {
      distribution.requireOneOfStrings(List.of("PreferClose", "PreferSameZone", "PreferSameNode"));
    }
  }

  static boolean isLoadBalancer(ValidatedField spec) {
    return spec.field("type").is("LoadBalancer");
  }

  private static void checkSourceRanges(
      ValidatedField object, ObjectValue old, boolean isLoadBalancer) {
    // Upstream's path has the Go name of the field.
    ValidatedField ranges =
        object.field("spec", "loadBalancerSourceRanges").withPath("spec.LoadBalancerSourceRanges");
    ValidatedField annotation = object.field("metadata", "annotations").entry(SOURCE_RANGES);
    if (ranges.size() > 0) {
      if (!isLoadBalancer) {
        ranges.reportForbidden(LOAD_BALANCER_ONLY);
      }
      Set<String> storedRanges =
          old.texts("spec", "loadBalancerSourceRanges").stream()
              .map(String::strip)
              .collect(HashTables.toSet());
      ranges.items().forEach(r -> AddressRules.checkLegacyCidr(r, r.text().strip(), storedRanges));
    } else if (annotation.isPresent()) {
      if (!isLoadBalancer) {
        annotation.reportForbidden(LOAD_BALANCER_ONLY);
      }
      Optional<String> before = old.text("metadata", "annotations", SOURCE_RANGES);
      if (!before.equals(Optional.of(annotation.text())) && !annotation.text().isBlank()) {
        for (String range : annotation.text().strip().split(",", -1)) {
          AddressRules.checkLegacyCidr(annotation, range.strip(), Set.of());
        }
      }
    }
  }

  static void checkLoadBalancerClass(ValidatedField spec) {
    ValidatedField balancerClass = spec.field("loadBalancerClass");
    if (!balancerClass.isPresent()) {
      return;
    }
    if (isLoadBalancer(spec)) {
      balancerClass.check(balancerClass::labelKeyErrors);
    } else {
      balancerClass.reportForbidden(LOAD_BALANCER_ONLY);
    }
  }

  private static void checkExternalTraffic(ValidatedField spec) {
    ValidatedField policy = spec.field("externalTrafficPolicy");
    if (!isExternallyAccessible(spec)) {
      if (!policy.isEmpty()) {
        policy.reportInvalid(
            "may only be set for externally-accessible services", policy.jsonText());
      }
    } else if (policy.requireNonEmpty()) {
      policy.requireOneOf(Services.TRAFFIC_POLICIES);
    }
    ValidatedField port = spec.field("healthCheckNodePort");
    if (needsHealthCheckPort(spec)) {
      if (port.requireNonEmpty()) {
        PortRules.checkNumber(port);
      }
    } else if (!port.isEmpty()) {
      port.reportInvalid(
          "may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` is 'Local'");
    }
  }

  private static boolean isExternallyAccessible(ValidatedField spec) {
    return spec.field("type").isOneOf("LoadBalancer", "NodePort")
        || (spec.field("type").is("ClusterIP") && spec.field("externalIPs").size() > 0);
  }

  static boolean needsHealthCheckPort(ValidatedField spec) {
    return isLoadBalancer(spec) && spec.field("externalTrafficPolicy").is("Local");
  }

  private static void checkInternalTraffic(ValidatedField spec) {
    ValidatedField policy = spec.field("internalTrafficPolicy");
    if (!policy.isPresent()) {
      if (spec.field("type").isOneOf("NodePort", "LoadBalancer", "ClusterIP")) {
        policy.reportRequired();
      }
    } else {
      policy.requireOneOf(Services.TRAFFIC_POLICIES);
    }
  }

  /// Checks fields that are immutable while the type of the Service is unchanged. Like upstream,
  /// validates the load balancer class once more.
  static void checkImmutable(ValidatedField spec, ValidatedField old) {
    ValidatedField balancerClass = spec.field("loadBalancerClass");
    if (isLoadBalancer(old)
        && isLoadBalancer(spec)
        && !balancerClass.value().equals(old.field("loadBalancerClass").value())) {
      balancerClass.reportInvalid("may not change once set");
    }
    checkLoadBalancerClass(spec);
    ValidatedField port = spec.field("healthCheckNodePort");
    if (needsHealthCheckPort(old)
        && needsHealthCheckPort(spec)
        && port.integer().orElse(0) != old.field("healthCheckNodePort").integer().orElse(0)) {
      port.reportForbidden("field is immutable");
    }
  }
}
