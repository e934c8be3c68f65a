package io.binnacle.customresources;

import static java.util.stream.Collectors.toMap;

import io.binnacle.apimachinery.features.OptionalApis;
import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.customresources.conversion.CustomResourceConverterFactory;
import io.binnacle.kernel.catalog.LiveCatalog;
import io.binnacle.kernel.operation.Metadata;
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
import io.binnacle.kernel.resource.GroupResource;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.kernel.time.ShutdownLogging;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.views.AnyObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Watches the CustomResourceDefinitions and serves the custom resources of those whose names are
/// accepted. Thread-safe, but only one thread calls [#start] and [#run].
public final class ServedCrds {
  public static final GroupVersionResource CRDS =
      new GroupVersionResource("apiextensions.k8s.io", "v1", "customresourcedefinitions");

  private static final Logger LOG = LoggerFactory.getLogger(ServedCrds.class);
  private static final long POLL_SECONDS = 60;
  private static final long RETRY_SECONDS = 1;

  /// How long a request waits until this server serves a CRD that has just been written.
  private static final Duration LONGEST_LAG = Duration.ofSeconds(1);

  private final LiveCatalog catalog;
  private final ObjectStore store;
  private final CustomResourceConverterFactory converters;
  private final Plugins plugins;
  private final ResourceDefinition crdResource;
  private final List<Consumer<List<String>>> listeners = new CopyOnWriteArrayList<>();

  /// The groups of the enabled built-in resources with their versions. No request reaches a custom
  /// resource in these versions.
  private final Map<String, List<String>> builtInGroups;

  /// The built-in resources that the server uses, even if clients cannot.
  private final Set<GroupVersionResource> builtInUse;

  /// Held while CRDs are added, replaced or removed.
  private final ReentrantLock servingLock = new ReentrantLock();

  /// The newest CRDs, by name. Guarded by `servingLock`.
  private final Map<String, ServedCrd> newestByName = new HashMap<>();

  /// The resources that the catalog has, by the name of their CRD. Guarded by `servingLock`.
  private final Map<String, List<CustomResource>> inCatalog = new HashMap<>();

  /// The names of the CRDs whose resources have changed since the store and the catalog got them.
  /// Guarded by `servingLock`.
  private final Set<String> withChangedResources = new HashSet<>();

  /// The names of the CRDs that have changed since [#serve] was called. Guarded by `servingLock`.
  private final Set<String> changedNames = new HashSet<>();

  /// The watch has reported all changes up to this revision. Guarded by `servingLock`.
  private long followedRevision;

  private final ReentrantLock changeLock = new ReentrantLock();

  /// Signalled for the requests that wait for a change.
  private final Condition awaited = changeLock.newCondition();

  /// The CRDs that this server serves, by name.
  private final Map<String, ServedCrd> served = new ConcurrentHashMap<>();

  /// The names of the CRDs that are being deleted.
  private final Set<String> terminating = ConcurrentHashMap.newKeySet();

  /// A CRD with its resources.
  ///
  /// @param revision the revision of the CRD
  /// @param withoutSchemas the CRD without its schemas
  /// @param stored the CRD from which the resources read their schemas
  /// @param resources the resources in all served versions; none while the names are not accepted
  /// @param deletionResource the version through which all objects can be deleted, which may not be
  ///   served; empty if built-in resources have the paths of all versions
  private record ServedCrd(
      long revision,
      ObjectValue withoutSchemas,
      CachedCrd stored,
      List<CustomResource> resources,
      Optional<CustomResource> deletionResource) {
    /// Returns whether a newer form of the CRD has the same resources.
    boolean resourcesMatch(ObjectValue newer) {
      return identity(newer).equals(identity(withoutSchemas))
          && acceptedNames(newer).equals(acceptedNames(withoutSchemas))
          && hasAcceptedNames(newer) == hasAcceptedNames(withoutSchemas);
    }

    /// Returns the metadata that identifies a spec: each change of the spec raises the generation.
    private static List<Optional<Value>> identity(ObjectValue crd) {
      return List.of(crd.at("metadata", "uid"), crd.at("metadata", "generation"));
    }

    private static ObjectValue acceptedNames(ObjectValue crd) {
      return crd.object("status", "acceptedNames").orElse(ObjectValue.empty());
    }

    boolean isTerminating() {
      return Metadata.isBeingDeleted(withoutSchemas);
    }

    boolean hasResources() {
      return !resources.isEmpty() || deletionResource.isPresent();
    }

    /// Returns whether another form of the CRD has the same resources, in the same state.
    boolean hasSameResources(ServedCrd other) {
      return resources.equals(other.resources)
          && isTerminating() == other.isTerminating()
          && deletionResource.equals(other.deletionResource);
    }

    ServedCrd asTerminating() {
      return new ServedCrd(
          revision,
          withoutSchemas,
          stored,
          resources.stream().map(CustomResource::asTerminating).toList(),
          deletionResource);
    }
  }

