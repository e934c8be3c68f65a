package io.binnacle.controllers.disruption;

import io.binnacle.apimachinery.selector.GoLabelSelector;
import io.binnacle.apimachinery.selector.LabelSelector;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.OwnerReference;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.controllers.pod.PodsByLabel;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ChangeTrigger;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// Maintains the status of PodDisruptionBudgets, by which the API server decides whether a pod may
/// be evicted.
public final class DisruptionController implements Controller {
  private static final GroupVersionResource BUDGETS =
      new GroupVersionResource("policy", "v1", "poddisruptionbudgets");

  private final Informer budgets;
  private final Informer pods;
  private final PodsByLabel podsByLabel;
  private final WorkloadScales scales;
  private final Clock clock;

  public DisruptionController(PluginContext context) {
    this.budgets = context.informer(BUDGETS);
    this.pods = context.informer(Pods.RESOURCE);
    this.podsByLabel = new PodsByLabel(pods);
    this.scales = new WorkloadScales(context);
    this.clock = context.clock();
  }

  @Override
  public List<ChangeTrigger> changeTriggers() {
    List<ChangeTrigger> triggers = new ArrayList<>();
    triggers.add(ChangeTrigger.of(Trigger.self(BUDGETS)));
    triggers.add(new ChangeTrigger(Pods.RESOURCE, this::affectedByPod));
    for (GroupVersionResource workload : WorkloadScales.WORKLOADS.values()) {
      triggers.add(new ChangeTrigger(workload, this::affectedByWorkload));
    }
    return triggers;
  }

  private Collection<ObjectKey> affectedByPod(
      Optional<ObjectValue> before, Optional<ObjectValue> after) {
    List<ObjectKey> affected = new ArrayList<>();
    after.ifPresent(pod -> affected.addAll(StaleDisruption.keysOf(pod)));
    if (!before.map(PodState::of).equals(after.map(PodState::of))) {
      before.ifPresent(pod -> affected.addAll(budgetsOf(pod)));
      List<ObjectKey> selecting = after.map(this::budgetsOf).orElse(List.of());
      affected.addAll(selecting);
      if (selecting.size() > 1) {
        after.map(StaleDisruption::keyOf).ifPresent(affected::add);
      }
    }
    return affected;
  }

  /// The fields of a pod on which budgets depend. Most updates of pods change others.
  private record PodState(
      ObjectValue labels,
      Optional<OwnerReference> controller,
      boolean isReady,
      boolean isBeingDeleted) {
    static PodState of(ObjectValue pod) {
      return new PodState(
          ObjectMeta.labels(pod),
          OwnerReference.controllerOf(pod),
          Pods.isReady(pod),
          ObjectMeta.isBeingDeleted(pod));
    }
  }

  /// Returns the budgets that select an object with labels.
  private List<ObjectKey> budgetsOf(ObjectValue labelled) {
    return budgets.list(ObjectMeta.namespace(labelled)).stream()
        .filter(budget -> selector(budget).selects(labelled))
        .map(ObjectMeta::key)
        .toList();
  }

  private static LabelSelector selector(ObjectValue budget) {
    return LabelSelector.of(budget.object("spec", "selector"));
  }

  /// Returns the budgets of the pods of a workload whose scale has changed.
  private Collection<ObjectKey> affectedByWorkload(
      Optional<ObjectValue> before, Optional<ObjectValue> after) {
    boolean hasSameScale =
        before
            .flatMap(workload -> workload.integer("spec", "replicas"))
            .equals(after.flatMap(workload -> workload.integer("spec", "replicas")));
    return hasSameScale
        ? List.of()
        : after.flatMap(DisruptionController::templateOf).map(this::budgetsOf).orElse(List.of());
  }

  /// Returns the template of a workload's pods, with its namespace.
  private static Optional<ObjectValue> templateOf(ObjectValue workload) {
    return workload
        .object("spec", "template")
        .map(
            template ->
                template.withAt(Value.of(ObjectMeta.namespace(workload)), "metadata", "namespace"));
  }

