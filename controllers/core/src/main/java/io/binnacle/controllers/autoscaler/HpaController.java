package io.binnacle.controllers.autoscaler;

import static io.binnacle.kinds.meta.Conditions.FALSE;
import static io.binnacle.kinds.meta.Conditions.TRUE;

import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ApiResource;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.autoscaling.v2.HorizontalPodAutoscaler;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedController;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.Pod;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Scales workloads by their metrics. Reads the metrics of each autoscaler at fixed intervals,
/// since no events report their changes.
public final class HpaController implements TypedController {

  private static final String BELOW_MINIMUM = "Current number of replicas below Spec.MinReplicas";

  private final HpaSettings settings;
  private final PluginContext context;
  private final TypedInformer<HorizontalPodAutoscaler> autoscalers;
  private final AutoscaledPods pods;
  private final Map<ObjectKey, ScalingHistory> histories = new ConcurrentHashMap<>();
  private final Set<ObjectKey> known = ConcurrentHashMap.newKeySet();

  public HpaController(HpaSettings settings, PluginContext context) throws SpiException {
    settings.check();
    this.settings = settings;
    this.context = context;
    this.autoscalers = TypedInformer.of(context, HorizontalPodAutoscaler.TYPE);
    this.pods =
        new AutoscaledPods(
            TypedInformer.of(context, Pod.TYPE), context.kubernetesFeatures().version());
  }

  /// The controller's own changes of the status must not start the next round immediately. Without
  /// the gate, a new spec does not either.
  @Override
  public List<Trigger> triggers() {
    boolean followsSpec = FeatureGate.HPA_GENERATION.isEnabledIn(context.kubernetesFeatures());
    return List.of(
        Triggers.onChange(
            HorizontalPodAutoscaler.TYPE,
            (before, after) ->
                before.isPresent()
                        && after.isPresent()
                        && (!followsSpec || before.get().spec().equals(after.get().spec()))
                    ? List.of()
                    : List.of(after.or(() -> before).orElseThrow().key())));
  }

  @Override
  public Result reconcile(ObjectKey key, TypedClient client) {
    Optional<HorizontalPodAutoscaler> found = autoscalers.get(key);
    if (found.isEmpty()) {
      known.remove(key);
      histories.remove(key);
      pods.forget(key);
      return new Result.Done();
    }
    if (known.add(key)
        && !VersionChange.NEW_HPA_EVALUATED_AT_ONCE.isIn(context.kubernetesFeatures())) {
      return new Result.Again(settings.horizontalPodAutoscalerSyncPeriod());
    }
    HorizontalPodAutoscaler autoscaler = found.get().withTypeMeta();
    Instant now = context.clock().instant();
    StatusDraft status = new StatusDraft(autoscaler, context.kubernetesFeatures(), now);
    if (scale(autoscaler, status, now, client) && !status.result().equals(autoscaler)) {
      write(status.result(), client);
    }
    // Also after a failure, without a backoff: a metrics API may be missing for months.
    return new Result.Again(settings.horizontalPodAutoscalerSyncPeriod());
  }

  private static void write(HorizontalPodAutoscaler autoscaler, TypedClient client) {
    try {
      client.updateStatus(autoscaler);
    } catch (SpiException e) {
      client.recordEvent(
          autoscaler, EventType.WARNING, "FailedUpdateStatus", String.valueOf(e.getMessage()));
    }
  }

  /// Returns false if the status must stay as it is.
  private boolean scale(
      HorizontalPodAutoscaler autoscaler, StatusDraft status, Instant now, TypedClient client) {
    List<ApiResource> served = context.apiResources();
    ScaleTarget target;
    try {
      target = ScaleTarget.fetch(autoscaler, served, client.untyped());
    } catch (SpiException e) {
      String message = String.valueOf(e.getMessage());
      client.recordEvent(autoscaler, EventType.WARNING, "FailedGetScale", message);
      status.setCondition(
          "AbleToScale",
          FALSE,
          "FailedGetScale",
          "the HPA controller was unable to get the target's current scale: " + message);
      return true;
    }
    status.setCondition(
        "AbleToScale",
        TRUE,
        "SucceededGetScale",
        "the HPA controller was able to get the target's current scale");
    int current = target.desiredReplicas();
    ScalingHistory history =
        histories.computeIfAbsent(
            autoscaler.key(),
            _ -> new ScalingHistory(settings.horizontalPodAutoscalerDownscaleStabilization()));
    history.initialize(current, now);
    int minimum = autoscaler.spec().minReplicas().orElse(1);
    int maximum = autoscaler.spec().maxReplicas();
    Rescaling rescaling = new Rescaling(autoscaler, target, history, status, now);
    if (current == 0 && !status.mayScaleFromZero()) {
      status.finishPaused();
    } else if (current > maximum) {
      rescaling.resize(
          maximum, "Current number of replicas above Spec.MaxReplicas", List.of(), client);
    } else if (current > 0 && current < minimum) {
      rescaling.resize(minimum, BELOW_MINIMUM, List.of(), client);
    } else if (settings.useMetrics()) {
      scaleByMetrics(rescaling, minimum, served, client);
    } else {
      return false;
    }
    return true;
  }

  private void scaleByMetrics(
      Rescaling rescaling, int minimum, List<ApiResource> served, TypedClient client) {
    HorizontalPodAutoscaler autoscaler = rescaling.autoscaler();
    ScaleTarget target = rescaling.target();
    int current = target.desiredReplicas();
    MetricSummary summary;
    try {
      MetricEvaluation evaluation =
          new MetricEvaluation(
              new MetricsApis(client.untyped(), autoscaler.namespace()),
              pods.find(autoscaler, target.scale().status().selector(), rescaling.status(), client),
              target.scale().status().selector(),
              target.scale().status().replicas(),
              ReplicaCalculation.of(
                  autoscaler,
                  current,
                  settings.horizontalPodAutoscalerTolerance(),
                  context.kubernetesFeatures()),
              served,
              settings,
              context.kubernetesFeatures().version(),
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
                autoscaler.spec(),
                minimum,
                settings.horizontalPodAutoscalerDownscaleStabilization(),
                rescaling.history(),
                rescaling.now())
            .decide(current, Math.max(0, best.replicas()), rescaling.status());
    String reason =
        best.replicas() > current
            ? best.description() + " above target"
            : current == 0 ? BELOW_MINIMUM : "All metrics below target";
    // The minimum may have been raised while the workload had no replicas.
    rescaling.resize(Math.max(desired, minimum), reason, summary.statuses(), client);
  }
}