  /// What plugins add to the custom resources.
  public interface Plugins {
    PluginOperations operationsOf(GroupVersionResource resource);

    /// Replaces all versions of some CRDs' resources in the catalog.
    void serve(Map<GroupResource, List<CustomResource>> changed);
  }

  public ServedCrds(
      LiveCatalog catalog,
      ObjectStore store,
      CustomResourceConverterFactory converters,
      Plugins plugins) {
    this.plugins = plugins;
    this.catalog = catalog;
    this.store = store;
    this.converters = converters;
    this.crdResource = catalog.get().find(CRDS).orElseThrow();
    this.builtInGroups = catalog.get().enabled().groups();
    KubernetesFeatures features = catalog.get().features();
    this.builtInUse =
        catalog.get().all().stream()
            .map(ResourceDefinition::address)
            .filter(address -> OptionalApis.isInUse(features, address))
            .collect(HashTables.toSet());
  }

  /// Returns whether the names of a CRD are accepted, so that it is served. An established CRD
  /// keeps its accepted names even if new ones are refused.
  static boolean hasAcceptedNames(ObjectValue crd) {
    return Conditions.isTrue(AnyObject.of(crd), AcceptedNames.CONDITION)
        || Conditions.isTrue(AnyObject.of(crd), CrdStatusController.ESTABLISHED);
  }

  /// Returns whether the names of a CRD have been accepted or refused. Accepted names count even
  /// without their condition, which somebody may have removed.
  static boolean areNamesDecided(ObjectValue crd) {
    return Conditions.find(AnyObject.of(crd), AcceptedNames.CONDITION).isPresent()
        || crd.object("spec", "names").equals(crd.object("status", "acceptedNames"));
  }

  /// Serves the stored CRDs. Call it after the store was opened and before requests are handled.
  public void start() throws StorageException {
    ResourceSnapshot stored = store.snapshot(crdResource, new ListVersion.Any(), Deadline.usual());
    servingLock.lock();
    try {
      stored.in(ObjectStore.ALL_NAMESPACES).forEach(this::put);
      serve();
    } finally {
      servingLock.unlock();
    }
  }

