package io.binnacle.controllers.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.controllers.scheduler.framework.Extenders;
import io.binnacle.controllers.scheduler.framework.Profile;
import io.binnacle.controllers.scheduler.plugins.NodePorts;
import io.binnacle.controllers.scheduler.queue.PodBackoff;
import io.binnacle.kinds.pod.PodGroup;
import io.binnacle.views.ResourceType;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.Pod;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// A gang that is bound in part keeps the room for the rest. All pods need the same host port, so
/// each needs a node of its own.
class InterruptedGangTest {
  private static final Profile PROFILE =
      new Profile(
          "default-scheduler",
          List.of(new NodePorts()),
          List.of(),
          List.of(),
          new Extenders(List.of()),
          0);

  @Test
  void aNewLeaderFinishesItBeforeOlderPods() throws InterruptedException {
    Scheduler scheduler = schedulerWithGang(true);
    addPod(scheduler, "other", "");
    addPod(scheduler, "g-0", "nodeName: a, schedulingGroup: {podGroupName: g}");
    addPod(scheduler, "g-1", "schedulingGroup: {podGroupName: g}");

    Step.Bind bind = nextBinding(scheduler);

    assertThat(bind.queued().pod().uid()).isEqualTo("g-1");
    assertThat(bind.node()).isEqualTo("b");
    assertThat(scheduler.next()).containsInstanceOf(Step.ReportUnschedulable.class);
  }

  @Test
  void aFailedBindingLeavesItsNodeToNoOtherPod() throws InterruptedException {
    Scheduler scheduler = schedulerWithGang(true);
    addPod(scheduler, "g-0", "schedulingGroup: {podGroupName: g}");
    addPod(scheduler, "g-1", "schedulingGroup: {podGroupName: g}");
    scheduler.finishBinding(nextBinding(scheduler));

    assertThat(scheduler.requeueAfterFailedBinding(nextBinding(scheduler))).isTrue();
    addPod(scheduler, "other", "");

    assertThat(scheduler.next()).containsInstanceOf(Step.ReportUnschedulable.class);
  }

  @Test
  void withoutTheGateStoredPodsDoNotWaitForTheirGroup() throws InterruptedException {
    Scheduler scheduler = schedulerWithGang(false);
    addPod(scheduler, "g-0", "schedulingGroup: {podGroupName: g}");

    assertThat(scheduler.next()).containsInstanceOf(Step.Bind.class);
  }

  private static Step.Bind nextBinding(Scheduler scheduler) throws InterruptedException {
    return (Step.Bind) scheduler.next().orElseThrow();
  }

  private static Scheduler schedulerWithGang(boolean isGateEnabled) {
    Scheduler scheduler =
        new Scheduler(
            Map.of(PROFILE.schedulerName(), PROFILE),
            PodBackoff.DEFAULT,
            KubernetesRelease.of("1.37").with(FeatureGate.GENERIC_WORKLOAD, isGateEnabled),
            Clock.fixed(Instant.EPOCH, ZoneOffset.UTC),
            new Random(1),
            new SchedulerStartTest.NoWorkers());
    add(scheduler, Node.TYPE, "metadata: {name: a}");
    add(scheduler, Node.TYPE, "metadata: {name: b}");
    add(
        scheduler,
        PodGroup.TYPE,
        "{metadata: {namespace: ns, name: g}, spec: {schedulingPolicy: {gang: {minCount: 2}}}}");
    return scheduler;
  }

  private static void addPod(Scheduler scheduler, String name, String spec) {
    add(
        scheduler,
        Pod.TYPE,
        """
        metadata: {namespace: ns, name: %s, uid: %s}
        spec: {containers: [{ports: [{hostPort: 80}]}], %s}
        """
            .formatted(name, name, spec));
  }

  private static void add(Scheduler scheduler, ResourceType<?> type, String yaml) {
    var _ =
        scheduler.addChange(
            new ObjectChange(
                type.resource(), Optional.empty(), Optional.of(TestCluster.parse(yaml))),
            /* isLarge= */ false);
  }
}
