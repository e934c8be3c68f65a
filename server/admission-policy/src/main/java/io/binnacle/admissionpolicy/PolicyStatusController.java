package io.binnacle.admissionpolicy;

import io.binnacle.controllermanager.EnqueueAll;
import io.binnacle.controllermanager.ServerController;
import io.binnacle.controllermanager.client.LoopbackClient;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.registry.ListVersion;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.registry.ObjectVersion;
import io.binnacle.kernel.registry.ResourceSnapshot;
import io.binnacle.kernel.registry.ResourceVersions;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.ReconcileQueue;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// Writes type errors in the expressions of ValidatingAdmissionPolicies into their status, as
/// kube-controller-manager's validatingadmissionpolicy-status-controller does. Both can run at the
/// same time, since they use the same field manager.
public final class PolicyStatusController implements ServerController {

  private static final GroupVersionResource POLICIES =
      new GroupVersionResource("admissionregistration.k8s.io", "v1", "validatingadmissionpolicies");
  private static final String FIELD_MANAGER = "validatingadmissionpolicy-status";

  private final ResourceDefinition policies;
  private final Supplier<ResourceCatalog> resources;
  private final ObjectStore store;
  private final ObjectReader objects;
  private final LoopbackClient client;
  private final BooleanSupplier isLeader;
  private final boolean reportsSuccess;

  /// The generation of each policy that was found to have no errors, by the uid of the policy.
  private Map<String, Long> errorFreeGenerations = new HashMap<>();

  /// @param resources the current resources, with whose schemas expressions are checked
  /// @param isLeader whether this server is the leader, which does the work
  /// @param reportsSuccess whether policies without errors get a status too. Clients of an API
  ///   server without controllers update a policy right after creating it, and expect no conflict
  public PolicyStatusController(
      Supplier<ResourceCatalog> resources,
      ObjectStore store,
      ObjectReader objects,
      LoopbackClient client,
      BooleanSupplier isLeader,
      boolean reportsSuccess) {
    this.policies = resources.get().find(POLICIES).orElseThrow();
    this.resources = resources;
    this.store = store;
    this.objects = objects;
    this.client = client;
    this.isLeader = isLeader;
    this.reportsSuccess = reportsSuccess;
  }

  @Override
  public void subscribe(ReconcileQueue queue) throws SpiException {
    objects.follow(POLICIES, new EnqueueAll(queue));
  }

  @Override
  public Outcome reconcile(ObjectKey key) throws SpiException {
    if (isLeader.getAsBoolean()) {
      checkChanged();
    }
    return Outcome.DONE;
  }

  /// Checks the policies whose specification changed since the last check. If the check of a policy
  /// fails, it is repeated the next time; the other policies are checked nevertheless.
  private void checkChanged() throws SpiException {
    ResourceSnapshot snapshot = store.snapshot(policies, new ListVersion.Any(), Deadline.usual());
    Map<String, String> failures = new TreeMap<>();
    Map<String, Long> stillErrorFree = new HashMap<>();
    for (ObjectVersion version : snapshot.in("")) {
      ObjectValue policy = version.value();
      long generation = policy.integer("metadata", "generation").orElse(0L);
      String uid = policy.text("metadata", "uid").orElse("");
      if (errorFreeGenerations.getOrDefault(uid, 0L) == generation) {
        stillErrorFree.put(uid, generation);
      } else if (generation > policy.integer("status", "observedGeneration").orElse(0L)) {
        String name = version.key().name();
        try {
          List<Value> warnings =
              new PolicyTypeChecker(resources.get())
                  .warnings(policy.object("spec").orElse(ObjectValue.empty()));
          if (!reportsSuccess
              && warnings.isEmpty()
              && policy.at("status", "observedGeneration").isEmpty()) {
            stillErrorFree.put(uid, generation);
          } else {
            writeStatus(name, generation, warnings);
          }
        } catch (ApiFailure | RuntimeException failure) {
          failures.put(name, String.valueOf(failure.getMessage()));
        }
      }
    }
    errorFreeGenerations = stillErrorFree;
    if (!failures.isEmpty()) {
      throw new SpiException(
          ErrorKind.UNAVAILABLE,
          "POLICY_STATUS",
          "cannot write the status of ValidatingAdmissionPolicies: " + failures);
    }
  }

  private void writeStatus(String name, long generation, List<Value> warnings) throws ApiFailure {
    ObjectValue typeChecking =
        warnings.isEmpty()
            ? ObjectValue.empty()
            : ObjectValue.of("expressionWarnings", new ListValue(warnings));
    ObjectValue configuration =
        ObjectValue.builder()
            .put("apiVersion", POLICIES.apiVersion())
            .put("kind", "ValidatingAdmissionPolicy")
            .put("metadata", ObjectValue.of("name", Value.of(name)))
            .put(
                "status",
                ObjectValue.builder()
                    .put("observedGeneration", generation)
                    .put("typeChecking", typeChecking)
                    .build())
            .build();
    try {
      client.apply(POLICIES, "status", configuration, FIELD_MANAGER);
    } catch (ApiFailure refused) {
      // If the policy was deleted meanwhile, the apply would create it, which is forbidden. It then
      // needs no status.
      if (exists(name)) {
        throw refused;
      }
    }
  }

  private boolean exists(String name) {
    return store
        .get(policies, new ObjectKey("", name), ResourceVersions.NEWEST, Deadline.usual())
        .isPresent();
  }
}
