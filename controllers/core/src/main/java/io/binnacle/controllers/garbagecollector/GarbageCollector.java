package io.binnacle.controllers.garbagecollector;

import java.util.concurrent.atomic.AtomicBoolean;
import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.controllers.common.ConcurrentCalls;
import io.binnacle.controllers.common.QueueingController;
import io.binnacle.spi.Lifecycle;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.AnyObject;
import io.binnacle.views.apiextensions.v1.CustomResourceDefinition;
import io.binnacle.views.apiregistration.v1.APIService;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedInformer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// Deletes objects whose owners are gone, and removes the finalizers `foregroundDeletion` and
/// `orphan` when the dependents of an object have been deleted or released.
///
/// The keys that it reconciles are those of [GraphNode#queueKey], and the names of aggregated API
/// groups, which have no slash.
public final class GarbageCollector extends QueueingController implements Lifecycle {
  /// The key whose reconciliation reads the served kinds again.
  private static final ObjectKey SERVED_KINDS = new ObjectKey("", "");

  private static final Duration OBSERVATION_DELAY = Duration.ofSeconds(1);
  private static final Duration REMOVAL_TIMEOUT = Duration.ofSeconds(5);

  private final AbsentOwners absent = new AbsentOwners();
  private final OwnerGraph graph;
  private final ServedKinds kinds;
  private final AggregatedKinds aggregated;
  private final OwnerLookup owners;
  private final CustomKinds customKinds;

  /// The objects with an owner of a kind that is not served.
  private final Set<ObjectKey> withUnknownOwner = ConcurrentHashMap.newKeySet();

  private final AtomicBoolean isRefreshPostponed = new AtomicBoolean();

  public GarbageCollector(PluginContext context) {
    this.graph =
        new OwnerGraph(
            node -> queue.add(node.queueKey()), node -> withUnknownOwner.contains(node.queueKey()));
    this.kinds =
        new ServedKinds(context::apiResources, context.objects(), REMOVAL_TIMEOUT, graph, absent);
    TypedInformer<APIService> apiServices = TypedInformer.of(context, APIService.TYPE);
    this.aggregated = new AggregatedKinds(apiServices::list, this::isLocal, graph);
    this.owners = new OwnerLookup(graph, kinds, aggregated, absent, context.kubernetesFeatures());
    this.customKinds = new CustomKinds(context::apiResources);
  }

  private boolean isLocal(String kind) {
    return kinds.find(kind).isPresent();
  }

  @Override
  public void start() throws SpiException {
    kinds.refresh();
  }

  @Override
  public void close() {
    kinds.close();
  }

  @Override
  public List<Trigger> triggers() {
    return List.of(
        Triggers.onChange(
            CustomResourceDefinition.TYPE,
            (before, after) -> {
              customKinds.changed(before, after);
              Duration period = customKinds.batchPeriod();
              if (period.isZero()) {
                return List.of(SERVED_KINDS);
              }
              isRefreshPostponed.set(true);
              queue.addAfter(SERVED_KINDS, period);
              return List.of();
            }),
        Triggers.onChange(
            APIService.TYPE,
            (before, after) ->
                Stream.concat(before.stream(), after.stream())
                    .flatMap(apiService -> AggregatedKinds.groupOf(apiService).stream())
                    .map(group -> new ObjectKey("", group))
                    .toList()));
  }

  /// More than upstream's 20, since each deletion mostly waits for the store.
  @Override
  public int workers() {
    return 50;
  }

  @Override
  public Result reconcile(ObjectKey key, TypedClient client)
      throws SpiException, InterruptedException {
    if (key.equals(SERVED_KINDS)) {
      return refreshKinds();
    }
    if (!key.name().contains("/")) {
      return pollGroup(key.name(), client.untyped());
    }
    if (isRefreshPostponed.getAndSet(false)) {
      // The object may have dependents of a new kind.
      refreshKinds();
    }
    kinds.awaitSync();
    Optional<GraphNode> node = graph.find(key);
    if (node.isEmpty()) {
      withUnknownOwner.remove(key);
      return new Result.Done();
    }
    if (node.get().deletion() != Deletion.NONE) {
      owners.warnOfOtherNamespaces(node.get(), client.untyped());
    }
    return switch (node.get().deletion()) {
      case NONE -> check(node.get(), client.untyped());
      case ORPHANS_DEPENDENTS -> {
        orphanDependents(node.get(), client.untyped());
        yield new Result.Done();
      }
      case DELETES_DEPENDENTS -> {
        // In this order, a dependent that arrives meanwhile cannot block without being queued.
        if (graph.isBlocked(node.get().uid())) {
          graph.queueLateDependents(node.get().uid());
        } else {
          new ObjectWrites(client.untyped()).removeFinalizer(node.get(), Deletion.FOREGROUND);
        }
        yield new Result.Done();
      }
      case IN_BACKGROUND -> new Result.Done();
    };
  }

