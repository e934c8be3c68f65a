package io.binnacle.controllers.scheduler;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.controllers.scheduler.framework.Extenders;
import io.binnacle.controllers.scheduler.framework.Profile;
import io.binnacle.controllers.scheduler.framework.SchedulingPlugin;
import io.binnacle.controllers.scheduler.queue.PodBackoff;
import io.binnacle.spi.controller.ReconcileQueue;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.ResourceType;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/// A [Scheduler] without informers and workers: the test adds the objects and takes the steps.
final class ManualScheduling {
  private ManualScheduling() {}

  static Scheduler newScheduler(
      String name, KubernetesFeatures features, Clock clock, SchedulingPlugin... plugins) {
    Profile profile =
        new Profile(name, List.of(plugins), List.of(), List.of(), new Extenders(List.of()), 0);
    return new Scheduler(
        Map.of(name, profile), PodBackoff.DEFAULT, features, clock, new Random(1), new NoWorkers());
  }

  static void add(Scheduler scheduler, ResourceType<?> type, String yaml) {
    add(scheduler, type, TestCluster.parse(yaml));
  }

  static void add(Scheduler scheduler, ResourceType<?> type, ObjectValue object) {
    var change = new ObjectChange(type.resource(), Optional.empty(), Optional.of(object));
    scheduler.addChange(change, /* isLarge= */ false);
  }

  static void delete(Scheduler scheduler, ResourceType<?> type, String yaml) {
    var change =
        new ObjectChange(type.resource(), Optional.of(TestCluster.parse(yaml)), Optional.empty());
    scheduler.addChange(change, /* isLarge= */ false);
  }

  private static final class NoWorkers implements ReconcileQueue {
    @Override
    public void add(ObjectKey key) {}

    @Override
    public void addAfter(ObjectKey key, Duration delay) {}
  }
}
