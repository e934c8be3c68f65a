package io.binnacle.controllers.ttlafterfinished;

import io.binnacle.controllers.meta.ApiFailures;
import io.binnacle.controllers.meta.Conditions;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.Timestamps;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Deletes a Job and its dependents `spec.ttlSecondsAfterFinished` seconds after its end.
public final class TtlAfterFinishedController implements Controller {
  static final GroupVersionResource JOBS = new GroupVersionResource("batch", "v1", "jobs");

  private final Informer jobs;
  private final Clock clock;

  public TtlAfterFinishedController(PluginContext context) {
    this.jobs = context.informer(JOBS);
    this.clock = context.clock();
  }

  @Override
  public List<Trigger> triggers() {
    return List.of(
        new Trigger(
            JOBS, job -> expiry(job).isPresent() ? List.of(ObjectMeta.key(job)) : List.of()));
  }

  /// Returns when a Job must be deleted; empty if it need not be.
  static Optional<Instant> expiry(ObjectValue job) {
    return ObjectMeta.isBeingDeleted(job)
        ? Optional.empty()
        : job.integer("spec", "ttlSecondsAfterFinished")
            .flatMap(seconds -> endTime(job).map(end -> end.plusSeconds(seconds)));
  }

  private static Optional<Instant> endTime(ObjectValue job) {
    return Stream.of("Complete", "Failed")
        .filter(type -> Conditions.isTrue(job, type))
        .findFirst()
        .flatMap(type -> Conditions.find(job, type))
        .flatMap(condition -> Timestamps.parse(condition.text("lastTransitionTime")));
  }

  @Override
  public Result reconcile(ObjectKey key, ControllerClient client) throws SpiException {
    Optional<ObjectValue> cached = jobs.get(key);
    Optional<Duration> remaining = cached.flatMap(this::remaining);
    if (remaining.isPresent() && !remaining.get().isPositive()) {
      // The user may have prolonged the time a moment ago.
      Optional<ObjectValue> current = client.fetch(JOBS, key, "");
      remaining = current.flatMap(this::remaining);
      if (remaining.isPresent() && !remaining.get().isPositive()) {
        delete(current.orElseThrow(), client);
        return new Result.Done();
      }
    }
    return remaining.<Result>map(Result.Again::new).orElseGet(Result.Done::new);
  }

  private Optional<Duration> remaining(ObjectValue job) {
    return expiry(job).map(time -> Duration.between(clock.instant(), time));
  }

  private static void delete(ObjectValue job, ControllerClient client) throws SpiException {
    try {
      client.delete(
          JOBS,
          ObjectMeta.key(job),
          ObjectMeta.deleteOptions(job).with("propagationPolicy", Value.of("Foreground")));
    } catch (ApiFailure e) {
      if (!ApiFailures.isNotFound(e)) {
        throw e;
      }
    }
  }
}
