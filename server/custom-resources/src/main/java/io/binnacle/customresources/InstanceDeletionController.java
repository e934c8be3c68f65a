package io.binnacle.customresources;

import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.apis.core.namespace.ParallelDeleter;
import io.binnacle.controllermanager.ServerController;
import io.binnacle.controllermanager.client.LoopbackClient;
import io.binnacle.controllermanager.time.TaskScope;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.catalog.ServedResource;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.kernel.registry.ListVersion;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.registry.ObjectStore.UpdateAction;
import io.binnacle.kernel.registry.ObjectVersion;
import io.binnacle.kernel.registry.ResourceVersions;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.ReconcileQueue;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.views.AnyObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// Deletes the objects of CustomResourceDefinitions that are being deleted, and then removes the
/// CRDs' finalizer, as upstream's `CRDFinalizer`. All state is in the store, so that another
/// server, or this one after a restart, can continue.
public final class InstanceDeletionController implements ServerController {
  /// The finalizer that a CRD gets when it is deleted.
  public static final String FINALIZER = "customresourcecleanup.apiextensions.k8s.io";

  /// How long to wait after the objects could not be listed.
  private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(1);

  /// How long to wait before the first deletion. Meanwhile the other servers learn that the CRD is
  /// being deleted, and begin to refuse new objects.
  private static final Duration START_DELAY = Duration.ofMillis(200);

  /// How often to check whether the objects are gone.
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(100);

  /// How long to wait for the objects to be gone. Then those that are left are deleted again.
  private static final Duration REPEAT_INTERVAL = Duration.ofSeconds(5);

  /// After this time a condition of the CRD says that objects remain.
  private static final Duration REPORT_DELAY = Duration.ofMinutes(1);

  /// Built-in resources that have the same keys in the store as custom resources of the same name
  /// would have. Their objects must not be deleted with a CRD of that name.
  private static final Set<String> OVERLAPPING =
      Set.of(
          "apiservices.apiregistration.k8s.io", "customresourcedefinitions.apiextensions.k8s.io");

  private final ServedCrds served;
  private final Supplier<ResourceCatalog> catalog;
  private final ObjectStore store;
  private final ParallelDeleter deleter;
  private final CrdStatusWriter writer;
  private final BooleanSupplier isLeader;
  private final ServerTime time;
  private final ResourceDefinition crdResource;

  /// @param served the CRDs that this server serves
  /// @param isLeader whether this server is the leader, which does the work
  public InstanceDeletionController(
      ServedCrds served,
      Supplier<ResourceCatalog> catalog,
      ObjectStore store,
      LoopbackClient client,
      BooleanSupplier isLeader,
      TaskScope threads,
      ServerTime time) {
    this.served = served;
    this.catalog = catalog;
    this.store = store;
    this.deleter = new ParallelDeleter(client, threads);
    this.writer = new CrdStatusWriter(client);
    this.isLeader = isLeader;
    this.time = time;
    this.crdResource = catalog.get().find(ServedCrds.CRDS).orElseThrow();
  }

  @Override
  public void subscribe(ReconcileQueue queue) {
    served.onChange(_ -> addTerminating(queue));
  }

  @Override
  public Duration resync(ReconcileQueue queue) {
    addTerminating(queue);
    return RESYNC_INTERVAL;
  }

  private void addTerminating(ReconcileQueue queue) {
    served.terminatingNames().forEach(name -> queue.add(new ObjectKey("", name)));
  }

  @Override
  public Outcome reconcile(ObjectKey key) throws ApiFailure, InterruptedException {
    Optional<ObjectValue> crd =
        served.find(key.name()).filter(InstanceDeletionController::isTerminating);
    if (crd.isPresent() && isLeader.getAsBoolean()) {
      new Deletion(key.name(), Metadata.uid(crd.get())).run();
    }
    return Outcome.DONE;
  }

  private static boolean isTerminating(ObjectValue crd) {
    return Metadata.isBeingDeleted(crd)
        && crd.items("metadata", "finalizers").contains(Value.of(FINALIZER));
  }

  /// The deletion of one CRD. Confined to one thread.
  private final class Deletion {
    private final String name;
    private final String uid;
    private final long startNanos = System.nanoTime();

    Deletion(String name, String uid) {
      this.name = name;
      this.uid = uid;
    }

    void run() throws ApiFailure, InterruptedException {
      Optional<ObjectValue> crd =
          report("InstanceDeletionInProgress", "CustomResource deletion is in progress");
      if (crd.isEmpty()) {
        return;
      }
      if (OVERLAPPING.contains(name)) {
        removeFinalizer(
            "OverlappingBuiltInResource", "instances overlap with built-in resources in storage");
      } else if (!ServedCrds.areNamesDecided(crd.get())) {
        // The CRD may have objects already. Once its names are accepted or refused, another
        // attempt starts.
        return;
      } else if (!ServedCrds.hasAcceptedNames(crd.get())) {
        removeFinalizer("NeverEstablished", "resource was never established");
      } else if (deleteInstances()) {
        removeFinalizer("InstanceDeletionCompleted", "removed all instances");
      }
    }

