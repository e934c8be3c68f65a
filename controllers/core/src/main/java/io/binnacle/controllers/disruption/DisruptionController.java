package io.binnacle.controllers.disruption;

import io.binnacle.apimachinery.selector.GoLabelSelector;
import io.binnacle.apimachinery.selector.LabelSelector;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.controllers.common.SelectorIndex;
import io.binnacle.controllers.common.pod.PodsByLabel;
import io.binnacle.kinds.meta.Selectors;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.IntOrString;
import io.binnacle.views.ResourceType;
import io.binnacle.views.View;
import io.binnacle.views.apps.v1.ReplicaSet;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedController;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.meta.v1.OwnerReference;
import io.binnacle.views.policy.v1.PodDisruptionBudget;
import io.binnacle.views.policy.v1.PodDisruptionBudgetSpec;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Maintains the status of PodDisruptionBudgets, by which the API server decides whether a pod may
/// be evicted.
public final class DisruptionController implements TypedController {
  private final TypedInformer<PodDisruptionBudget> budgets;
  private final SelectorIndex<PodDisruptionBudget> budgetsByLabel;
  private final TypedInformer<Pod> pods;
  private final PodsByLabel podsByLabel;
  private final KubernetesFeatures features;
  private final WorkloadScales scales;
  private final Clock clock;

  public DisruptionController(PluginContext context) {
    this.features = context.kubernetesFeatures();
    this.budgets = TypedInformer.of(context, PodDisruptionBudget.TYPE);
    this.budgetsByLabel = new SelectorIndex<>(budgets, DisruptionController::selector);
    this.pods = TypedInformer.of(context, Pod.TYPE);
    this.podsByLabel = new PodsByLabel(pods);
    this.scales = new WorkloadScales(context);
    this.clock = context.clock();
  }

  @Override
  public List<Trigger> triggers() {
    List<Trigger> triggers = new ArrayList<>();
    triggers.add(Triggers.self(PodDisruptionBudget.TYPE));
    triggers.add(Triggers.onChange(Pod.TYPE, this::affectedByPod));
    for (ResourceType<?> workload : WorkloadScales.WORKLOADS) {
      triggers.add(new Trigger(workload.resource(), this::affectedByWorkload));
    }
    return triggers;
  }

  private Collection<ObjectKey> affectedByPod(Optional<Pod> before, Optional<Pod> after) {
    List<ObjectKey> affected = new ArrayList<>();
    after.ifPresent(pod -> affected.addAll(StaleDisruption.keysOf(pod)));
    List<ObjectKey> selecting = after.map(this::budgetsOf).orElse(List.of());
    if (selecting.size() > 1) {
      after.map(StaleDisruption::keyOf).ifPresent(affected::add);
    }
    if (!before.map(PodState::of).equals(after.map(PodState::of))) {
      before.ifPresent(pod -> affected.addAll(budgetsOf(pod)));
      affected.addAll(selecting);
    }
    return affected;
  }

  /// The fields of a pod on which budgets depend. Most updates of pods change others.
  private record PodState(
      ObjectValue labels,
      Optional<OwnerReference> controller,
      boolean isReady,
      boolean isBeingDeleted) {
    static PodState of(Pod pod) {
      return new PodState(
          pod.labels().json(), pod.controllerRef(), Pods.isReady(pod), pod.isBeingDeleted());
    }
  }

  /// Returns the budgets that select a pod.
  private List<ObjectKey> budgetsOf(Pod pod) {
    return budgetsByLabel.selecting(pod).stream().map(PodDisruptionBudget::key).sorted().toList();
  }

  private static LabelSelector selector(PodDisruptionBudget budget) {
    return Selectors.of(budget.spec().selector());
  }

  /// Returns the budgets of the pods of a workload whose scale has changed.
  private Collection<ObjectKey> affectedByWorkload(
      Optional<ObjectValue> before, Optional<ObjectValue> after) {
    // All workloads have `replicas` and `template` where a ReplicaSet has them.
    Optional<Integer> replicas = before.flatMap(json -> ReplicaSet.of(json).spec().replicas());
    return after
        .map(ReplicaSet::of)
        .filter(workload -> !workload.spec().replicas().equals(replicas))
        .map(
            workload ->
                Pod.of(workload.spec().template().json()).withNamespace(workload.namespace()))
        .map(this::budgetsOf)
        .orElse(List.of());
  }

