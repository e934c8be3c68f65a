package io.binnacle.controllers.garbagecollector;

import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ApiResource;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// The kinds that the server serves, which change with the CustomResourceDefinitions. Observes the
/// objects of each kind. Thread-safe.
final class ServedKinds implements AutoCloseable {
  /// There are many Events, and they have no owners.
  private static final Set<String> IGNORED = Set.of("events", "events.events.k8s.io");

  private static final Duration SYNC_TIMEOUT = Duration.ofSeconds(30);

  private final Supplier<List<ApiResource>> resources;
  private final ObjectReader objects;
  private final Duration removalTimeout;
  private final OwnerGraph graph;
  private final AbsentOwners absent;
  private final Map<String, ObservedKind> observedKinds = new HashMap<>();
  private volatile Map<String, Kind> kinds = Map.of();
  private volatile Set<String> dormantKinds = Set.of();
  private volatile List<ResourceObserver> observers = List.of();

  private record ObservedKind(
      Kind kind,
      boolean isDormant,
      ResourceObserver observer,
      ObjectReader.Following subscription) {}

  /// @param resources returns what the server serves now
  /// @param removalTimeout how long to wait for the reports that the objects of a deleted
  ///   definition are gone
  ServedKinds(
      Supplier<List<ApiResource>> resources,
      ObjectReader objects,
      Duration removalTimeout,
      OwnerGraph graph,
      AbsentOwners absent) {
    this.resources = resources;
    this.objects = objects;
    this.removalTimeout = removalTimeout;
    this.graph = graph;
    this.absent = absent;
  }

  /// Reads again which kinds the server serves.
  ///
  /// @return whether they have changed
  synchronized boolean refresh() throws SpiException {
    Map<String, Kind> served = new HashMap<>();
    Map<String, Kind> collectable = new HashMap<>();
    Set<String> dormant = new HashSet<>();
    for (ApiResource resource : resources.get()) {
      Kind kind = Kind.of(resource);
      if (Kind.isDormant(resource)) {
        dormant.add(kind.name());
      }
      served.put(kind.name(), kind);
      if (Kind.isCollectable(resource)
          && !IGNORED.contains(resource.address().qualifiedResource())) {
        collectable.put(kind.name(), kind);
      }
    }
    boolean hasChanged = !served.equals(kinds);
    dormantKinds = dormant;
    kinds = served;
    for (ObservedKind former : List.copyOf(observedKinds.values())) {
      // A custom kind and the dormant kind that it replaces have different objects.
      boolean isReplaced = former.isDormant() != dormant.contains(former.kind().name());
      if (isReplaced || !former.kind().equals(collectable.get(former.kind().name()))) {
        boolean isGone =
            isReplaced || (!served.containsKey(former.kind().name()) && !isServed(former.kind()));
        if (isGone
            && !former.isDormant()
            && !CustomKinds.isDefinedButUnserved(former.kind(), objects)) {
          former.observer().awaitRemovals(removalTimeout);
        }
        stopFollowing(former);
        if (!isReplaced && collectable.containsKey(former.kind().name())) {
          former.observer().end();
        } else {
          former.observer().endAndRemoveObjects();
        }
      }
    }
    try {
      for (Kind kind : collectable.values()) {
        if (!observedKinds.containsKey(kind.name())) {
          follow(kind, dormant.contains(kind.name()));
        }
      }
    } finally {
      observers = observedKinds.values().stream().map(ObservedKind::observer).toList();
    }
    return hasChanged;
  }

  private void follow(Kind kind, boolean isDormant) throws SpiException {
    ResourceObserver observer = new ResourceObserver(kind, graph, absent);
    ObjectReader.Following subscription = objects.follow(kind.resource(), observer);
    observedKinds.put(kind.name(), new ObservedKind(kind, isDormant, observer, subscription));
  }

  private void stopFollowing(ObservedKind former) {
    observedKinds.remove(former.kind().name());
    former.subscription().close();
  }

  /// @param name the kind and its group, e.g. `Deployment.apps`
  Optional<Kind> find(String name) {
    Map<String, Kind> served = kinds;
    return Optional.ofNullable(served.get(name))
        .or(() -> served.values().stream().filter(kind -> kind.isNamed(name)).findFirst());
  }

  /// See [Kind#isDormant].
  boolean isDormant(Kind kind) {
    return dormantKinds.contains(kind.name());
  }

  /// Whether the server still serves a kind at the same address.
  boolean isServed(Kind kind) {
    return resources.get().stream()
        .anyMatch(resource -> resource.address().equals(kind.resource()));
  }

  /// Waits until the graph has the objects of all kinds. Without them, an object in use could be
  /// taken for garbage.
  void awaitSync() throws InterruptedException {
    for (ResourceObserver observer : observers) {
      observer.awaitSync(SYNC_TIMEOUT);
    }
  }

  /// Returns the kinds of which the graph may lack objects for a long time.
  ///
  /// @param mayStall whether the watch of a kind can stop reporting without notice
  List<Kind> possiblyIncomplete(Predicate<Kind> mayStall) {
    return observers.stream()
        .filter(observer -> !observer.isSynced() || mayStall.test(observer.kind()))
        .map(ResourceObserver::kind)
        .toList();
  }

  @Override
  public synchronized void close() {
    for (ObservedKind former : List.copyOf(observedKinds.values())) {
      stopFollowing(former);
      former.observer().end();
    }
  }
}