  /// Watches the CRDs, and serves each change, until interrupted.
  public void run() throws InterruptedException {
    while (true) {
      try (Watcher watcher =
          store.watch(
              crdResource,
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
    // Some CRDs may have been deleted while no watch was running.
    Set<String> existing =
        batch.events().stream()
            .map(event -> event.object().key().name())
            .collect(HashTables.toSet());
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

  /// Serves a CRD whose names have just been accepted, before the store has its new status: so it
  /// can become established by the same update. Does nothing if it was changed or deleted
  /// meanwhile.
  ///
  /// @param version the stored CRD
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
    ServedCrd current = newestByName.get(version.key().name());
    // If the watch has reported this revision already, the CRD was deleted since.
    return current == null
        ? version.revision() > followedRevision
        : version.revision() >= current.revision();
  }

  private void remove(ObjectVersion deleted) {
    ServedCrd current = newestByName.get(deleted.key().name());
    if (current != null && current.revision() < deleted.revision()) {
      remove(deleted.key().name());
    }
  }

  private void remove(String name) {
    changedNames.add(name);
    ServedCrd removed = newestByName.remove(name);
    if (removed != null && removed.hasResources()) {
      withChangedResources.add(name);
    }
  }

  private void put(ObjectVersion version) {
    ServedCrd current = newestByName.get(version.key().name());
    // `serveAhead` may have put a newer one already.
    if (current == null || current.revision() < version.revision()) {
      put(version, CachedCrd.readWithoutSchemas(version));
    }
  }

  private void put(ObjectVersion version, ObjectValue withoutSchemas) {
    String name = version.key().name();
    ServedCrd before = newestByName.get(name);
    ServedCrd now;
    if (before != null && before.resourcesMatch(withoutSchemas)) {
      before.stored().replaceSource(version::value);
      now =
          new ServedCrd(
              version.revision(),
              withoutSchemas,
              before.stored(),
              before.resources(),
              before.deletionResource());
    } else {
      now = createServedCrd(name, version.revision(), new CachedCrd(withoutSchemas, version));
    }
    ServedCrd current = now.isTerminating() ? now.asTerminating() : now;
    if (before == null ? current.hasResources() : !before.hasSameResources(current)) {
      withChangedResources.add(name);
    }
    newestByName.put(name, current);
    changedNames.add(name);
  }

  private ServedCrd createServedCrd(String name, long revision, CachedCrd crd) {
    ObjectValue withoutSchemas = crd.withoutSchemas();
    if (hasAcceptedNames(withoutSchemas)) {
      try {
        KubernetesVersion kubernetes = catalog.get().features().version();
        return createServedCrd(
            revision,
            crd,
            new CrdVersions(kubernetes, crd, converters.create(kubernetes, withoutSchemas)));
      } catch (RuntimeException invalid) {
        // Other CRDs must be served nevertheless.
        LOG.atError()
            .setCause(invalid)
            .addKeyValue("definition", name)
            .log("cannot serve a custom resource");
      }
    }
    return new ServedCrd(revision, withoutSchemas, crd, List.of(), Optional.empty());
  }

  private ServedCrd createServedCrd(long revision, CachedCrd crd, CrdVersions versions) {
    List<CustomResource> resources = new ArrayList<>();
    Optional<CustomResource> storage = Optional.empty();
    for (ObjectValue version : versions.all()) {
      GroupVersionResource address = versions.resourceDefinition(version).address();
      CustomResource resource =
          new CustomResource(versions, version, plugins.operationsOf(address));
      if (!isHidden(address)) {
        if (version.flag("served")) {
          resources.add(resource);
        }
        if (version.flag("storage")) {
          storage = Optional.of(resource);
        }
      }
    }
    // Objects in the storage version can be deleted without a conversion webhook.
    return new ServedCrd(
        revision,
        crd.withoutSchemas(),
        crd,
        List.copyOf(resources),
        storage.or(() -> resources.stream().findFirst()));
  }

  /// Returns whether the paths of a group and version belong to built-in resources, so that no
  /// request reaches a custom resource there.
  private boolean isHidden(GroupVersionResource address) {
    return builtInUse.contains(address)
        || builtInGroups.getOrDefault(address.group(), List.of()).contains(address.version());
  }

  private List<CustomResource> newestResources(String name) {
    return Optional.ofNullable(newestByName.get(name)).map(ServedCrd::resources).orElse(List.of());
  }

  /// Returns the versions that the catalog has, and that the newest CRD has too in any form.
  private List<CustomResource> remainingResources(String name) {
    List<GroupVersionResource> newest =
        newestResources(name).stream().map(each -> each.definition().address()).toList();
    return inCatalog.getOrDefault(name, List.of()).stream()
        .filter(resource -> newest.contains(resource.definition().address()))
        .toList();
  }

  private List<StoredResource> cachedResources(String name) {
    // The objects must be deleted even if this version is not served. If it is served, both share
    // one cache.
    Optional<CustomResource> forDeletion =
        Optional.ofNullable(newestByName.get(name))
            .filter(ServedCrd::isTerminating)
            .flatMap(ServedCrd::deletionResource);
    return Stream.concat(newestResources(name).stream(), forDeletion.stream())
        .map(StoredResource::of)
        .toList();
  }

  private <T> Map<GroupResource, List<T>> ofChangedCrds(Function<String, List<T>> versionsOf) {
    return withChangedResources.stream().collect(toMap(GroupResource::parse, versionsOf));
  }

  private void replaceInCatalog(Function<String, List<CustomResource>> versionsOf) {
    plugins.serve(ofChangedCrds(versionsOf));
    for (String name : withChangedResources) {
      List<CustomResource> versions = versionsOf.apply(name);
      inCatalog.compute(name, (_, _) -> versions.isEmpty() ? null : versions);
    }
  }

  /// Serves the newest CRDs.
  private void serve() throws StorageException {
    for (String name : changedNames) {
      ServedCrd current = newestByName.get(name);
      if (current != null && current.isTerminating()) {
        terminating.add(name);
      } else {
        terminating.remove(name);
      }
    }
    if (!withChangedResources.isEmpty()) {
      // Paths are removed before the store drops their objects, and added after it has loaded them,
      // so that no request finds a path without objects.
      replaceInCatalog(this::remainingResources);
      store.replace(ofChangedCrds(this::cachedResources));
      replaceInCatalog(this::newestResources);
      withChangedResources.clear();
    }
    for (String name : changedNames) {
      served.compute(name, (_, _) -> newestByName.get(name));
    }
    List<String> changed = List.copyOf(changedNames);
    changedNames.clear();
    changeLock.lock();
    try {
      awaited.signalAll();
    } finally {
      changeLock.unlock();
    }
    listeners.forEach(listener -> listener.accept(changed));
  }

  /// Adds a listener that gets the names of CRDs when this server serves their change.
  void onChange(Consumer<List<String>> listener) {
    listeners.add(listener);
  }

  /// Returns whether this server serves a CRD in the given form.
  boolean serves(ObjectValue crd) {
    ServedCrd current = served.get(crd.text("metadata", "name").orElse(""));
    return current != null && current.resourcesMatch(crd) && hasAcceptedNames(crd);
  }

  /// Returns the names of the CRDs that are being deleted.
  Set<String> terminatingNames() {
    return HashTables.setOf(terminating);
  }

  /// Returns a CRD without its schemas.
  Optional<ObjectValue> find(String name) {
    return Optional.ofNullable(served.get(name)).map(ServedCrd::withoutSchemas);
  }

  /// Returns a CRD without its schemas, if this server has it at a revision.
  Optional<ObjectValue> withoutSchemas(String name, long revision) {
    return Optional.ofNullable(served.get(name))
        .filter(current -> current.revision() == revision)
        .map(ServedCrd::withoutSchemas);
  }

  /// Returns whether this server knows that a CRD is being deleted, and so refuses to create
  /// objects.
  boolean isTerminating(String name, String uid) {
    ServedCrd current = served.get(name);
    return current != null
        && current.isTerminating()
        && Metadata.uid(current.withoutSchemas()).equals(uid);
  }

  /// Returns the version through which all objects of a CRD that is being deleted can be deleted;
  /// empty if it cannot have objects.
  Optional<ResourceDefinition> deletionResource(String name) {
    return Optional.ofNullable(served.get(name))
        .flatMap(ServedCrd::deletionResource)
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
        store.get(crdResource, new ObjectKey("", name), ResourceVersions.NEWEST, deadline);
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

  /// Returns whether this server has a CRD at a revision, and its names have been accepted or
  /// refused.
  private boolean isDecidedAt(String name, long revision) {
    ServedCrd current = served.get(name);
    return current != null
        && current.revision() >= revision
        && areNamesDecided(current.withoutSchemas());
  }
}
