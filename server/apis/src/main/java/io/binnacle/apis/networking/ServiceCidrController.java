package io.binnacle.apis.networking;

import io.binnacle.apis.allocation.ServiceCidrs;
import io.binnacle.apis.bootstrap.ObjectReconciler;
import io.binnacle.controllermanager.EnqueueAll;
import io.binnacle.controllermanager.ServerController;
import io.binnacle.controllermanager.client.LoopbackClient;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.registry.ListVersion;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.registry.ObjectVersion;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.controller.ReconcileQueue;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sets the condition `Ready` of ServiceCIDRs, and delays the deletion of one while Services have
/// addresses from it, as kube-controller-manager's service-cidr-controller does. The two can run at
/// the same time: they write the same values under the same field managers.
public final class ServiceCidrController implements ServerController {
  static final String FINALIZER = "networking.k8s.io/service-cidr-finalizer";

  private static final Logger LOG = LoggerFactory.getLogger(ServiceCidrController.class);

  /// The shortest time from the request to delete a ServiceCIDR to its deletion. By then every
  /// server has stopped allocating addresses from it.
  private static final Duration GRACE = Duration.ofSeconds(10);

  /// The names under which a strategic merge patch adds to `finalizers` and removes from it.
  private static final String ADDED_FINALIZERS = "finalizers";

  private static final String REMOVED_FINALIZERS = "$deleteFromPrimitiveList/finalizers";

  /// ServiceCIDRs and IPAddresses are in no namespace.
  private static final String NO_NAMESPACE = "";

  private static final String GROUP = "networking.k8s.io";
  private static final GroupVersionResource SERVICE_CIDRS =
      new GroupVersionResource(GROUP, "v1", "servicecidrs");
  private static final String STATUS_MANAGER = "service-cidr-controller";

  private final ResourceDefinition serviceCidrs;
  private final ResourceDefinition addresses;
  private final ObjectStore store;
  private final ObjectReader objects;
  private final LoopbackClient client;
  private final DefaultServiceCidr defaultServiceCidr;
  private final ObjectReconciler reconciler;
  private final BooleanSupplier isLeader;
  private final Clock clock;

  /// @param defaultServiceCidr the ServiceCIDR to create again after its deletion
  /// @param isLeader whether this server is the leader, which does the work
  public ServiceCidrController(
      ResourceCatalog catalog,
      ObjectStore store,
      ObjectReader objects,
      LoopbackClient client,
      DefaultServiceCidr defaultServiceCidr,
      ObjectReconciler reconciler,
      BooleanSupplier isLeader,
      Clock clock) {
    this.serviceCidrs = catalog.find(SERVICE_CIDRS).orElseThrow();
    this.addresses =
        catalog.find(new GroupVersionResource(GROUP, "v1", "ipaddresses")).orElseThrow();
    this.store = store;
    this.objects = objects;
    this.client = client;
    this.defaultServiceCidr = defaultServiceCidr;
    this.reconciler = reconciler;
    this.isLeader = isLeader;
    this.clock = clock;
  }

  @Override
  public void subscribe(ReconcileQueue queue) throws SpiException {
    objects.follow(SERVICE_CIDRS, new EnqueueAll(queue));
  }

  @Override
  public Outcome reconcile(ObjectKey key) throws SpiException {
    if (isLeader.getAsBoolean()) {
      reconcileAll();
    }
    return Outcome.DONE;
  }

