package io.binnacle.apis.core.namespace;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.apis.apiextensions.PluginConversion;
import io.binnacle.controllermanager.time.TaskScope;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.catalog.ServedResource;
import io.binnacle.kernel.registry.ListVersion;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.registry.ObjectVersion;
import io.binnacle.kernel.registry.ResourceSnapshot;
import io.binnacle.kernel.registry.ResourceVersions;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// Deletes the objects of a terminating namespace: pods first, and the rest when they are gone, so
/// that no policy is deleted before the pods that it protects. Then removes the finalizer
/// `kubernetes`. Thread-safe.
final class NamespacedResourcesDeleter {
  static final GroupVersionResource PODS = GroupVersionResource.core("pods");
  static final GroupVersionResource NAMESPACES = GroupVersionResource.core("namespaces");
  private static final Value KUBERNETES = Value.of("kubernetes");
  private static final int NOT_FOUND = 404;
  private static final String NO_NAMESPACE = "";

  private final Supplier<ResourceCatalog> catalog;
  private final ObjectStore store;
  private final ControllerClient client;
  private final RemoteObjectDeleter remoteDeleter;
  private final ParallelDeleter deleter;
  private final Clock clock;

  NamespacedResourcesDeleter(
      Supplier<ResourceCatalog> catalog,
      ObjectStore store,
      ControllerClient client,
      RemoteObjectDeleter remoteDeleter,
      TaskScope threads,
      Clock clock) {
    this.catalog = catalog;
    this.store = store;
    this.client = client;
    this.remoteDeleter = remoteDeleter;
    this.deleter = new ParallelDeleter(client, threads);
    this.clock = clock;
  }

  /// Whether the namespace is terminating and has the finalizer `kubernetes`.
  static boolean isTerminating(ObjectValue namespace) {
    return namespace.text("metadata", "deletionTimestamp").isPresent()
        && namespace.items("spec", "finalizers").contains(KUBERNETES);
  }

  /// Whether the namespace with the uid is still terminating, as far as the cache knows.
  boolean isTerminating(String name, String uid) {
    return find(name, ResourceVersions.CACHED)
        .filter(namespace -> isTerminatingWithUid(namespace, uid))
        .isPresent();
  }

  /// Tries once to delete all objects. Reports in the namespace's conditions which objects remain.
  ///
  /// @param reported the content that was last reported. It is not reported again, since another
  ///   controller may write the same conditions with other messages, and the two would overwrite
  ///   each other forever
  /// @return what remains; [NamespaceContent#NONE] when the namespace is no longer terminating
  NamespaceContent delete(String name, String uid, Optional<NamespaceContent> reported)
      throws ApiFailure, InterruptedException {
    Optional<ObjectValue> namespace =
        find(name, ResourceVersions.NEWEST).filter(found -> isTerminatingWithUid(found, uid));
    if (namespace.isEmpty()) {
      return NamespaceContent.NONE;
    }
    List<ResourceDefinition> resources = resources();
    List<ResourceDefinition> pods =
        resources.stream().filter(r -> r.address().equals(PODS)).toList();
    NamespaceContent.Counter remaining =
        new NamespaceContent.Counter(namespace.get(), clock.instant());
    deleteObjects(namespace.get(), pods, remaining);
    if (remaining.content().isEmpty()) {
      deleteObjects(namespace.get(), resources, remaining);
      if (isTerminating(name, uid)) {
        remaining.add(remoteDeleter.delete(name));
      }
    }
    NamespaceContent content = remaining.content();
    if (reported.isEmpty() || !NamespaceConditions.haveSameConditions(reported.get(), content)) {
      report(name, uid, content);
    }
    if (content.isEmpty()) {
      write(name, uid, "finalize", NamespacedResourcesDeleter::withoutFinalizer);
    }
    return content;
  }

  private void report(String name, String uid, NamespaceContent content) throws ApiFailure {
    try {
      write(
          name,
          uid,
          "status",
          namespace ->
              NamespaceConditions.withConditions(
                  namespace, content, clock.instant().truncatedTo(ChronoUnit.SECONDS)));
    } catch (ApiFailure | ApiException failed) {
      // An empty namespace is finalized even without its conditions.
      if (!content.isEmpty()) {
        throw failed;
      }
    }
  }

  /// Whether objects that remained are still there, as far as the cache knows.
  boolean hasRemaining(String namespace, NamespaceContent content) {
    if (content.byResource().isEmpty() || content.isPartlyRemote()) {
      // Objects that could not be read may still be there.
      return !content.isEmpty();
    }
    return resources().stream()
        .filter(resource -> content.byResource().containsKey(resource.address()))
        .anyMatch(resource -> hasObjects(resource, namespace));
  }

  private boolean hasObjects(ResourceDefinition resource, String namespace) {
    try {
      return store
          .snapshot(resource, new ListVersion.Any(), Deadline.usual())
          .in(namespace)
          .iterator()
          .hasNext();
    } catch (ApiException unreadable) {
      return unreadable.status().code() != NOT_FOUND;
    }
  }

