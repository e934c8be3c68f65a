package io.binnacle.customresources;

import io.binnacle.apimachinery.name.ApiVersionOrder;
import io.binnacle.customresources.conversion.CustomResourceConverterFactory;
import io.binnacle.kernel.catalog.LiveCatalog;
import io.binnacle.kernel.operation.OperationDispatcher;
import io.binnacle.kernel.registry.ListVersion;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.registry.ObjectStore.WatchStart;
import io.binnacle.kernel.registry.ObjectVersion;
import io.binnacle.kernel.registry.ResourceSnapshot;
import io.binnacle.kernel.registry.ResourceVersions;
import io.binnacle.kernel.registry.StoredResource;
import io.binnacle.kernel.registry.WatchEvent;
import io.binnacle.kernel.registry.Watcher;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.kernel.time.ShutdownLogging;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Watches the CustomResourceDefinitions and serves the custom resources of those whose names are
/// accepted. Thread-safe, but only one thread calls [#start] and [#run].
public final class ServedCrds {
  static final GroupVersionResource DEFINITIONS =
      new GroupVersionResource("apiextensions.k8s.io", "v1", "customresourcedefinitions");

  private static final Logger LOG = LoggerFactory.getLogger(ServedCrds.class);
  private static final long POLL_SECONDS = 60;
  private static final long RETRY_SECONDS = 1;

  /// How long a request waits until this server serves a definition that has just been written.
  private static final Duration LONGEST_LAG = Duration.ofSeconds(1);

  /// Resources of one group and version are sorted by name, and the newest version comes first.
  private static final Comparator<GroupVersionResource> DISCOVERY_ORDER =
      Comparator.comparing(GroupVersionResource::group)
          .thenComparing(GroupVersionResource::version, ApiVersionOrder.NEWEST_LAST.reversed())
          .thenComparing(GroupVersionResource::resource);

  private final LiveCatalog catalog;
  private final ObjectStore store;
  private final CustomResourceConverterFactory converters;
  private final ResourceDefinition definitions;
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

  /// The groups of the built-in resources with their versions. No request reaches a custom resource
  /// in these versions.
  private final Map<String, List<String>> builtInGroups;

  /// Held while definitions are added, replaced or removed.
  private final ReentrantLock servingLock = new ReentrantLock();

  /// The newest definitions, by name. Guarded by `servingLock`.
  private final Map<String, ServedDefinition> newestByName = new HashMap<>();

  /// The resources of these definitions. Guarded by `servingLock`.
  private final SortedMap<GroupVersionResource, CustomResource> resources =
      new TreeMap<>(DISCOVERY_ORDER);

  /// The resources that the catalog has. Guarded by `servingLock`.
  private List<CustomResource> catalogResources = List.of();

  /// Whether the resources have changed since the store and the catalog got them. Guarded by
  /// `servingLock`.
  private boolean resourcesChanged = true;

  /// The names of the definitions that have changed since [#serve] was called. Guarded by
  /// `servingLock`.
  private final Set<String> changedNames = new HashSet<>();

  /// The watch has reported all changes up to this revision. Guarded by `servingLock`.
  private long followedRevision;

  private final ReentrantLock changeLock = new ReentrantLock();

  /// Signalled for the requests that wait for a change.
  private final Condition awaited = changeLock.newCondition();

  /// The definitions that this server serves, by name.
  private final Map<String, ServedDefinition> served = new ConcurrentHashMap<>();

  /// The names of the definitions that are being deleted.
  private final Set<String> terminating = ConcurrentHashMap.newKeySet();

