package io.binnacle.controllers.quota;

import io.binnacle.controllers.common.QueueingController;
import io.binnacle.controllers.quota.MeasuredResources.Measured;
import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.kinds.quota.Evaluator;
import io.binnacle.spi.Lifecycle;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.Quantity;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.AnyObject;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.ResourceQuota;
import io.binnacle.views.resource.v1.DeviceClass;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Computes the usage in the status of ResourceQuotas. Admission adds what new objects use; this
/// controller subtracts what is no longer used.
public final class ResourceQuotaController extends QueueingController implements Lifecycle {

  /// Many objects are often deleted at once: after this delay the usage is computed once for all of
  /// them.
  private static final Duration REPLENISHMENT_DELAY = Duration.ofMillis(100);

  /// After a change the usage is computed again soon, since objects may have been created
  /// meanwhile.
  private static final Duration CHECK_AFTER_CHANGE = Duration.ofSeconds(1);

  /// Admission also adds the usage of objects whose creation fails later, so it is computed again
  /// regularly.
  private static final Duration CHECK_INTERVAL = Duration.ofMinutes(5);

  private final TypedInformer<ResourceQuota> quotas;
  private final MeasuredResources resources;

  public ResourceQuotaController(PluginContext context) {
    this.quotas = TypedInformer.of(context, ResourceQuota.TYPE);
    this.resources = new MeasuredResources(context, this::replenish);
  }

  @Override
  public void close() {
    resources.close();
  }

  @Override
  public List<Trigger> triggers() {
    List<Trigger> triggers = new ArrayList<>();
    // Admission and this controller change the status, which is no reason to compute it again.
    triggers.add(
        Triggers.onChange(
            ResourceQuota.TYPE,
            (before, after) ->
                after
                    .filter(quota -> before.isEmpty() || !new Quota(quota).isInForce())
                    .map(quota -> List.of(quota.key()))
                    .orElse(List.of())));
    // A class decides which extended resource the devices of its claims count as.
    triggers.add(
        Triggers.onChange(
            DeviceClass.TYPE, (_, _) -> quotas.list().stream().map(ResourceQuota::key).toList()));
    for (Measured measured : resources.inDetail()) {
      triggers.add(
          new Trigger(
              measured.resource(),
              (before, after) -> {
                before.ifPresent(object -> replenish(object, after, measured.evaluator()));
                return List.of();
              }));
    }
    return triggers;
  }

  /// Queues the quotas of which a changed object uses more or less than before.
  private void replenish(ObjectValue before, Optional<ObjectValue> after, Evaluator evaluator) {
    for (ResourceQuota stored : quotas.list(AnyObject.of(before).namespace())) {
      Quota quota = new Quota(stored);
      ResourceList usageBefore = quota.usedBy(before, evaluator);
      ResourceList usageAfter =
          after.map(object -> quota.usedBy(object, evaluator)).orElse(ResourceList.none());
      if (!usageBefore.hasEqualQuantities(usageAfter)) {
        computeSoon(stored);
      }
    }
  }

  private void replenish(String namespace, Evaluator evaluator) {
    for (ResourceQuota quota : quotas.list(namespace)) {
      if (new Quota(quota).limits(evaluator)) {
        computeSoon(quota);
      }
    }
  }

  private void computeSoon(ResourceQuota quota) {
    queue.addAfter(quota.key(), REPLENISHMENT_DELAY);
  }

  @Override
  public Result reconcile(ObjectKey key, TypedClient client) throws SpiException {
    Optional<Quota> quota = quotas.get(key).map(Quota::new);
    if (quota.isEmpty()) {
      return new Result.Done();
    }
    List<SpiException> failures = new ArrayList<>();
    ResourceList aggregated = resources.aggregatedUsage(quota.get(), client.untyped(), failures);
    ResourceQuota updated =
        quota.get().withUsage(measure(quota.get(), client, failures).plus(aggregated));
    boolean hasChanged = !updated.equals(quota.get().stored());
    if (hasChanged) {
      client.updateStatus(updated);
    }
    if (!failures.isEmpty()) {
      throw failures.getFirst();
    }
    Duration interval = aggregated.isEmpty() ? CHECK_INTERVAL : AggregatedObjectCounter.POLL_PERIOD;
    return new Result.Again(hasChanged ? CHECK_AFTER_CHANGE : interval);
  }

  /// Returns the usage of all resources that can be read.
  ///
  /// @param failures receives the errors of the others
  private ResourceList measure(Quota quota, TypedClient client, List<SpiException> failures)
      throws SpiException {
    ResourceList sum = ResourceList.none();
    for (Measured measured : resources.limitedBy(quota)) {
      try {
        sum = sum.plus(measure(quota, measured, client));
      } catch (SpiException e) {
        failures.add(e);
      }
    }
    return sum;
  }

  private static ResourceList measure(Quota quota, Measured measured, TypedClient client)
      throws SpiException {
    Map<String, Quantity> zeros = new HashMap<>();
    measured
        .evaluator()
        .matchingResources(quota.limitedNames())
        .forEach(name -> zeros.put(name, Quantity.ZERO));
    ResourceList sum = ResourceList.of(zeros);
    for (ObjectValue object : client.untyped().list(measured.resource(), quota.namespace())) {
      sum = sum.plus(quota.usedBy(object, measured.evaluator()));
    }
    return sum;
  }
}
