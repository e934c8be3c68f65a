package io.binnacle.controllers.scheduler;

import static io.binnacle.controllers.scheduler.ManualScheduling.add;
import static io.binnacle.controllers.scheduler.ManualScheduling.newScheduler;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.views.core.v1.Pod;
import java.time.Clock;
import org.junit.jupiter.api.Test;

class SchedulerStartTest {
  @Test
  void theChangesOfALargeClusterDoNotWaitForTheFirstWorker() throws Exception {
    Scheduler scheduler =
        newScheduler("default-scheduler", KubernetesRelease.DEFAULT.defaults(), Clock.systemUTC());

    for (int i = 0; i < 2_000; i++) {
      ObjectValue pod = ObjectValue.empty().withAt(Value.of("p" + i), "metadata", "uid");
      add(scheduler, Pod.TYPE, pod);
    }

    assertThat(scheduler.hasNext()).as("pods have reached the scheduling queue").isTrue();
  }
}