  /// A definition with its resources.
  ///
  /// @param revision the revision of the definition
  /// @param withoutSchemas the definition without its schemas
  /// @param stored the definition from which the resources read their schemas
  /// @param resources the resources in all served versions; none while the names are not accepted
  /// @param deletionResource the version through which all objects can be deleted, which may not be
  ///   served; empty if built-in resources have the paths of all versions
  private record ServedDefinition(
      long revision,
      ObjectValue withoutSchemas,
      CachedCrd stored,
      List<CustomResource> resources,
      Optional<CustomResource> deletionResource) {
    /// Returns whether a newer form of the definition has the same resources.
    boolean resourcesMatch(ObjectValue newer) {
      return identity(newer).equals(identity(withoutSchemas))
          && acceptedNames(newer).equals(acceptedNames(withoutSchemas))
          && hasAcceptedNames(newer) == hasAcceptedNames(withoutSchemas);
    }

    /// Returns the metadata that identifies a spec: each change of the spec raises the generation.
    private static List<Optional<Value>> identity(ObjectValue definition) {
      return List.of(definition.at("metadata", "uid"), definition.at("metadata", "generation"));
    }

    private static ObjectValue acceptedNames(ObjectValue definition) {
      return definition.object("status", "acceptedNames").orElse(ObjectValue.empty());
    }

    boolean isTerminating() {
      return withoutSchemas.text("metadata", "deletionTimestamp").isPresent();
    }

    boolean hasResources() {
      return !resources.isEmpty() || deletionResource.isPresent();
    }

    /// Returns whether another form of the definition has the same resources, in the same state.
    boolean hasSameResources(ServedDefinition other) {
      return resources.equals(other.resources)
          && isTerminating() == other.isTerminating()
          && deletionResource.equals(other.deletionResource);
    }

    ServedDefinition asTerminating() {
      return new ServedDefinition(
          revision,
          withoutSchemas,
          stored,
          resources.stream().map(CustomResource::asTerminating).toList(),
          deletionResource);
    }
  }

  public ServedCrds(
      LiveCatalog catalog, ObjectStore store, CustomResourceConverterFactory converters) {
    this.catalog = catalog;
    this.store = store;
    this.converters = converters;
    this.definitions = catalog.get().find(DEFINITIONS).orElseThrow();
    this.builtInGroups = catalog.get().groups();
  }

  /// Returns whether the names of a definition are accepted, so that it is served. An established
  /// definition keeps its accepted names even if new ones are refused.
  static boolean hasAcceptedNames(ObjectValue definition) {
    return CrdConditions.isTrue(definition, CrdConditions.NAMES_ACCEPTED)
        || CrdConditions.isTrue(definition, CrdConditions.ESTABLISHED);
  }

  /// Returns whether the names of a definition have been accepted or refused. Accepted names count
  /// even without their condition, which somebody may have removed.
  static boolean areNamesDecided(ObjectValue definition) {
    return CrdConditions.has(definition, CrdConditions.NAMES_ACCEPTED)
        || definition.object("spec", "names").equals(definition.object("status", "acceptedNames"));
  }

  /// Serves the stored definitions. Call it after the store was opened and before requests are
  /// handled.
  public void start() throws StorageException {
    ResourceSnapshot stored = store.snapshot(definitions, new ListVersion.Any(), Deadline.usual());
    servingLock.lock();
    try {
      stored.in(ObjectStore.ALL_NAMESPACES).forEach(this::put);
      serve();
    } finally {
      servingLock.unlock();
    }
  }

  /// Watches the definitions, and serves each change, until interrupted.
  public void run() throws InterruptedException {
    while (true) {
      try (Watcher watcher =
          store.watch(
              definitions,
              ObjectStore.ALL_NAMESPACES,
              _ -> true,
              new WatchStart.Everything(new ListVersion.Any()),
              Deadline.usual())) {
        follow(watcher);
      } catch (StorageException | RuntimeException failed) {
        LOG.atLevel(ShutdownLogging.failureLevel())
            .addKeyValue("cause", failed.getMessage())
            .log("cannot serve the custom resources; retrying");
        TimeUnit.SECONDS.sleep(RETRY_SECONDS);
      }
    }
  }

  private void follow(Watcher watcher) throws InterruptedException, StorageException {
    Watcher.Batch batch = watcher.poll(0, TimeUnit.SECONDS);
    // Some definitions may have been deleted while no watch was running.
    Set<String> existing =
        batch.events().stream()
            .map(event -> event.object().key().name())
            .collect(Collectors.toUnmodifiableSet());
    servingLock.lock();
    try {
      List.copyOf(newestByName.keySet()).stream()
          .filter(name -> !existing.contains(name))
          .forEach(this::remove);
    } finally {
      servingLock.unlock();
    }
    while (true) {
      serve(batch);
      if (batch.ended()) {
        return;
      }
      batch = watcher.poll(POLL_SECONDS, TimeUnit.SECONDS);
    }
  }

  private void serve(Watcher.Batch batch) throws StorageException {
    servingLock.lock();
    try {
      for (WatchEvent event : batch.events()) {
        if (event.type() == WatchEvent.Type.DELETED) {
          remove(event.object());
        } else {
          put(event.object());
        }
      }
      followedRevision = batch.revision();
      serve();
    } finally {
      servingLock.unlock();
    }
  }

