package io.binnacle.controllers.scheduler;

import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.views.AnyObject;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.meta.v1.Condition;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Extenders and drop-in plugins in a running scheduler.
class ExtensionsTest {
  private static final String OWN = "schedulerName: own";

  @TempDir static Path directory;
  private static FakeExtender extender;
  private static TestCluster cluster;
  private static SchedulingCluster scheduling;

  @BeforeAll
  static void start() throws Exception {
    extender = new FakeExtender();
    Path file =
        Files.writeString(
            directory.resolve("scheduler.yaml"),
            """
            apiVersion: kubescheduler.config.k8s.io/v1
            kind: KubeSchedulerConfiguration
            extenders:
            - {urlPrefix: "URL", filterVerb: failing, bindVerb: bind, ignorable: true,
               httpTimeout: 1m, managedResources: [{name: a.io/other}, {name: a.io/bound}]}
            - {urlPrefix: "URL", filterVerb: filter, prioritizeVerb: prioritize, weight: 5,
               preemptVerb: preempt, nodeCacheCapable: true, httpTimeout: 1m,
               managedResources: [{name: a.io/fpga, ignoredByScheduler: true}]}
            profiles:
            - schedulerName: default-scheduler
            - schedulerName: own
              plugins: {multiPoint: {enabled: [{name: exclusive-app, weight: 100}]}}
              pluginConfig: [{name: exclusive-app, args: {app: solo}}]
            """
                .replace("URL", extender.url()));
    cluster =
        TestCluster.start(
            Files.createDirectory(directory.resolve("data")),
            Map.of("scheduler", ObjectValue.of("config", Value.of(file.toString()))),
            ExclusiveAppPlugin.class);
    scheduling = new SchedulingCluster(cluster);
    cluster.create(
        new GroupVersionResource("scheduling.k8s.io", "v1", "priorityclasses"),
        "{metadata: {name: high}, value: 1000}");
  }

  @AfterAll
  static void stop() {
    cluster.close();
    extender.close();
  }

  @BeforeEach
  void createNodes() {
    scheduling.createNode("a", "", "");
    scheduling.createNode("b", "score: '10'", "");
  }

  @AfterEach
  void clear() {
    scheduling.clear();
    extender.reset();
  }

  private static void createPod(String name, String limit, String spec) {
    scheduling.createPod(
        name,
        "1",
        "initContainers: [{name: i, image: i, resources: {limits: {%s}}}]\n  %s"
            .formatted(limit, spec));
  }

  private static String message(String pod) {
    return Conditions.find(Pod.of(scheduling.pod(pod)), "PodScheduled")
        .map(Condition::message)
        .orElse("");
  }

  @Test
  void anExtenderFiltersAndScoresThePodsThatUseItsResource() {
    scheduling.createPod("plain", "1", "nodeSelector: {kubernetes.io/hostname: a}");
    scheduling.awaitNode("plain", "a");
    assertThat(extender.lastRequest("filter")).isEmpty();

    scheduling.createNode("c", "", "");
    extender.respond("filter", "{'NodeNames':['a','b']}");
    extender.respond("prioritize", "[{'Host':'a','Score':2},{'Host':'c','Score':10}]");
    createPod("fpga", "a.io/fpga: '1'", "");
    scheduling.awaitNode("fpga", "a");
  }

  @Test
  void aPodThatAnExtenderRejectedIsRetriedAfterAnyChangeButAHeartbeat() {
    scheduling.createPod("other", "100m", "nodeName: a");
    extender.respond("filter", "{'FailedNodes':{'a':'no FPGA','b':'no FPGA'}}");
    createPod("first", "a.io/fpga: '1'", "");
    scheduling.awaitEvent(
        "first",
        "FailedScheduling",
        "0/2 nodes are available: 2 no FPGA. preemption: 0/2 nodes"
            + " are available: 2 No preemption victims found for incoming pod.");

    extender.reset();
    cluster.patch(SchedulingCluster.NODES, "a", "status", "status: {nodeInfo: {bootID: x}}");
    assertThat(scheduling.nodeOf("first")).isEmpty();
    assertThat(extender.lastRequest("filter")).isEmpty();

    extender.respond("filter", "{'FailedNodes':{'a':'busy','b':'busy'}}");
    cluster.patch(Pod.TYPE.resource(), "first", "", "metadata: {annotations: {a: b}}");
    eventually("its own change retries it", () -> message("first").contains("2 busy"));

    extender.respond("filter", "{'NodeNames':['b']}");
    cluster.runPod("other");
    scheduling.awaitNode("first", "b");
  }

  @Test
  void aFailedCallFailsTheAttemptUnlessTheExtenderIsIgnorable() {
    createPod("fpga", "a.io/fpga: '1'", "");
    scheduling.awaitMessage(
        "fpga", "failed filter with extender at URL " + extender.url() + "/filter, code 500");
    createPod("ignorable", "a.io/other: '0'", "");
    scheduling.awaitAnyNode("ignorable");

    extender.respond("filter", "{'NodeNames':['a','b']}");
    cluster.advance(Duration.ofSeconds(11));
    scheduling.awaitAnyNode("fpga");
  }

