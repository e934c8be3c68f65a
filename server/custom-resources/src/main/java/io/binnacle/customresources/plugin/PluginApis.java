package io.binnacle.customresources.plugin;

import io.binnacle.apis.apiextensions.PluginConversion;
import io.binnacle.customresources.CustomResource;
import io.binnacle.customresources.PluginOperations;
import io.binnacle.customresources.ServedCrds;
import io.binnacle.customresources.conversion.CustomResourceConverter;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.catalog.ServedResource;
import io.binnacle.kernel.engine.ResourceEngine;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.kernel.operation.Operation;
import io.binnacle.kernel.operation.ResourceHandlers.Route;
import io.binnacle.kernel.operation.Verb;
import io.binnacle.kernel.rendering.ComputedRendering;
import io.binnacle.kernel.resource.GroupResource;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.api.ComputedResource;
import io.binnacle.spi.api.Subresource;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.ObjectValue;
import java.time.Clock;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/// Puts the APIs of plugins into the catalog, together with the resources of CRDs. Thread-safe.
///
/// A computed resource yields to a CRD of its name or kind, whose stored objects must stay
/// reachable. It also yields to an APIService for any of its versions, and then in all of them:
/// otherwise `kubectl top` would prefer a computed `v1` to a metrics-server that has `v1beta1`.
public final class PluginApis implements ServedCrds.Plugins {
  private final ResourceEngine engine;
  private final ComputedRendering rendering;
  private final KubernetesVersion kubernetes;
  private final Predicate<GroupVersionResource> mayBeAggregated;
  private final List<Computed> computed;
  private final Map<GroupVersionResource, PluginOperations> subresources = new HashMap<>();
  private final Map<String, CustomResourceConverter> converters = new HashMap<>();

  /// The resources of CRDs that have any. Guarded by this.
  private final NavigableMap<GroupResource, List<CustomResource>> ofCrds = new TreeMap<>();

  private record Computed(String extension, List<CustomResource> versions) {
    GroupResource name() {
      return GroupResource.of(address(versions.getFirst()));
    }

    boolean isHiddenBy(CustomResource ofCrd) {
      ResourceDefinition own = versions.getFirst().definition();
      ResourceDefinition other = ofCrd.definition();
      return own.address().group().equals(other.address().group())
          && (own.address().resource().equals(other.address().resource())
              || own.kind().kind().equals(other.kind().kind()));
    }
  }

  /// A CRD that does not fit the plugins of this server.
  public sealed interface Mismatch {
    /// The CRD selects conversion by a plugin, and none offers it.
    record MissingConversion(String crd) implements Mismatch {}

    /// A plugin offers conversion, and the CRD does not select it.
    record UnusedConversion(String crd) implements Mismatch {}

    /// The CRD has the name or the kind of a computed resource.
    record HiddenResource(String crd, String extension) implements Mismatch {}
  }

  /// @param mayBeAggregated whether another server may have the group and version of a resource.
  ///   Call [#update] when that changes
  public PluginApis(
      ApiDeclarations declared,
      ResourceEngine engine,
      Predicate<GroupVersionResource> mayBeAggregated,
      Clock clock) {
    ResourceCatalog builtIn = engine.catalog().get();
    this.engine = engine;
    this.rendering = new ComputedRendering(builtIn.schemas(), clock);
    this.kubernetes = builtIn.features().version();
    this.mayBeAggregated = mayBeAggregated;
    this.computed = declared.resources().stream().map(this::computed).toList();
    declared.subresources().forEach(this::addSubresource);
    for (ApiDeclarations.OfConversion each : declared.conversions()) {
      HandlerCalls calls = new HandlerCalls(each.extension(), each.crd());
      converters.put(each.crd(), new PluginConverter(kubernetes, each.handler(), calls));
    }
  }

