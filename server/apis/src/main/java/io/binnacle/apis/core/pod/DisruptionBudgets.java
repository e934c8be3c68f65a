package io.binnacle.apis.core.pod;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.apimachinery.selector.LabelSelector;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.catalog.ServedResource;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.kernel.registry.ListVersion;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.registry.ObjectStore.UpdateAction;
import io.binnacle.kernel.registry.ObjectVersion;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.kernel.write.ServerUpdate;
import io.binnacle.kernel.write.WriteSteps;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Checks whether the PodDisruptionBudget of a pod allows an eviction, and decrements its
/// `disruptionsAllowed`. Unlike kube-apiserver, sends no request for that: the store repeats the
/// check after a conflict, so concurrent evictions need no limit on their retries. Thread-safe.
final class DisruptionBudgets {
  private static final GroupVersionResource BUDGETS =
      new GroupVersionResource("policy", "v1", "poddisruptionbudgets");

  /// Upstream names the resource in the singular in two of its errors.
  private static final GroupVersionResource BUDGET_IN_ERRORS =
      new GroupVersionResource("policy", "v1", "poddisruptionbudget");

  private static final String REFUSAL =
      "Cannot evict pod as it would violate the pod's disruption budget.";

  private static final String NEGATIVE = "pdb disruptions allowed is negative";

  /// How many evictions may wait for the disruption controller to confirm them.
  private static final int MAX_DISRUPTED_PODS = 2000;

  private static final int RETRY_AFTER_SECONDS = 10;

  private final Supplier<ResourceCatalog> catalog;
  private final ObjectStore store;
  private final WriteSteps steps;

  DisruptionBudgets(Supplier<ResourceCatalog> catalog, ObjectStore store, WriteSteps steps) {
    this.catalog = catalog;
    this.store = store;
    this.steps = steps;
  }

  /// Why an eviction is allowed.
  enum Permission {
    /// The pod has no budget, or its budget was decremented.
    GRANTED,
    /// The pod is not ready, and must still be unready when it is deleted.
    WHILE_UNREADY
  }

  /// Checks the budget of a running pod and decrements it.
  ///
  /// @param dryRun whether to check the budget without decrementing it
  /// @throws ApiException 429 when the budget does not allow the eviction at the moment
  Permission permit(ObjectValue pod, boolean dryRun, Deadline deadline) {
    List<ObjectValue> matching = budgetsOf(pod, deadline);
    if (matching.isEmpty()) {
      return Permission.GRANTED;
    }
    if (matching.size() > 1) {
      throw ApiErrors.withoutReason(
          "This pod has more than one PodDisruptionBudget, which the eviction subresource does not"
              + " support.");
    }
    ObjectValue budget = matching.getFirst();
    if (!PodConditions.isTrue(pod, "Ready") && allowsUnready(budget)) {
      return Permission.WHILE_UNREADY;
    }
    String podName = Metadata.name(pod);
    store.update(
        definition(),
        new ObjectKey(Metadata.text(pod, "namespace"), Metadata.name(budget)),
        current -> decrement(current, Metadata.name(budget), podName, dryRun),
        deadline);
    return Permission.GRANTED;
  }

  /// Returns the error for an eviction whose budget or pod has changed in the meantime.
  static ApiException tryLater(String budget) {
    return refusal(
        RETRY_AFTER_SECONDS,
        "The disruption budget " + budget + " is still being processed by the server.");
  }

  /// The name of the budget of a pod, if there is one.
  Optional<String> budgetName(ObjectValue pod, Deadline deadline) {
    return budgetsOf(pod, deadline).stream().findFirst().map(Metadata::name);
  }

  private ResourceDefinition definition() {
    return catalog.get().find(BUDGETS).orElseThrow(ApiErrors::resourceNotServed);
  }

  private List<ObjectValue> budgetsOf(ObjectValue pod, Deadline deadline) {
    ObjectValue labels = pod.object("metadata", "labels").orElse(ObjectValue.empty());
    String namespace = Metadata.text(pod, "namespace");
    List<ObjectValue> matching = new ArrayList<>();
    for (ObjectVersion version :
        store.snapshot(definition(), new ListVersion.Latest(), deadline).in(namespace)) {
      ObjectValue budget = version.value();
      // A budget without a selector matches no pod; one with an empty selector matches all.
      boolean matches =
          budget
              .object("spec", "selector")
              .filter(selector -> LabelSelector.of(selector).matches(labels))
              .isPresent();
      if (matches) {
        matching.add(budget);
      }
    }
    return matching;
  }

  private static boolean allowsUnready(ObjectValue budget) {
    long desired = count(budget, "desiredHealthy");
    return budget.text("spec", "unhealthyPodEvictionPolicy").orElse("").equals("AlwaysAllow")
        || (count(budget, "currentHealthy") >= desired && desired > 0);
  }

  private static long count(ObjectValue budget, String name) {
    return budget.integer("status", name).orElse(0L);
  }