    /// Deletes all objects and waits until their finalizers are done.
    ///
    /// @return whether all objects are gone; false if this server can stop, because it no longer
    ///   leads or the CRD is gone
    private boolean deleteInstances() throws ApiFailure, InterruptedException {
      time.delay(START_DELAY);
      while (isLeader.getAsBoolean() && currentCrd().isPresent()) {
        if (served.isTerminating(name, uid)) {
          Optional<ResourceDefinition> resource = served.deletionResource(name);
          if (resource.isEmpty() || deleteOnce(resource.get())) {
            return true;
          }
        }
        time.pause(CHECK_INTERVAL);
      }
      return false;
    }

    /// Deletes the existing objects, and waits some time until they are gone.
    ///
    /// @return whether there were no objects left
    private boolean deleteOnce(ResourceDefinition resource)
        throws ApiFailure, InterruptedException {
      try {
        if (isEmpty(resource, new ListVersion.Latest())) {
          return true;
        }
        delete(resource);
        awaitEmpty(resource);
      } catch (ApiException unreadable) {
        report(
            "InstanceDeletionFailed", "could not list instances: " + unreadable.status().message());
        time.pause(PAUSE_AFTER_FAILURE);
      }
      return false;
    }

    /// Returns the CRD; empty once it is gone. The objects of a new CRD with the same name must
    /// stay, hence the check of the uid.
    private Optional<ObjectValue> currentCrd() {
      return store
          .get(crdResource, new ObjectKey("", name), ResourceVersions.NEWEST, Deadline.usual())
          .map(ObjectVersion::value)
          .filter(crd -> isTerminating(crd) && Metadata.uid(crd).equals(uid));
    }

    private boolean isEmpty(ResourceDefinition resource, ListVersion version) {
      return !store
          .snapshot(resource, version, Deadline.usual())
          .in(ObjectStore.ALL_NAMESPACES)
          .iterator()
          .hasNext();
    }

    private void delete(ResourceDefinition resource) throws ApiFailure, InterruptedException {
      List<ObjectValue> objects = new ArrayList<>();
      for (ObjectVersion object :
          store
              .snapshot(resource, new ListVersion.Any(), Deadline.usual())
              .in(ObjectStore.ALL_NAMESPACES)) {
        if (object.value().text("metadata", "deletionTimestamp").isEmpty()) {
          objects.add(object.value());
        }
      }
      Optional<ResourceDefinition> servedVersion = servedVersion(resource);
      if (servedVersion.isEmpty()) {
        objects.forEach(object -> deleteUnserved(resource, object));
        return;
      }
      String failure = deleter.delete(servedVersion.get().address(), objects);
      if (!failure.isEmpty()) {
        report("InstanceDeletionFailed", "could not issue all deletes: " + failure);
      }
    }

    /// Finds a served version of a resource: the given one if it is served, or else any other.
    private Optional<ResourceDefinition> servedVersion(ResourceDefinition resource) {
      ResourceCatalog enabled = catalog.get().enabled();
      return enabled
          .find(resource.address())
          .or(
              () ->
                  enabled.equivalents(resource).stream()
                      .map(ServedResource::definition)
                      .findFirst());
    }

    /// Deletes an object that no request can reach because no version is served. An object with
    /// finalizers stays: the controllers that remove them need a served version.
    private void deleteUnserved(ResourceDefinition resource, ObjectValue object) {
      store.update(
          resource,
          AnyObject.of(object).key(),
          stored ->
              stored
                  .map(ObjectVersion::value)
                  .filter(value -> value.items("metadata", "finalizers").isEmpty())
                  .<UpdateAction>map(UpdateAction.Delete::new)
                  .orElseGet(UpdateAction.None::new),
          Deadline.usual());
    }

    private void awaitEmpty(ResourceDefinition resource) throws ApiFailure, InterruptedException {
      long end = System.nanoTime() + REPEAT_INTERVAL.toNanos();
      while (System.nanoTime() - end < 0 && !isEmpty(resource, new ListVersion.Any())) {
        time.pause(CHECK_INTERVAL);
      }
      if (System.nanoTime() - startNanos > REPORT_DELAY.toNanos()) {
        report(
            "InstanceDeletionCheck",
            "could not confirm zero CustomResources remaining: context deadline exceeded");
      }
    }

    private Optional<ObjectValue> report(String reason, String message) throws ApiFailure {
      return update(crd -> withTerminating(crd, Conditions.TRUE, reason, message));
    }

    private AnyObject withTerminating(AnyObject crd, String status, String reason, String message) {
      return Conditions.with(
          crd, Conditions.of("Terminating", status, reason, message), time.clock().instant());
    }

    /// Removes the finalizer, which deletes the CRD unless it has other finalizers.
    private void removeFinalizer(String reason, String message) throws ApiFailure {
      update(
          crd ->
              withTerminating(crd, Conditions.FALSE, reason, message).withoutFinalizer(FINALIZER));
    }

    /// Updates the CRD unless it is gone. Tries again if it was changed meanwhile.
    ///
    /// @return the CRD as it was written; empty if it is gone
    private Optional<ObjectValue> update(UnaryOperator<AnyObject> change) throws ApiFailure {
      while (true) {
        Optional<ObjectValue> before = currentCrd();
        if (before.isEmpty()) {
          return before;
        }
        ObjectValue changed = change.apply(AnyObject.of(before.get())).json();
        if (changed.equals(before.get()) || writer.update(changed).isPresent()) {
          return Optional.of(changed);
        }
      }
    }
  }
}
