package io.binnacle.kernel.strategy;

import static java.util.Map.entry;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;

/// The strategies of the built-in resources, by `resource.group`. Immutable and thread-safe.
public final class BuiltInStrategies {
  /// Creates the strategies of the resources that need more than their traits.
  private final Map<String, Function<KindTraits, Strategy>> factories;

  /// @param addressRules validates the addresses of a Service; the second argument is the stored
  ///   Service, or an empty object on creation
  public BuiltInStrategies(BiFunction<ObjectValue, ObjectValue, List<FieldError>> addressRules) {
    this.factories =
        Map.ofEntries(
            entry("services", traits -> new ServiceStrategy(traits, addressRules)),
            entry("namespaces", NamespaceStrategy::new),
            entry("nodes", NodeStrategy::new),
            entry("pods", PodStrategy::new),
            entry("secrets", SecretStrategy::new),
            entry("persistentvolumes", PersistentVolumeStrategy::new),
            entry("persistentvolumeclaims", PersistentVolumeClaimStrategy::new),
            entry("events", EventStrategy::new),
            entry("events.events.k8s.io", EventStrategy::new),
            entry("serviceaccounts", ServiceAccountStrategy::new),
            entry("limitranges", LimitRangeStrategy::new),
            entry("daemonsets.apps", DaemonSetStrategy::new),
            entry("leases.coordination.k8s.io", LeaseStrategy::new),
            entry("apiservices.apiregistration.k8s.io", ApiServiceStrategy::new),
            entry(
                "customresourcedefinitions.apiextensions.k8s.io",
                CustomResourceDefinitionStrategy::new),
            entry("jobs.batch", JobStrategy::new),
            entry("endpointslices.discovery.k8s.io", EndpointSliceStrategy::new),
            entry("resourceslices.resource.k8s.io", ResourceSliceStrategy::new),
            entry(
                "resourceclaims.resource.k8s.io",
                traits ->
                    new ResourceClaimStrategy(traits, List.of("spec", "devices", "requests"))),
            entry(
                "resourceclaimtemplates.resource.k8s.io",
                traits ->
                    new ResourceClaimStrategy(
                        traits, List.of("spec", "spec", "devices", "requests"))),
            entry(
                "certificatesigningrequests.certificates.k8s.io",
                CertificateSigningRequestStrategy::new));
  }

  /// Returns the strategy of a resource.
  public Strategy of(String qualifiedResource) {
    return factories
        .getOrDefault(qualifiedResource, PlainStrategy::new)
        .apply(BuiltInTraits.of(qualifiedResource));
  }
}
