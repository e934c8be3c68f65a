package io.binnacle.controllers.scheduler;

import static io.binnacle.controllers.scheduler.ManualScheduling.add;
import static io.binnacle.controllers.scheduler.ManualScheduling.newScheduler;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.controllers.scheduler.plugins.NodeUnschedulable;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.ResourceType;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.Pod;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Workers write the reports of a pod's attempts in any order.
class ReportOrderTest {
  private final Clock clock = Clock.systemUTC();
  private final Scheduler scheduler =
      newScheduler("manual", KubernetesRelease.DEFAULT.defaults(), clock, new NodeUnschedulable());

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theConditionHasTheMessageOfTheLastAttempt(boolean isReversed, @TempDir Path directory)
      throws Exception {
    try (TestCluster cluster = TestCluster.start(directory, "scheduler")) {
      SchedulingCluster scheduling = new SchedulingCluster(cluster);
      scheduling.createPod("web", "1", "schedulerName: manual");
      ObjectValue cordoned =
          TestCluster.parse("{metadata: {name: a}, spec: {unschedulable: true}}");
      List<Step> reports =
          List.of(
              attemptAfterAdding(Pod.TYPE, scheduling.pod("web")),
              attemptAfterAdding(Node.TYPE, cordoned));

      StepExecution execution =
          new StepExecution(
              scheduler,
              new TypedClient(cluster.client()),
              new PodStatusWriter(clock),
              new PodGroupStatusWriter(clock),
              /* announcesNode= */ true);
      for (Step report : isReversed ? reports.reversed() : reports) {
        execution.run(report);
      }

      scheduling.awaitMessage("web", "0/1 nodes are available: 1 node(s) were unschedulable.");
    }
  }

  private Step attemptAfterAdding(ResourceType<?> type, ObjectValue object)
      throws InterruptedException {
    add(scheduler, type, object);
    return scheduler.next().orElseThrow();
  }
}
