package io.binnacle.controllers.autoscaler;

import io.binnacle.controllers.meta.FieldValues;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ApiResource;
import io.binnacle.spi.controller.ChangeTrigger;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Scales workloads by their metrics. Reads the metrics of each autoscaler at fixed intervals,
/// since no events report their changes.
public final class HpaController implements Controller {
  private static final GroupVersionResource AUTOSCALERS =
      new GroupVersionResource("autoscaling", "v2", "horizontalpodautoscalers");

  private final HpaSettings settings;
  private final PluginContext context;
  private final Informer autoscalers;
  private final AutoscaledPods pods;
  private final Map<ObjectKey, ScalingHistory> histories = new ConcurrentHashMap<>();

  public HpaController(HpaSettings settings, PluginContext context) throws SpiException {
    settings.check();
    this.settings = settings;
    this.context = context;
    this.autoscalers = context.informer(AUTOSCALERS);
    this.pods = new AutoscaledPods(context.informer(Pods.RESOURCE));
  }

  /// The controller's own changes of the status must not start the next round immediately.
  @Override
  public List<ChangeTrigger> changeTriggers() {
    return List.of(
        new ChangeTrigger(
            AUTOSCALERS,
            (before, after) ->
                before
                        .flatMap(autoscaler -> autoscaler.get("spec"))
                        .equals(after.flatMap(autoscaler -> autoscaler.get("spec")))
                    ? List.of()
                    : after.or(() -> before).map(HpaController::keyOf).stream().toList()));
  }

  private static ObjectKey keyOf(ObjectValue autoscaler) {
    return ObjectMeta.key(autoscaler);
  }

  @Override
  public Result reconcile(ObjectKey key, ControllerClient client) {
    Optional<ObjectValue> found = autoscalers.get(key);
    if (found.isEmpty()) {
      histories.remove(key);
      pods.forget(key);
      return new Result.Done();
    }
    ObjectValue autoscaler =
        found
            .get()
            .with("apiVersion", Value.of(AUTOSCALERS.apiVersion()))
            .with("kind", Value.of("HorizontalPodAutoscaler"));
    Instant now = context.clock().instant();
    StatusDraft status = new StatusDraft(autoscaler, now);
    scale(autoscaler, status, now, client);
    if (!status.result().equals(autoscaler)) {
      write(status.result(), client);
    }
    // Also after a failure, without a backoff: a metrics API may be missing for months.
    return new Result.Again(settings.horizontalPodAutoscalerSyncPeriod());
  }

  private static void write(ObjectValue autoscaler, ControllerClient client) {
    try {
      var _ = client.update(AUTOSCALERS, "status", autoscaler);
    } catch (SpiException e) {
      client.recordEvent(
          autoscaler, EventType.WARNING, "FailedUpdateStatus", String.valueOf(e.getMessage()));
    }
  }

  private void scale(
      ObjectValue autoscaler, StatusDraft status, Instant now, ControllerClient client) {
    List<ApiResource> served = context.apiResources();
    ScaleTarget target;
    try {
      target = ScaleTarget.fetch(autoscaler, served, client);
    } catch (SpiException e) {
      String message = String.valueOf(e.getMessage());
      client.recordEvent(autoscaler, EventType.WARNING, "FailedGetScale", message);
      status.setCondition(
          "AbleToScale",
          /* isTrue= */ false,
          "FailedGetScale",
          "the HPA controller was unable to get the target's current scale: " + message);
      return;
    }
    status.setCondition(
        "AbleToScale",
        /* isTrue= */ true,
        "SucceededGetScale",
        "the HPA controller was able to get the target's current scale");
    int current = target.desiredReplicas();
    ScalingHistory history =
        histories.computeIfAbsent(
            keyOf(autoscaler),
            _ -> new ScalingHistory(settings.horizontalPodAutoscalerDownscaleStabilization()));
    history.initialize(current, now);
    int minimum = autoscaler.integer("spec", "minReplicas").orElse(1L).intValue();
    int maximum = FieldValues.number(autoscaler, "spec", "maxReplicas");
    Rescaling rescaling = new Rescaling(autoscaler, target, history, status, now);
    if (current == 0) {
      status.setCondition(
          "ScalingActive",
          /* isTrue= */ false,
          "ScalingDisabled",
          "scaling is disabled since the replica count of the target is zero");
      status.finish(0, Optional.of(0), List.of());
    } else if (current > maximum) {
      rescaling.resize(
          maximum, "Current number of replicas above Spec.MaxReplicas", List.of(), client);
    } else if (current < minimum) {
      rescaling.resize(
          minimum, "Current number of replicas below Spec.MinReplicas", List.of(), client);
    } else {
      scaleByMetrics(rescaling, minimum, served, client);
    }
  }

  private void scaleByMetrics(
      Rescaling rescaling, int minimum, List<ApiResource> served, ControllerClient client) {
    ObjectValue autoscaler = rescaling.autoscaler();
    ScaleTarget target = rescaling.target();
    int current = target.desiredReplicas();
    MetricSummary summary;
    try {
      MetricEvaluation evaluation =
          new MetricEvaluation(
              new MetricsApis(client, keyOf(autoscaler).namespace()),
              pods.find(autoscaler, target.selector(), rescaling.status(), client),
              target.selector(),
              target.existingReplicas(),
              ReplicaCalculation.of(
                  autoscaler, current, settings.horizontalPodAutoscalerTolerance()),
              served,
              settings,
              rescaling.now());
      summary = MetricSummary.of(autoscaler, evaluation, current, rescaling.status(), client);
    } catch (SpiException e) {
      summary = new MetricSummary(Optional.empty(), List.of(), String.valueOf(e.getMessage()));
    }
    if (summary.best().isEmpty()) {
      client.recordEvent(
          autoscaler, EventType.WARNING, "FailedComputeMetricsReplicas", summary.failure());
      rescaling.status().finish(current, Optional.empty(), summary.statuses());
      return;
    }
    MetricProposal best = summary.best().get();
    int desired =
        new ScalingBehavior(
                autoscaler,
                minimum,
                settings.horizontalPodAutoscalerDownscaleStabilization(),
                rescaling.history(),
                rescaling.now())
            .decide(current, best.replicas(), rescaling.status());
    String reason =
        best.replicas() > current
            ? best.description() + " above target"
            : "All metrics below target";
    rescaling.resize(desired, reason, summary.statuses(), client);
  }
}