  private UpdateAction decrement(
      Optional<ObjectVersion> current, String name, String pod, boolean dryRun) {
    ObjectValue budget =
        current.map(ObjectVersion::value).orElseThrow(() -> ApiErrors.notFound(BUDGETS, name));
    long generation = budget.integer("metadata", "generation").orElse(0L);
    if (count(budget, "observedGeneration") < generation) {
      throw tryLater(name);
    }
    long allowed = count(budget, "disruptionsAllowed");
    if (allowed < 0) {
      throw forbidden(name, NEGATIVE, NEGATIVE);
    }
    int disrupted = budget.object("status", "disruptedPods").map(ObjectValue::size).orElse(0);
    if (disrupted > MAX_DISRUPTED_PODS) {
      throw forbidden(
          name,
          "DisruptedPods map too big - too many evictions not confirmed by PDB controller",
          "too many pending evictions not confirmed by PDB controller");
    }
    if (allowed == 0) {
      throw refusal(ApiErrors.NO_RETRY_AFTER, whyNoneAllowed(budget, name));
    }
    ObjectValue decremented =
        budget
            .withAt(NumberValue.of(allowed - 1), "status", "disruptionsAllowed")
            .withAt(Value.of(steps.now().toString()), "status", "disruptedPods", pod);
    if (dryRun) {
      return new UpdateAction.None();
    }
    ObjectValue updated =
        allowed == 1 ? withDisruptionsForbidden(decremented, generation) : decremented;
    ServedResource budgets =
        catalog.get().findServed(BUDGETS).orElseThrow(ApiErrors::resourceNotServed);
    // The server itself is the manager of the status fields that it changes.
    ObjectValue managed =
        budgets
            .fieldManagers()
            .of("status")
            .update(budget, updated, RawRequest.SERVER_USER_AGENT, steps.now());
    return ServerUpdate.put(budgets, current.orElseThrow(), budget, managed);
  }

  private String whyNoneAllowed(ObjectValue budget, String name) {
    String subject = "The disruption budget " + name;
    long desired = count(budget, "desiredHealthy");
    long healthy = count(budget, "currentHealthy");
    String numbers =
        subject + " needs " + desired + " healthy pods and has " + healthy + " currently";
    if (!VersionChange.EVICTION_EXPLAINS_BUDGET.isIn(catalog.get().features())) {
      return numbers;
    }
    ObjectValue explanation =
        budget.objects("status", "conditions").stream()
            .filter(condition -> condition.hasTextAt("DisruptionAllowed", "type"))
            .filter(condition -> condition.hasTextAt("False", "status"))
            .findFirst()
            .orElse(ObjectValue.empty());
    String reason = explanation.text("reason").orElse("");
    String message = explanation.text("message").orElse("");
    String refusal = subject + " does not allow evicting pods currently";
    if (reason.equals("SyncFailed") && !message.isEmpty()) {
      return refusal + " because it failed sync: " + message;
    }
    if (healthy <= desired) {
      return numbers;
    }
    return message.isEmpty() ? refusal : refusal + " (" + reason + "): " + message;
  }

  /// Sets the condition `DisruptionAllowed` to `False`, since the eviction uses up the budget.
  private ObjectValue withDisruptionsForbidden(ObjectValue budget, long generation) {
    String transition = steps.now().toString();
    List<Value> conditions = new ArrayList<>();
    for (Value value : budget.items("status", "conditions")) {
      if (value instanceof ObjectValue condition
          && condition.text("type").orElse("").equals("DisruptionAllowed")) {
        if (condition.text("status").orElse("").equals("False")) {
          transition = condition.text("lastTransitionTime").orElse(transition);
        }
      } else {
        conditions.add(value);
      }
    }
    conditions.add(
        ObjectValue.builder()
            .put("type", "DisruptionAllowed")
            .put("status", "False")
            .put("observedGeneration", generation)
            .put("lastTransitionTime", transition)
            .put("reason", "InsufficientPods")
            .put("message", "")
            .build());
    return budget.withAt(new ListValue(conditions), "status", "conditions");
  }

  /// @param cause the reason in the details, which the error has since 1.37
  private ApiException forbidden(String budget, String why, String cause) {
    ApiException error = ApiErrors.forbidden(BUDGET_IN_ERRORS, budget, why);
    if (!VersionChange.EVICTION_DENIAL_CAUSE.isIn(catalog.get().features())) {
      return error;
    }
    String explanation =
        "The disruption budget " + budget + " does not allow evicting pods currently: " + cause;
    Status.Details details =
        new Status.Details(
            budget,
            BUDGET_IN_ERRORS.group(),
            BUDGET_IN_ERRORS.resource(),
            "",
            List.of(new Status.Cause("DisruptionBudget", explanation, "")),
            ApiErrors.NO_RETRY_AFTER);
    Status status = error.status();
    return new ApiException(
        new Status(status.code(), status.reason(), status.message(), Optional.of(details)));
  }

  private static ApiException refusal(int retryAfterSeconds, String why) {
    return ApiErrors.withCauses(
        429,
        "TooManyRequests",
        REFUSAL,
        List.of(new Status.Cause("DisruptionBudget", why, "")),
        retryAfterSeconds);
  }
}