  @Override
  public Result reconcile(ObjectKey key, ControllerClient client) throws SpiException {
    Optional<ObjectKey> podKey = StaleDisruption.podOf(key);
    if (podKey.isPresent()) {
      Optional<ObjectValue> pod = pods.get(podKey.get());
      pod.ifPresent(found -> reportOverlap(found, client));
      return pod.isEmpty()
          ? new Result.Done()
          : StaleDisruption.reconcile(pod.get(), clock.instant(), client);
    }
    Optional<ObjectValue> budget = budgets.get(key);
    return budget.isEmpty() ? new Result.Done() : reconcile(budget.get(), client);
  }

  private Result reconcile(ObjectValue budget, ControllerClient client) throws SpiException {
    ObjectValue matchLabels =
        budget.object("spec", "selector", "matchLabels").orElse(ObjectValue.empty());
    List<ObjectValue> selected =
        podsByLabel.select(ObjectMeta.namespace(budget), matchLabels, selector(budget));
    ObjectValue regarding =
        budget
            .with("apiVersion", Value.of(BUDGETS.apiVersion()))
            .with("kind", Value.of("PodDisruptionBudget"));
    if (selected.isEmpty()) {
      client.recordEvent(regarding, EventType.NORMAL, "NoPods", "No matching pods found");
    }
    Instant now = clock.instant();
    BudgetStatus status = new BudgetStatus(budget, selected, now);
    int expected;
    try {
      expected = expectedPods(regarding, selected, client);
    } catch (SpiException e) {
      String message = String.valueOf(e.getMessage());
      client.recordEvent(
          regarding,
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

  private static void write(ObjectValue budget, ObjectValue updated, ControllerClient client)
      throws SpiException {
    if (!updated.equals(budget)) {
      var _ = client.update(BUDGETS, "status", updated);
    }
  }

  /// Returns how many pods there should be. If `minAvailable` is a number, that is the number of
  /// existing pods. A budget without a rule expects none, and so allows no evictions.
  private int expectedPods(ObjectValue budget, List<ObjectValue> selected, ControllerClient client)
      throws SpiException {
    Optional<Value> rule =
        budget.at("spec", "maxUnavailable").or(() -> budget.at("spec", "minAvailable"));
    if (rule.isEmpty()) {
      return 0;
    }
    if (budget.at("spec", "maxUnavailable").isEmpty() && rule.get() instanceof NumberValue) {
      return selected.size();
    }
    int expected = scales.expectedPods(selected, client);
    if (selected.stream().anyMatch(pod -> OwnerReference.controllerOf(pod).isEmpty())) {
      client.recordEvent(
          budget,
          EventType.WARNING,
          "UnmanagedPods",
          ("Pods selected by this PodDisruptionBudget (selector: %s) were found to be unmanaged. As"
                  + " a result, the status of the PDB cannot be calculated correctly, which may"
                  + " result in undefined behavior. To account for these pods please set"
                  + " \".spec.minAvailable\" field of the PDB to an integer value.")
              .formatted(GoLabelSelector.format(budget.object("spec", "selector"))));
    }
    return expected;
  }

  /// The API server rejects every eviction of a pod that has more than one budget.
  private void reportOverlap(ObjectValue pod, ControllerClient client) {
    List<ObjectKey> selecting = budgetsOf(pod);
    if (selecting.size() > 1) {
      client.recordEvent(
          ObjectMeta.withType(pod, Pods.KIND),
          EventType.WARNING,
          "MultiplePodDisruptionBudgets",
          "Pod \"%s\"/\"%s\" matches multiple PodDisruptionBudgets.  Chose \"%s\" arbitrarily."
              .formatted(
                  ObjectMeta.namespace(pod), ObjectMeta.name(pod), selecting.getFirst().name()));
    }
  }

  private static void reportNotDeleted(
      ObjectValue budget, List<ObjectValue> pods, ControllerClient client) {
    for (ObjectValue pod : pods) {
      client.recordEvent(
          pod.with("apiVersion", Value.of("v1")).with("kind", Value.of("Pod")),
          EventType.WARNING,
          "NotDeleted",
          "Pod was expected by PDB " + ObjectMeta.key(budget) + " to be deleted but it wasn't");
    }
  }
}