  /// Returns each namespaced resource once, in the version that discovery prefers. A custom
  /// resource can have the name of a hidden built-in one, but has its own objects.
  private List<ResourceDefinition> resources() {
    Map<List<String>, ResourceDefinition> byName = new LinkedHashMap<>();
    for (ServedResource served :
        catalog.get().allServed().stream().sorted(PluginConversion.NEEDED_LAST).toList()) {
      ResourceDefinition resource = served.definition();
      if (resource.namespaced() && resource.isStored()) {
        byName.putIfAbsent(
            List.of(resource.address().qualifiedResource(), resource.storagePath()), resource);
      }
    }
    return List.copyOf(byName.values());
  }

  /// Deletes the objects of the resources, one resource after another, and counts the remaining
  /// ones.
  private void deleteObjects(
      ObjectValue namespace, List<ResourceDefinition> resources, NamespaceContent.Counter remaining)
      throws InterruptedException {
    String name = namespace.text("metadata", "name").orElse("");
    Map<GroupVersionResource, String> failures = new HashMap<>();
    for (ResourceDefinition resource : resources) {
      try {
        List<ObjectValue> objects =
            objects(resource, new ListVersion.Any(), all -> all.readableAfter(name, ""));
        // The namespace may have been deleted and created again meanwhile. Objects that were found
        // while this one is still terminating belong to it, and are deleted by uid.
        if (!objects.isEmpty() && isTerminating(name, uid(namespace))) {
          failures.put(resource.address(), deleter.delete(resource.address(), objects));
        }
      } catch (ApiException unreadable) {
        // The objects of the other resources are deleted all the same.
        failures.put(resource.address(), unreadable.status().message());
      }
    }
    long newest =
        store.snapshot(namespaces(), new ListVersion.Latest(), Deadline.usual()).revision();
    for (ResourceDefinition resource : resources) {
      GroupVersionResource address = resource.address();
      try {
        remaining.add(
            address,
            objects(resource, new ListVersion.NotOlderThan(newest), all -> all.in(name)),
            failures.getOrDefault(address, ""));
      } catch (ApiException unreadable) {
        remaining.addUnreadable(unreadable.status().message());
      }
    }
  }

  /// Updates the namespace while it is terminating, and tries again after conflicts.
  private void write(String name, String uid, String subresource, UnaryOperator<ObjectValue> change)
      throws ApiFailure {
    while (true) {
      Optional<ObjectValue> current =
          find(name, ResourceVersions.NEWEST).filter(found -> isTerminatingWithUid(found, uid));
      if (current.isEmpty()) {
        return;
      }
      ObjectValue changed = change.apply(current.get());
      if (changed.equals(current.get())) {
        return;
      }
      try {
        client.update(NAMESPACES, subresource, changed);
        return;
      } catch (ApiFailure failed) {
        if (!isGoneOrReplaced(failed)) {
          throw failed;
        }
      }
    }
  }

  private static ObjectValue withoutFinalizer(ObjectValue namespace) {
    List<Value> finalizers = new ArrayList<>(namespace.items("spec", "finalizers"));
    finalizers.remove(KUBERNETES);
    return namespace.withAt(new ListValue(finalizers), "spec", "finalizers");
  }

  private static boolean isGoneOrReplaced(ApiFailure failed) {
    String reason = failed.status().reason();
    return reason.equals("NotFound") || reason.equals("Conflict");
  }

  private static boolean isTerminatingWithUid(ObjectValue namespace, String uid) {
    return isTerminating(namespace) && uid(namespace).equals(uid);
  }

  static String uid(ObjectValue object) {
    return object.text("metadata", "uid").orElse("");
  }

  /// @param version the resourceVersion, as in [ObjectStore#get]
  private Optional<ObjectValue> find(String namespace, String version) {
    return store
        .get(namespaces(), new ObjectKey(NO_NAMESPACE, namespace), version, Deadline.usual())
        .map(ObjectVersion::value);
  }

  private ResourceDefinition namespaces() {
    return catalog.get().find(NAMESPACES).orElseThrow(ApiErrors::resourceNotServed);
  }

  /// @throws ApiException if the objects cannot be converted or decrypted
  private List<ObjectValue> objects(
      ResourceDefinition resource,
      ListVersion version,
      Function<ResourceSnapshot, Iterable<ObjectVersion>> selection) {
    List<ObjectValue> objects = new ArrayList<>();
    try {
      selection
          .apply(store.snapshot(resource, version, Deadline.usual()))
          .forEach(object -> objects.add(object.value()));
    } catch (ApiException failed) {
      // The definition of a custom resource may have been deleted meanwhile, with all its objects.
      if (failed.status().code() != NOT_FOUND) {
        throw failed;
      }
    }
    return objects;
  }
}
