package io.binnacle.apis.core.service;

import io.binnacle.apimachinery.error.WarningList;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.warning.AddressWarnings;
import io.binnacle.apis.warning.KindWarnings;
import io.binnacle.spi.model.KubernetesVersion;

/// Warns of deprecated fields and likely mistakes in a Service. Pure.
final class ServiceWarnings implements KindWarnings {
  private static final String EXTERNAL_NAME = "ExternalName";

  @Override
  public void onUpdate(ValidatedField service, ValidatedField old, WarningList warnings) {
    onCreate(service, warnings);
  }

  @Override
  public void onStatusUpdate(ValidatedField service, WarningList warnings) {
    AddressWarnings.checkLoadBalancerStatus(service, warnings);
  }

  @Override
  public void onCreate(ValidatedField service, WarningList warnings) {
    if (service
        .field("metadata", "annotations")
        .entry("service.kubernetes.io/topology-aware-hints")
        .isPresent()) {
      warnings.add(
          "annotation service.kubernetes.io/topology-aware-hints is deprecated, please use"
              + " service.kubernetes.io/topology-mode instead");
    }
    KubernetesVersion version = service.features().version();
    ValidatedField spec = service.field("spec");
    boolean external = spec.field("type").is(EXTERNAL_NAME);
    boolean headless = spec.field("type").is("ClusterIP") && spec.field("clusterIP").is("None");
    if (!spec.field("clusterIP").isEmpty() && !spec.field("clusterIP").is("None")) {
      spec.field("clusterIPs").items().forEach(ip -> AddressWarnings.checkAddress(ip, warnings));
    }
    ValidatedField externalIps = spec.field("externalIPs");
    if (headless) {
      checkHeadless(spec, warnings);
    }
    externalIps.items().forEach(ip -> AddressWarnings.checkAddress(ip, warnings));
    if (!externalIps.isEmpty()
        && !headless
        && !external
        && VersionChange.EXTERNAL_IPS_DEPRECATED.isIn(version)) {
      warnings.add(
          "spec.externalIPs is deprecated and may no longer be implemented in some clusters");
    }
    if (!spec.field("loadBalancerIP").isEmpty()) {
      AddressWarnings.checkAddress(spec.field("loadBalancerIP"), warnings);
    }
    spec.field("loadBalancerSourceRanges")
        .items()
        .forEach(range -> AddressWarnings.checkNetwork(range, warnings));
    if (external && !externalIps.isEmpty()) {
      warnings.add("spec.externalIPs is ignored when spec.type is \"ExternalName\"");
    }
    if (!external && !spec.field("externalName").isEmpty()) {
      warnings.add("spec.externalName is ignored when spec.type is not \"ExternalName\"");
    }
    if (spec.field("trafficDistribution").is("PreferClose")
        && VersionChange.PREFER_CLOSE_DEPRECATED.isIn(version)) {
      warnings.add(
          "spec.trafficDistribution: \"PreferClose\" is deprecated; use \"PreferSameZone\"");
    }
  }

  private static void checkHeadless(ValidatedField spec, WarningList warnings) {
    if (!spec.field("loadBalancerIP").isEmpty()) {
      warnings.add("spec.loadBalancerIP is ignored for headless services");
    }
    if (!spec.field("externalIPs").isEmpty()) {
      warnings.add("spec.externalIPs is ignored for headless services");
    }
    if (!spec.field("sessionAffinity").is("None")) {
      warnings.add("spec.SessionAffinity is ignored for headless services");
    }
  }
}
