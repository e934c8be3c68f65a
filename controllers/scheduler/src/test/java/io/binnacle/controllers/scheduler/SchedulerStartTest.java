package io.binnacle.controllers.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.controllers.scheduler.framework.Extenders;
import io.binnacle.controllers.scheduler.framework.Profile;
import io.binnacle.controllers.scheduler.queue.PodBackoff;
import io.binnacle.spi.controller.ReconcileQueue;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.views.core.v1.Pod;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SchedulerStartTest {
  static final class NoWorkers implements ReconcileQueue {
    @Override
    public void add(ObjectKey key) {}

    @Override
    public void addAfter(ObjectKey key, Duration delay) {}
  }

  @Test
  void theChangesOfALargeClusterDoNotWaitForTheFirstWorker() throws Exception {
    Profile profile =
        new Profile(
            "default-scheduler", List.of(), List.of(), List.of(), new Extenders(List.of()), 0);
    Scheduler scheduler =
        new Scheduler(
            Map.of(profile.schedulerName(), profile),
            PodBackoff.DEFAULT,
            KubernetesRelease.DEFAULT.defaults(),
            Clock.systemUTC(),
            new Random(1),
            new NoWorkers());

    for (int i = 0; i < 2_000; i++) {
      ObjectValue pod = ObjectValue.empty().withAt(Value.of("p" + i), "metadata", "uid");
      var _ =
          scheduler.addChange(
              new ObjectChange(Pod.TYPE.resource(), Optional.empty(), Optional.of(pod)),
              /* isLarge= */ false);
    }

    assertThat(scheduler.hasNext()).as("pods have reached the scheduling queue").isTrue();
  }
}