  private void reconcileAll() throws SpiException {
    List<ObjectValue> all = readAll(serviceCidrs, new ListVersion.Any());
    if (all.stream().noneMatch(cidr -> name(cidr).equals(ServiceCidrs.DEFAULT_NAME))) {
      Optional<String> refusal = reconciler.tryReconcile(defaultServiceCidr);
      refusal.ifPresent(
          reason ->
              LOG.atWarn()
                  .addKeyValue("cause", reason)
                  .log("cannot recreate the kubernetes ServiceCIDR"));
    }
    if (!defaultServiceCidr.isProtected()) {
      return;
    }
    for (ObjectValue cidr : all) {
      try {
        if (ServiceCidrs.isBeingDeleted(cidr)) {
          finishDeletion(cidr, all);
        } else {
          markReady(cidr);
        }
      } catch (ApiFailure failed) {
        // Changed or deleted meanwhile: the next round handles it.
        if (failed.status().code() != 404 && failed.status().code() != 409) {
          throw failed;
        }
      }
    }
  }

  private void markReady(ObjectValue cidr) throws ApiFailure {
    if (!hasFinalizer(cidr)) {
      patchFinalizers(cidr, ADDED_FINALIZERS);
    }
    setCondition(cidr, ReadyCondition.READY);
  }

  private void finishDeletion(ObjectValue cidr, List<ObjectValue> all) throws ApiFailure {
    if (!hasFinalizer(cidr)) {
      return;
    }
    if (isInUse(cidr, all, new ListVersion.Any())) {
      setCondition(cidr, ReadyCondition.IN_USE);
    } else if (!graceEnd(cidr).isAfter(clock.instant())
        && !isInUse(
            cidr, readAll(serviceCidrs, new ListVersion.Latest()), new ListVersion.Latest())) {
      patchFinalizers(cidr, REMOVED_FINALIZERS);
    }
  }

  private static Instant graceEnd(ObjectValue cidr) {
    return Instant.parse(cidr.text("metadata", "deletionTimestamp").orElseThrow()).plus(GRACE);
  }

  private boolean isInUse(ObjectValue cidr, List<ObjectValue> all, ListVersion version) {
    ServiceCidrCoverage coverage = ServiceCidrCoverage.afterDeletionOf(cidr, all);
    return !coverage.isComplete() && coverage.leavesOutAny(readAll(addresses, version));
  }

  private List<ObjectValue> readAll(ResourceDefinition resource, ListVersion version) {
    List<ObjectValue> values = new ArrayList<>();
    for (ObjectVersion object :
        store.snapshot(resource, version, Deadline.usual()).in(NO_NAMESPACE)) {
      values.add(object.value());
    }
    return values;
  }

  private static String name(ObjectValue cidr) {
    return cidr.text("metadata", "name").orElse("");
  }

  private static boolean hasFinalizer(ObjectValue cidr) {
    return cidr.items("metadata", "finalizers").contains(Value.of(FINALIZER));
  }

  /// @param change `ADDED_FINALIZERS` or `REMOVED_FINALIZERS`
  private void patchFinalizers(ObjectValue cidr, String change) throws ApiFailure {
    ObjectValue metadata =
        ObjectValue.builder()
            .put("uid", cidr.text("metadata", "uid").orElse(""))
            .put(change, ListValue.of(Value.of(FINALIZER)))
            .build();
    Patch patch = new Patch(Patch.Format.STRATEGIC_MERGE, ObjectValue.of("metadata", metadata));
    client.patch(SERVICE_CIDRS, new ObjectKey(NO_NAMESPACE, name(cidr)), "", patch);
  }

  private void setCondition(ObjectValue cidr, ReadyCondition readiness) throws ApiFailure {
    if (readiness.isSetOn(cidr)) {
      return;
    }
    String now = clock.instant().truncatedTo(ChronoUnit.SECONDS).toString();
    ObjectValue condition = readiness.condition().with("lastTransitionTime", Value.of(now));
    ObjectValue configuration =
        ObjectValue.builder()
            .put("apiVersion", GROUP + "/v1")
            .put("kind", "ServiceCIDR")
            .put("metadata", ObjectValue.of("name", Value.of(name(cidr))))
            .put("status", ObjectValue.of("conditions", ListValue.of(condition)))
            .build();
    client.apply(SERVICE_CIDRS, "status", configuration, STATUS_MANAGER);
  }
}
