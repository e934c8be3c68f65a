package io.binnacle.controllers.quota;

import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.kinds.quota.Evaluator;
import io.binnacle.kinds.quota.EvaluatorRegistry;
import io.binnacle.kinds.quota.QuotaScope;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ApiResource;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.Quantity;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.core.v1.PersistentVolumeClaim;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.Service;
import io.binnacle.views.resource.v1.ResourceClaim;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/// The resources that quotas limit. Most are only counted and can be of any kind: they are watched
/// from the time when a quota first names them. Thread-safe.
final class MeasuredResources implements AutoCloseable {
  private static final Set<String> NEEDED_VERBS = Set.of("create", "delete", "list", "watch");

  /// The resources of which more is measured than the number of objects.
  private static final List<GroupVersionResource> IN_DETAIL =
      List.of(
          Pod.TYPE.resource(),
          Service.TYPE.resource(),
          PersistentVolumeClaim.TYPE.resource(),
          ResourceClaim.TYPE.resource());

  private final PluginContext context;
  private final EvaluatorRegistry evaluators;
  private final BiConsumer<String, Evaluator> deletions;
  private final Map<GroupVersionResource, ObjectReader.Following> followed = new HashMap<>();

  /// A resource and what is measured of its objects.
  record Measured(GroupVersionResource resource, Evaluator evaluator) {}

  /// @param deletions called with the namespace and the evaluator of each deleted object that is
  ///   only counted
  MeasuredResources(PluginContext context, BiConsumer<String, Evaluator> deletions) {
    this.context = context;
    this.evaluators =
        new EvaluatorRegistry(
            context.kubernetesFeatures(), context.clock(), new DeviceClassAndPodCache(context));
    this.deletions = deletions;
  }

  /// Returns the resources of which more is measured than the number of objects.
  List<Measured> inDetail() {
    return IN_DETAIL.stream()
        .map(resource -> new Measured(resource, evaluators.find(resource).orElseThrow()))
        .toList();
  }

  /// Returns the resources that a quota limits.
  List<Measured> limitedBy(Quota quota) throws SpiException {
    List<Measured> limited = new ArrayList<>();
    for (Measured measured : inDetail()) {
      if (quota.limits(measured.evaluator())) {
        limited.add(measured);
      }
    }
    for (ApiResource resource : context.apiResources()) {
      Optional<Evaluator> count =
          isOnlyCounted(resource) ? evaluators.find(resource.address()) : Optional.empty();
      if (count.filter(quota::limits).isPresent()) {
        follow(resource.address(), count.get());
        limited.add(new Measured(resource.address(), count.get()));
      }
    }
    return limited;
  }

  /// Returns the usage of the aggregated resources that a quota limits.
  ///
  /// @param failures receives the errors of those that cannot be read
  ResourceList aggregatedUsage(Quota quota, ControllerClient client, List<SpiException> failures)
      throws SpiException {
    // As for other counts, no object matches a scope.
    boolean hasScopes = !QuotaScope.ofQuota(quota.stored().json()).isEmpty();
    List<ApiResource> local = context.apiResources();
    ResourceList used = ResourceList.none();
    for (String name : quota.limitedNames()) {
      try {
        Optional<Long> count =
            new AggregatedObjectCounter(client).count(name, quota.namespace(), local);
        if (count.isPresent()) {
          used = used.with(name, Quantity.of(hasScopes ? 0 : count.get()));
        }
      } catch (SpiException e) {
        failures.add(e);
      }
    }
    return used;
  }

  static boolean isCountable(ApiResource resource) {
    return resource.namespaced() && resource.verbs().containsAll(NEEDED_VERBS);
  }

  private boolean isOnlyCounted(ApiResource resource) {
    return isCountable(resource) && !evaluators.canUpdateChangeUsage(resource.address());
  }

  private synchronized void follow(GroupVersionResource resource, Evaluator count)
      throws SpiException {
    if (!followed.containsKey(resource)) {
      followed.put(resource, context.objects().follow(resource, new Observer(count)));
    }
  }

  /// Reports deletions. New objects have been counted when they were admitted.
  private final class Observer implements ObjectReader.Observer {
    private final Evaluator count;

    Observer(Evaluator count) {
      this.count = count;
    }

    /// An update changes no count.
    @Override
    public Set<String> observedFields() {
      return Set.of("metadata.uid");
    }

    @Override
    public boolean readsOtherFields() {
      return false;
    }

    @Override
    public void changed(ObjectKey key, ObjectValue object) {}

    @Override
    public void removed(ObjectKey key) {
      deletions.accept(key.namespace(), count);
    }
  }

  @Override
  public synchronized void close() {
    followed.values().forEach(ObjectReader.Following::close);
    followed.clear();
  }
}
