package io.binnacle.controllers.scheduler;

import static io.binnacle.controllers.scheduler.ManualScheduling.add;
import static io.binnacle.controllers.scheduler.ManualScheduling.newScheduler;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.framework.SchedulingPlugin;
import io.binnacle.controllers.scheduler.plugins.NodePorts;
import io.binnacle.kinds.pod.PodGroup;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.Pod;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// A gang that is bound in part keeps the room for the rest. All pods need the same host port, so
/// each needs a node of its own.
class InterruptedGangTest {
  private final Set<String> gated = new HashSet<>();
  private Instant now = Instant.EPOCH;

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
    failSecondBinding(scheduler);

    addPod(scheduler, "other", "");

    assertThat(scheduler.next()).containsInstanceOf(Step.ReportUnschedulable.class);
  }

  @Test
  void aFailedBindingIsRetriedOnItsNode() throws InterruptedException {
    Scheduler scheduler = schedulerWithGang(true);
    Step.Bind failed = failSecondBinding(scheduler);
    for (int i = 0; i < 50; i++) {
      add(scheduler, Node.TYPE, "metadata: {name: more-" + i + "}");
    }

    now = now.plusSeconds(60);

    assertThat(nextBinding(scheduler).node()).isEqualTo(failed.node());
  }

  @Test
  void aPodWhoseNodeIsDeletedBeforeItsBindingGetsAnother() throws InterruptedException {
    Scheduler scheduler = schedulerWithGang(true);
    addPod(scheduler, "g-0", "schedulingGroup: {podGroupName: g}");
    addPod(scheduler, "g-1", "schedulingGroup: {podGroupName: g}");
    Step.Bind first = nextBinding(scheduler);
    scheduler.finishBinding(first);

    ManualScheduling.delete(
        scheduler, Node.TYPE, "metadata: {name: " + (first.node().equals("a") ? "b" : "a") + "}");

    Step.LoseNode lost = (Step.LoseNode) scheduler.next().orElseThrow();
    assertThat(scheduler.requeueAfterFailedBinding(lost.bind())).isTrue();
    add(scheduler, Node.TYPE, "metadata: {name: c}");
    now = now.plusSeconds(60);
    assertThat(nextBinding(scheduler).node()).isEqualTo("c");
  }

  @Test
  void aPodThatIsGatedAfterAFailedBindingGivesUpItsNode() throws InterruptedException {
    Scheduler scheduler = schedulerWithGang(true);
    Step.Bind failed = failSecondBinding(scheduler);
    gated.add(failed.queued().pod().uid());
    now = now.plusSeconds(60);
    assertThat(scheduler.next()).isEmpty();

    addPod(scheduler, "other", "");

    assertThat(nextBinding(scheduler).node()).isEqualTo(failed.node());
  }

  @Test
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void podsThatArriveDuringAReportJoinTheNextAttempt() throws InterruptedException {
    Scheduler scheduler = schedulerWithGang(true);
    addPod(scheduler, "other", "nodeName: a");
    addPod(scheduler, "g-0", "schedulingGroup: {podGroupName: g}");
    addPod(scheduler, "g-1", "schedulingGroup: {podGroupName: g}");
    Step.ReportGroup report = (Step.ReportGroup) scheduler.next().orElseThrow();
    addPod(scheduler, "g-2", "schedulingGroup: {podGroupName: g}");
    addPod(scheduler, "g-3", "schedulingGroup: {podGroupName: g}");
    assertThat(scheduler.next()).isEmpty();

    scheduler.release(
        report.pods().stream().map(Step.ReportUnschedulable::queued).toList(),
        /* awaitsChange= */ true);

    assertThat(((Step.ReportGroup) scheduler.next().orElseThrow()).pods()).hasSize(4);
  }

  @Test
  void withoutTheGateStoredPodsDoNotWaitForTheirGroup() throws InterruptedException {
    Scheduler scheduler = schedulerWithGang(false);
    addPod(scheduler, "g-0", "schedulingGroup: {podGroupName: g}");

    assertThat(scheduler.next()).containsInstanceOf(Step.Bind.class);
  }

  private static Step.Bind failSecondBinding(Scheduler scheduler) throws InterruptedException {
    addPod(scheduler, "g-0", "schedulingGroup: {podGroupName: g}");
    addPod(scheduler, "g-1", "schedulingGroup: {podGroupName: g}");
    scheduler.finishBinding(nextBinding(scheduler));
    Step.Bind failed = nextBinding(scheduler);
    assertThat(scheduler.requeueAfterFailedBinding(failed)).isTrue();
    return failed;
  }

  private static Step.Bind nextBinding(Scheduler scheduler) throws InterruptedException {
    return (Step.Bind) scheduler.next().orElseThrow();
  }

  private Scheduler schedulerWithGang(boolean isGateEnabled) {
    Scheduler scheduler =
        newScheduler(
            "default-scheduler",
            KubernetesRelease.of("1.37").with(FeatureGate.GENERIC_WORKLOAD, isGateEnabled),
            ((InstantSource) () -> now).withZone(ZoneOffset.UTC),
            new NodePorts(),
            new Gate());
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

  private final class Gate implements SchedulingPlugin {
    @Override
    public String name() {
      return "Gate";
    }

    @Override
    public boolean gates(PodInfo pod) {
      return gated.contains(pod.uid());
    }
  }
}