  /// Serves a definition whose names have just been accepted, before the store has its new status:
  /// so it can become established by the same update. Does nothing if it was changed or deleted
  /// meanwhile.
  ///
  /// @param version the stored definition
  /// @param status its new status
  void serveAhead(ObjectVersion version, ObjectValue status) throws StorageException {
    servingLock.lock();
    try {
      if (isNewest(version)) {
        put(version, CachedCrd.readWithoutSchemas(version).with("status", status));
        serve();
      }
    } finally {
      servingLock.unlock();
    }
  }

  private boolean isNewest(ObjectVersion version) {
    ServedDefinition current = newestByName.get(version.key().name());
    // If the watch has reported this revision already, the definition was deleted since.
    return current == null
        ? version.revision() > followedRevision
        : version.revision() >= current.revision();
  }

  private void remove(ObjectVersion deleted) {
    ServedDefinition current = newestByName.get(deleted.key().name());
    if (current != null && current.revision() < deleted.revision()) {
      remove(deleted.key().name());
    }
  }

  private void remove(String name) {
    changedNames.add(name);
    ServedDefinition removed = newestByName.remove(name);
    if (removed != null && removed.hasResources()) {
      removed.resources().forEach(resource -> resources.remove(resource.definition().address()));
      resourcesChanged = true;
    }
  }

  private void put(ObjectVersion version) {
    ServedDefinition current = newestByName.get(version.key().name());
    // `serveAhead` may have put a newer one already.
    if (current == null || current.revision() < version.revision()) {
      put(version, CachedCrd.readWithoutSchemas(version));
    }
  }

  private void put(ObjectVersion version, ObjectValue withoutSchemas) {
    String name = version.key().name();
    ServedDefinition before = newestByName.get(name);
    ServedDefinition now;
    if (before != null && before.resourcesMatch(withoutSchemas)) {
      before.stored().replaceSource(version::value);
      now =
          new ServedDefinition(
              version.revision(),
              withoutSchemas,
              before.stored(),
              before.resources(),
              before.deletionResource());
    } else {
      now =
          createServedDefinition(
              name, version.revision(), new CachedCrd(withoutSchemas, version::value));
    }
    ServedDefinition current = now.isTerminating() ? now.asTerminating() : now;
    if (before == null ? current.hasResources() : !before.hasSameResources(current)) {
      remove(name);
      current
          .resources()
          .forEach(resource -> resources.put(resource.definition().address(), resource));
      resourcesChanged = true;
    }
    newestByName.put(name, current);
    changedNames.add(name);
  }

  private ServedDefinition createServedDefinition(
      String name, long revision, CachedCrd definition) {
    ObjectValue withoutSchemas = definition.withoutSchemas();
    if (hasAcceptedNames(withoutSchemas)) {
      try {
        return createServedDefinition(
            revision, definition, new CrdVersions(definition, converters.create(withoutSchemas)));
      } catch (RuntimeException invalid) {
        // Other definitions must be served nevertheless.
        LOG.atError()
            .setCause(invalid)
            .addKeyValue("definition", name)
            .log("cannot serve a custom resource");
      }
    }
    return new ServedDefinition(revision, withoutSchemas, definition, List.of(), Optional.empty());
  }

  private ServedDefinition createServedDefinition(
      long revision, CachedCrd definition, CrdVersions versions) {
    List<CustomResource> resources = new ArrayList<>();
    Optional<CustomResource> storage = Optional.empty();
    for (ObjectValue version : versions.all()) {
      CustomResource resource = new CustomResource(versions, version);
      if (!isHidden(resource.definition().address())) {
        if (version.flag("served")) {
          resources.add(resource);
        }
        if (version.flag("storage")) {
          storage = Optional.of(resource);
        }
      }
    }
    // Objects in the storage version can be deleted without a conversion webhook.
    return new ServedDefinition(
        revision,
        definition.withoutSchemas(),
        definition,
        List.copyOf(resources),
        storage.or(() -> resources.stream().findFirst()));
  }

  /// Returns whether the paths of a group and version belong to built-in resources, so that no
  /// request reaches a custom resource there.
  private boolean isHidden(GroupVersionResource address) {
    return builtInGroups.getOrDefault(address.group(), List.of()).contains(address.version());
  }

  /// Replaces the custom resources of the catalog, unless it has exactly these.
  private void replaceInCatalog(List<CustomResource> next) {
    if (!next.equals(catalogResources)) {
      catalog.replaceCustomResources(next);
      catalogResources = next;
    }
  }

