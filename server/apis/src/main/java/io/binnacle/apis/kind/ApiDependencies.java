package io.binnacle.apis.kind;

import io.binnacle.apis.allocation.AllocationSources;
import io.binnacle.apis.allocation.IpFamily;
import io.binnacle.apis.allocation.NodePortRange;
import io.binnacle.apis.allocation.ServiceIpRanges;
import io.binnacle.apis.allocation.StoredAllocations;
import io.binnacle.apis.allocation.StoredServiceIpRanges;
import io.binnacle.apis.proxy.ConnectSteps;
import io.binnacle.apis.proxy.KubeletLocator;
import io.binnacle.apis.proxy.ProxyBackends;
import io.binnacle.apis.proxy.ProxySettings;
import io.binnacle.apis.review.AccessReviews;
import io.binnacle.apis.token.TokenRequests;
import io.binnacle.clients.http.Proxy;
import io.binnacle.kernel.engine.ResourceEngine;
import io.binnacle.kernel.registry.ObjectVersion;
import io.binnacle.kernel.registry.ResourceVersions;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.Meters;
import io.binnacle.spi.authorization.AccessRequest.ResourceAccess;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.storage.Deadline;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// The parts of one server from which the built-in kinds create their operations.
///
/// @param families the IP families of Services, the default one first
/// @param denialReason returns why a user is not authorized; empty when the user is authorized
/// @param storeProblem the current error of the store, if any
/// @param meters for metrics with the names of kube-apiserver's
public record ApiDependencies(
    ResourceEngine engine,
    List<IpFamily> families,
    NodePortRange nodePorts,
    Function<ResourceAccess, Optional<String>> denialReason,
    AccessReviews reviews,
    TokenRequests tokens,
    ProxySettings proxySettings,
    Supplier<Optional<String>> storeProblem,
    Meters meters,
    Clock clock,
    RandomGenerator random) {
  public ApiDependencies {
    families = List.copyOf(families);
  }

  public StoredAllocations allocations() {
    return new StoredAllocations(engine.store(), engine.catalog().get(), clock, random);
  }

  public Proxy proxy() {
    return proxySettings.proxy();
  }

  public ConnectSteps connectSteps() {
    return new ConnectSteps(engine.catalog(), engine.store(), engine.admission());
  }

  public KubeletLocator kubelets() {
    return new KubeletLocator(
        connectSteps(), proxySettings.addressTypes(), proxySettings.ownKubelets());
  }

  public ProxyBackends proxyBackends() {
    return new ProxyBackends(
        connectSteps(),
        kubelets(),
        proxySettings.ownKubelets(),
        proxySettings.hollowPods(),
        families.getFirst(),
        random);
  }

  public ClusterLookups lookups() {
    ServiceIpRanges ranges = new StoredServiceIpRanges(engine.store(), engine.catalog().get());
    return new ClusterLookups(
        new AllocationSources(families, ranges, nodePorts, allocations(), random),
        this::allowsAdminAccess,
        denialReason,
        (resource, key) -> find(resource, key, ResourceVersions.NEWEST).map(ObjectVersion::value));
  }

  /// Reads an object of a built-in resource.
  ///
  /// @param version the resourceVersion, such as [ResourceVersions#CACHED]
  public Optional<ObjectVersion> find(
      GroupVersionResource resource, ObjectKey key, String version) {
    ResourceDefinition definition = engine.catalog().get().find(resource).orElseThrow();
    return engine.store().get(definition, key, version, Deadline.usual());
  }

  private boolean allowsAdminAccess(String name) {
    return find(
            GroupVersionResource.core("namespaces"),
            new ObjectKey("", name),
            ResourceVersions.NEWEST)
        .flatMap(namespace -> namespace.labels().text("resource.kubernetes.io/admin-access"))
        .filter("true"::equals)
        .isPresent();
  }
}