  private Computed computed(ApiDeclarations.OfResource declared) {
    DeclaredKind kind = declared.kind();
    HandlerOperations operations =
        new HandlerOperations(
            engine, rendering, new HandlerCalls(declared.extension(), kind.name()), kind);
    Map<Route, Operation> routes = new HashMap<>();
    if (declared.handler() instanceof ComputedResource.Getter getter) {
      routes.put(new Route(Verb.GET, ""), target -> operations.get(target, getter));
    }
    if (declared.handler() instanceof ComputedResource.Lister lister) {
      routes.put(new Route(Verb.LIST, ""), target -> operations.list(target, lister));
    }
    if (declared.handler() instanceof ComputedResource.Creator creator) {
      routes.put(new Route(Verb.CREATE, ""), target -> operations.create(target, creator));
    }
    return new Computed(
        declared.extension().name(),
        CustomResource.unstored(kubernetes, kind.crd(), new PluginOperations(routes, Map.of())));
  }

  private void addSubresource(ApiDeclarations.OfSubresource declared) {
    String name = declared.name();
    DeclaredKind kind = declared.kind();
    HandlerCalls calls = new HandlerCalls(declared.extension(), kind.name() + "/" + name);
    HandlerOperations operations = new HandlerOperations(engine, rendering, calls, kind);
    PluginOperations earlier = operationsOf(declared.parent());
    Map<Route, Operation> routes = new HashMap<>(earlier.routes());
    if (declared.handler() instanceof Subresource.Reader reader) {
      routes.put(new Route(Verb.GET, name), target -> operations.get(target, reader));
    }
    if (declared.handler() instanceof Subresource.Action action) {
      routes.put(new Route(Verb.CREATE, name), target -> operations.create(target, action));
    }
    Map<String, ServedResource> types = new HashMap<>(earlier.subresourceTypes());
    types.put(
        name, CustomResource.unstored(kubernetes, kind.crd(), PluginOperations.NONE).getFirst());
    subresources.put(declared.parent(), new PluginOperations(routes, types));
  }

  @Override
  public PluginOperations operationsOf(GroupVersionResource resource) {
    return subresources.getOrDefault(resource, PluginOperations.NONE);
  }

  /// Returns the converter for a CRD that selects conversion by a plugin.
  public CustomResourceConverter converterOf(String crd) {
    return converters.getOrDefault(crd, PluginConverter.missing(crd));
  }

  @Override
  public synchronized void serve(Map<GroupResource, List<CustomResource>> changed) {
    ofCrds.putAll(changed);
    changed.keySet().forEach(name -> ofCrds.remove(name, List.of()));
    Map<GroupResource, List<CustomResource>> next = new HashMap<>(changed);
    for (Computed resource : computed) {
      if (!ofCrds.containsKey(resource.name())) {
        next.put(resource.name(), mustYield(resource) ? List.of() : resource.versions());
      }
    }
    engine.catalog().replace(next);
  }

  /// Serves the computed resources that need not yield.
  public void update() {
    serve(Map.of());
  }

  private boolean mustYield(Computed resource) {
    String group = resource.name().group();
    return resource.versions().stream().map(PluginApis::address).anyMatch(mayBeAggregated)
        || ofCrds.subMap(GroupResource.startOf(group), GroupResource.endOf(group)).values().stream()
            .anyMatch(versions -> resource.isHiddenBy(versions.getFirst()));
  }

  private static GroupVersionResource address(CustomResource resource) {
    return resource.definition().address();
  }

  public synchronized Set<Mismatch> mismatches() {
    Set<Mismatch> found = new LinkedHashSet<>();
    for (List<CustomResource> versions : ofCrds.values()) {
      CustomResource resource = versions.getFirst();
      ObjectValue crd = resource.customResourceDefinition().orElseThrow().withoutSchemas();
      String name = Metadata.name(crd);
      boolean isSelected = PluginConversion.isSelectedBy(crd);
      if (isSelected != converters.containsKey(name)) {
        found.add(
            isSelected
                ? new Mismatch.MissingConversion(name)
                : new Mismatch.UnusedConversion(name));
      }
      computed.stream()
          .filter(each -> each.isHiddenBy(resource))
          .forEach(each -> found.add(new Mismatch.HiddenResource(name, each.extension())));
    }
    return found;
  }
}