  /// Serves the newest definitions.
  private void serve() throws StorageException {
    for (String name : changedNames) {
      ServedDefinition current = newestByName.get(name);
      if (current != null && current.isTerminating()) {
        terminating.add(name);
      } else {
        terminating.remove(name);
      }
    }
    if (resourcesChanged) {
      List<StoredResource> cached = new ArrayList<>();
      resources.values().forEach(resource -> cached.add(StoredResource.of(resource)));
      // The objects must be deleted even if this version is not served. If it is served, both share
      // one cache.
      for (String name : terminating) {
        Optional.ofNullable(newestByName.get(name))
            .flatMap(ServedDefinition::deletionResource)
            .map(StoredResource::of)
            .ifPresent(cached::add);
      }
      // Paths are removed before the store drops their objects, and added after it has loaded them,
      // so that no request finds a path without objects.
      replaceInCatalog(
          catalogResources.stream()
              .filter(resource -> resources.containsKey(resource.definition().address()))
              .toList());
      store.serve(cached);
      replaceInCatalog(List.copyOf(resources.values()));
      resourcesChanged = false;
    }
    for (String name : changedNames) {
      served.compute(name, (_, _) -> newestByName.get(name));
    }
    changedNames.clear();
    changeLock.lock();
    try {
      awaited.signalAll();
    } finally {
      changeLock.unlock();
    }
    listeners.forEach(Runnable::run);
  }

  /// Adds a listener that is called when this server serves a change of any definition.
  void onChange(Runnable listener) {
    listeners.add(listener);
  }

  /// Returns whether this server serves a definition in the given form.
  boolean serves(ObjectValue definition) {
    ServedDefinition current = served.get(definition.text("metadata", "name").orElse(""));
    return current != null && current.resourcesMatch(definition) && hasAcceptedNames(definition);
  }

  /// Returns the names of the definitions that are being deleted.
  Set<String> terminatingNames() {
    return Set.copyOf(terminating);
  }

  /// Returns a definition without its schemas.
  Optional<ObjectValue> find(String name) {
    return Optional.ofNullable(served.get(name)).map(ServedDefinition::withoutSchemas);
  }

  /// Returns a definition without its schemas, if this server has it at a revision.
  Optional<ObjectValue> withoutSchemas(String name, long revision) {
    return Optional.ofNullable(served.get(name))
        .filter(current -> current.revision() == revision)
        .map(ServedDefinition::withoutSchemas);
  }

  /// Returns whether this server knows that a definition is being deleted, and so refuses to create
  /// objects.
  boolean isTerminating(String name, String uid) {
    ServedDefinition current = served.get(name);
    return current != null
        && current.isTerminating()
        && CrdStatusWriter.uid(current.withoutSchemas()).equals(uid);
  }

  /// Returns the version through which all objects of a definition that is being deleted can be
  /// deleted; empty if it cannot have objects.
  Optional<ResourceDefinition> deletionResource(String name) {
    return Optional.ofNullable(served.get(name))
        .flatMap(ServedDefinition::deletionResource)
        .map(CustomResource::definition);
  }

  /// Returns a dispatcher that serves a resource if any server stored its CRD before the request:
  /// clients need not wait until a CRD that they have just created is established.
  public OperationDispatcher awaitingNewCrds(OperationDispatcher next) {
    return request -> {
      GroupVersionResource resource = request.resource();
      if (!resource.group().isEmpty() && catalog.get().findServed(resource).isEmpty()) {
        awaitCrd(resource, request.deadline());
      }
      return next.dispatch(request);
    };
  }

  /// @throws ApiException if the store cannot be reached in time
  private void awaitCrd(GroupVersionResource resource, Deadline deadline) {
    String name = resource.resource() + "." + resource.group();
    Optional<ObjectVersion> newest =
        store.get(definitions, new ObjectKey("", name), ResourceVersions.NEWEST, deadline);
    if (newest.isPresent()) {
      await(name, newest.get().revision(), deadline);
    }
  }

  private void await(String name, long revision, Deadline deadline) {
    changeLock.lock();
    try {
      long remaining = Math.min(deadline.remaining().toNanos(), LONGEST_LAG.toNanos());
      while (remaining > 0 && !isDecidedAt(name, revision)) {
        remaining = awaited.awaitNanos(remaining);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      changeLock.unlock();
    }
  }

  /// Returns whether this server has a definition at a revision, and its names have been accepted
  /// or refused.
  private boolean isDecidedAt(String name, long revision) {
    ServedDefinition current = served.get(name);
    return current != null
        && current.revision() >= revision
        && areNamesDecided(current.withoutSchemas());
  }
}
