package io.binnacle.controllers.ttlafterfinished;

import io.binnacle.kinds.meta.Conditions;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.batch.v1.Job;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedController;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.meta.v1.Condition;
import io.binnacle.views.meta.v1.DeleteOptions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Deletes a Job and its dependents `spec.ttlSecondsAfterFinished` seconds after its end.
public final class TtlAfterFinishedController implements TypedController {
  private final TypedInformer<Job> jobs;
  private final Clock clock;

  public TtlAfterFinishedController(PluginContext context) {
    this.jobs = TypedInformer.of(context, Job.TYPE);
    this.clock = context.clock();
  }

  @Override
  public List<Trigger> triggers() {
    return List.of(
        Triggers.of(Job.TYPE, job -> expiry(job).isPresent() ? List.of(job.key()) : List.of()));
  }

  /// Returns when a Job must be deleted; empty if it need not be.
  static Optional<Instant> expiry(Job job) {
    return job.isBeingDeleted()
        ? Optional.empty()
        : job.spec()
            .ttlSecondsAfterFinished()
            .flatMap(seconds -> endTime(job).map(end -> end.plusSeconds(seconds)));
  }

  private static Optional<Instant> endTime(Job job) {
    return Stream.of("Complete", "Failed")
        .filter(type -> Conditions.isTrue(job, type))
        .findFirst()
        .flatMap(type -> Conditions.find(job, type))
        .flatMap(Condition::lastTransitionTime);
  }

  @Override
  public Result reconcile(ObjectKey key, TypedClient client) throws SpiException {
    Optional<Duration> remaining = jobs.get(key).flatMap(this::remaining);
    if (remaining.isPresent() && !remaining.get().isPositive()) {
      // The user may have prolonged the time a moment ago.
      Optional<Job> current = client.fetch(Job.TYPE, key);
      remaining = current.flatMap(this::remaining);
      if (remaining.isPresent() && !remaining.get().isPositive()) {
        client.delete(
            current.orElseThrow(), new DeleteOptions().withPropagationPolicy("Foreground"));
        return new Result.Done();
      }
    }
    return remaining.<Result>map(Result.Again::new).orElseGet(Result.Done::new);
  }

  private Optional<Duration> remaining(Job job) {
    return expiry(job).map(time -> Duration.between(clock.instant(), time));
  }
}