  private Result refreshKinds() throws SpiException {
    if (kinds.refresh()) {
      retryUnknownOwners();
    }
    return customKinds.areServed()
        ? new Result.Done()
        : new Result.Again(CustomKinds.SERVING_DELAY.plus(customKinds.batchPeriod()));
  }

  private Result pollGroup(String group, ControllerClient client) {
    if (aggregated.poll(group, client)) {
      retryUnknownOwners();
    }
    return aggregated.isRegistered(group)
        ? new Result.Again(AggregatedKinds.POLL_PERIOD)
        : new Result.Done();
  }

  private void retryUnknownOwners() {
    Set<ObjectKey> retried = HashTables.setOf(withUnknownOwner);
    withUnknownOwner.removeAll(retried);
    retried.forEach(queue::add);
  }

  /// Deletes an object if none of its owners exists.
  private Result check(GraphNode node, ControllerClient client) throws SpiException {
    // Added before the lookup, so that a kind that appears during the lookup causes a retry.
    withUnknownOwner.add(node.queueKey());
    Map<OwnerRef, OwnerState> states = new LinkedHashMap<>();
    for (OwnerRef reference : node.owners()) {
      states.put(reference, owners.stateOf(node, reference, client));
    }
    if (states.containsValue(OwnerState.UNKNOWN)) {
      return new Result.Done();
    }
    Verdict verdict = Verdict.of(states, graph.hasDependents(node.uid()), node.deletionPolicy());
    if (!(verdict instanceof Verdict.Keep)) {
      owners.checkVersions(node, states, client);
    }
    withUnknownOwner.remove(node.queueKey());
    switch (verdict) {
      case Verdict.Keep() -> {}
      case Verdict.Release(Set<String> released) ->
          new ObjectWrites(client).release(node, released);
      case Verdict.Delete(String policy) -> {
        ObjectWrites writes = new ObjectWrites(client);
        boolean isInCycle = states.containsValue(OwnerState.DELETES_DEPENDENTS) && isInCycle(node);
        writes.delete(
            isInCycle ? writes.unblockOwners(node) : writes.withNewestVersion(node), policy);
      }
    }
    return states.containsValue(OwnerState.UNOBSERVED)
        ? new Result.Again(observationDelay(node))
        : new Result.Done();
  }

  /// An aggregated owner reaches the graph only with the next poll, if it can be listed at all.
  private Duration observationDelay(GraphNode node) {
    return node.owners().stream()
            .anyMatch(owner -> aggregated.find(graph.kindOf(owner)).isPresent())
        ? AggregatedKinds.POLL_PERIOD
        : OBSERVATION_DELAY;
  }

  /// Whether an object that blocks its owner's deletion may wait for that deletion itself.
  private boolean isInCycle(GraphNode node) {
    return node.owners().stream().anyMatch(OwnerRef::blocksDeletion)
        && graph.dependentsOf(node.uid()).stream()
            .anyMatch(dependent -> dependent.deletion() == Deletion.DELETES_DEPENDENTS);
  }

  private void orphanDependents(GraphNode owner, ControllerClient client)
      throws SpiException, InterruptedException {
    ObjectWrites writes = new ObjectWrites(client);
    Set<String> released = Set.of(owner.uid());
    ConcurrentCalls.forEach(
            graph.dependentsOf(owner.uid()), dependent -> writes.release(dependent, released))
        .check();
    // A dependent that keeps its reference is deleted as soon as it appears in the graph.
    List<Kind> incomplete = new ArrayList<>(aggregated.collectable(client));
    incomplete.addAll(kinds.possiblyIncomplete(customKinds::hasUsedConversionWebhook));
    for (Kind kind : incomplete) {
      ConcurrentCalls.forEach(
              fetchDependents(owner, kind, client),
              dependent -> writes.release(dependent, released))
          .check();
    }
    writes.removeFinalizer(owner, Deletion.ORPHAN);
  }

  /// Reads the dependents of one kind from the API server instead of the graph.
  private static List<GraphNode> fetchDependents(
      GraphNode owner, Kind kind, ControllerClient client) throws ApiFailure {
    String namespace = owner.key().namespace();
    if (!kind.isNamespaced() && !namespace.isEmpty()) {
      return List.of();
    }
    try {
      return client.fetchAll(kind.resource(), namespace, "").stream()
          .map(object -> GraphNode.of(kind, AnyObject.of(object).key(), object))
          .filter(node -> node.hasOwner(owner.uid()))
          .toList();
    } catch (ApiFailure e) {
      client.recordEvent(
          owner.toReference(),
          EventType.WARNING,
          "OrphaningDelayed",
          "Deletion waits until dependents of the kind %s can be listed: %s"
              .formatted(kind.name(), e.getMessage()));
      throw e;
    }
  }
}