  @Override
  public Result reconcile(ObjectKey key, TypedClient client) throws SpiException {
    Optional<ObjectKey> podKey = StaleDisruption.podOf(key);
    if (podKey.isPresent()) {
      Optional<Pod> pod = pods.get(podKey.get());
      pod.ifPresent(found -> reportOverlap(found, client));
      return pod.isEmpty()
          ? new Result.Done()
          : StaleDisruption.reconcile(pod.get(), clock.instant(), client);
    }
    Optional<PodDisruptionBudget> budget = budgets.get(key);
    return budget.isEmpty() ? new Result.Done() : reconcile(budget.get(), client);
  }

  private Result reconcile(PodDisruptionBudget budget, TypedClient client) throws SpiException {
    List<Pod> selected =
        podsByLabel.select(
            budget.namespace(), budget.spec().selector().matchLabels(), selector(budget));
    if (selected.isEmpty()) {
      client.recordEvent(budget, EventType.NORMAL, "NoPods", "No matching pods found");
    }
    Instant now = clock.instant();
    BudgetStatus status = new BudgetStatus(budget, selected, now);
    int expected;
    try {
      expected = expectedPods(budget, selected, client);
    } catch (SpiException e) {
      String message = String.valueOf(e.getMessage());
      client.recordEvent(
          budget,
          EventType.WARNING,
          "CalculateExpectedPodCountFailed",
          "Failed to calculate the number of expected pods: " + message);
      write(budget, status.forbidDisruptions(message), client);
      if (e.kind() != ErrorKind.CALLER) {
        throw e;
      }
      return new Result.Done();
    }
    reportNotDeleted(budget, status.notDeleted(), client);
    write(budget, status.update(expected), client);
    return status
        .nextDeadline()
        .<Result>map(deadline -> new Result.Again(Duration.between(now, deadline).plusMillis(1)))
        .orElseGet(Result.Done::new);
  }

  private static void write(
      PodDisruptionBudget budget, PodDisruptionBudget updated, TypedClient client)
      throws SpiException {
    if (!updated.equals(budget)) {
      client.updateStatus(updated);
    }
  }

  /// Returns how many pods there should be. If `minAvailable` is a number, that is the number of
  /// existing pods. A budget without a rule expects none, and so allows no evictions.
  private int expectedPods(PodDisruptionBudget budget, List<Pod> selected, TypedClient client)
      throws SpiException {
    PodDisruptionBudgetSpec spec = budget.spec();
    if (spec.maxUnavailable().isEmpty()) {
      if (spec.minAvailable().isEmpty()) {
        return 0;
      }
      if (spec.minAvailable().get() instanceof IntOrString.Int) {
        return selected.size();
      }
    }
    int expected = scales.expectedPods(selected, client);
    if (selected.stream().anyMatch(pod -> pod.controllerRef().isEmpty())) {
      client.recordEvent(
          budget,
          EventType.WARNING,
          "UnmanagedPods",
          ("Pods selected by this PodDisruptionBudget (selector: %s) were found to be unmanaged. As"
                  + " a result, the status of the PDB cannot be calculated correctly, which may"
                  + " result in undefined behavior. To account for these pods please set"
                  + " \".spec.minAvailable\" field of the PDB to an integer value.")
              .formatted(GoLabelSelector.format(spec.selector().toOptional().map(View::json))));
    }
    return expected;
  }

  /// The API server rejects every eviction of a pod that has more than one budget.
  private void reportOverlap(Pod pod, TypedClient client) {
    List<ObjectKey> selecting = budgetsOf(pod);
    if (selecting.size() > 1) {
      client.recordEvent(
          pod,
          EventType.WARNING,
          "MultiplePodDisruptionBudgets",
          "Pod \"%s\"/\"%s\" matches multiple PodDisruptionBudgets%s"
              .formatted(pod.namespace(), pod.name(), describeOverlap(selecting)));
    }
  }

  private static void reportNotDeleted(
      PodDisruptionBudget budget, List<Pod> pods, TypedClient client) {
    for (Pod pod : pods) {
      client.recordEvent(
          pod,
          EventType.WARNING,
          "NotDeleted",
          "Pod was expected by PDB " + budget.key() + " to be deleted but it wasn't");
    }
  }

  private String describeOverlap(List<ObjectKey> overlapping) {
    return VersionChange.OVERLAPPING_BUDGETS_LISTED.isIn(features)
        ? overlapping.stream()
            .map(ObjectKey::name)
            .sorted()
            .collect(
                Collectors.joining(
                    "\" \"", " [\"", "\"]. Overlapping PDBs are unsupported for eviction."))
        : ".  Chose \"" + overlapping.getFirst().name() + "\" arbitrarily.";
  }
}