  @Test
  void anExtenderBindsInsteadOfTheScheduler() {
    extender.respond("bind", "{}");
    createPod("bound", "a.io/bound: '0'", "nodeSelector: {kubernetes.io/hostname: b}");
    scheduling.awaitEvent("bound", "Scheduled", "Successfully assigned default/bound to b");
    assertThat(scheduling.nodeOf("bound")).isEmpty();
    assertThat(extender.lastRequest("bind"))
        .contains(
            TestCluster.parse(
                "{PodName: bound, PodNamespace: default, PodUID: '%s', Node: b}"
                    .formatted(AnyObject.of(scheduling.pod("bound")).uid())));
  }

  @Test
  void anExtenderChoosesAmongTheCandidatesForPreemption() {
    scheduling.createPod("low-a", "2", "nodeName: a");
    scheduling.createPod("low-b1", "1500m", "nodeName: b");
    scheduling.createPod("low-b2", "500m", "nodeName: b");
    extender.respond("preempt", "{}");
    createPod("high", "a.io/fpga: '1'", "priorityClassName: high");
    eventually(
        "the extender vetoes preemption",
        () -> message("high").endsWith("preemption: no candidate node for preemption"));
    assertThat(
            extender
                .lastRequest("preempt")
                .orElseThrow()
                .objects("NodeNameToMetaVictims", "a", "Pods"))
        .containsExactly(
            ObjectValue.of("UID", Value.of(AnyObject.of(scheduling.pod("low-a")).uid())));

    extender.respond(
        "preempt",
        "{'NodeNameToMetaVictims':{'b':{'Pods':[{'UID':'%s'},{'UID':'%s'}]}}}"
            .formatted(
                AnyObject.of(scheduling.pod("low-b1")).uid(),
                AnyObject.of(scheduling.pod("low-b2")).uid()));
    cluster.advance(Duration.ofMinutes(6));
    eventually("its victim leaves", () -> AnyObject.of(scheduling.pod("low-b2")).isBeingDeleted());
    assertThat(AnyObject.of(scheduling.pod("low-a")).isBeingDeleted()).isFalse();

    extender.reset();
    cluster.delete(Pod.TYPE.resource(), "low-b1", "gracePeriodSeconds: 0");
    eventually("the call fails", () -> message("high").endsWith("code 500"));
    assertThat(scheduling.pod("high").text("status", "nominatedNodeName")).isEmpty();
  }

  @Test
  void aPluginFiltersAndScoresInItsProfile() {
    scheduling.createPod("solo", "1", OWN);
    scheduling.awaitNode("solo", "b");
    scheduling.createPod("plain", "100m", "");
    scheduling.awaitAnyNode("plain");
    scheduling.createPod("next", "100m", OWN);
    eventually("it is rejected", () -> message("next").contains("available: 2 were taken."));

    cluster.patch(Pod.TYPE.resource(), "solo", "", "metadata: {annotations: {shared: ok}}");
    scheduling.awaitNode("next", "b");
  }

  @Test
  void aChangeOfAResourceThatAPluginWatchesRetriesItsPods() {
    cluster.create(ExclusiveAppPlugin.CONFIG_MAPS, "metadata: {name: freeze}");
    scheduling.createPod("web", "100m", OWN);
    eventually("it is rejected", () -> message("web").contains("2 were frozen"));
    cluster.delete(ExclusiveAppPlugin.CONFIG_MAPS, "freeze", "");
    scheduling.awaitNode("web", "b");
  }

  @Test
  void preemptionRemovesThePodsBecauseOfWhichAPluginRejects() {
    scheduling.createPod("solo", "100m", "nodeName: a");
    scheduling.createPod("bystander", "100m", "nodeName: a");
    scheduling.createPod("high", "100m", OWN + "\n  priorityClassName: high");
    eventually("the victim leaves", () -> AnyObject.of(scheduling.pod("solo")).isBeingDeleted());
    assertThat(AnyObject.of(scheduling.pod("bystander")).isBeingDeleted()).isFalse();
    cluster.delete(Pod.TYPE.resource(), "solo", "gracePeriodSeconds: 0");
    scheduling.awaitNode("high", "a");
  }

  @Test
  void aPluginThatFailsFailsOnlyThatAttempt() {
    scheduling.createPod("broken", "100m", OWN);
    scheduling.awaitMessage(
        "broken",
        "running PreFilter plugin \"exclusive-app\": java.lang.IllegalStateException: a bug");
    scheduling.createPod("good", "100m", OWN);
    scheduling.awaitNode("good", "b");

    scheduling.createNode("c", "score: '101'", "");
    scheduling.createPod("overrated", "100m", OWN);
    eventually("the score is rejected", () -> message("overrated").contains("invalid score 101"));
  }
}
