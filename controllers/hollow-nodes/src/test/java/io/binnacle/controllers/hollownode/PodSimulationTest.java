package io.binnacle.controllers.hollownode;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.controllers.hollownode.kubelet.PodContainer;
import io.binnacle.controllers.hollownode.kubelet.Processes;
import io.binnacle.controllers.hollownode.reference.ReferencedObjects;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.spi.MemoryAccounting;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import io.binnacle.views.AnyObject;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.meta.v1.Condition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PodSimulationTest {
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
  private static final SettledPods SETTLED = new SettledPods("10.0.0.1");

  private static ObjectValue pod(String annotations, String spec) {
    return TestCluster.parse(
        """
        metadata: {name: web, namespace: default, uid: u, generation: 1, annotations: {%s}}
        spec: {terminationGracePeriodSeconds: 30, %s}
        """
            .formatted(annotations, spec));
  }

  private static PodSimulation.Step at(int second, ObjectValue pod) {
    return at(second, pod, KubernetesRelease.DEFAULT.defaults());
  }

  private static PodSimulation.Step at(int second, ObjectValue pod, KubernetesFeatures features) {
    ReferencedObjects objects =
        new ReferencedObjects(_ -> Optional.empty(), 0, MemoryAccounting.NONE);
    PodRuntime runtime =
        new PodRuntime(
            Pod.of(pod),
            false,
            Duration.ZERO,
            objects.current(),
            new Processes(false, objects, _ -> {}));
    return new PodSimulation(
            Pod.of(pod),
            "10.0.0.1",
            List.of("10.1.0.2"),
            runtime,
            features,
            START.plusSeconds(second))
        .advance(Optional.empty());
  }

  /// Lets a pod live, each time until something changes.
  ///
  /// @return the states of the containers, init containers first, at each change: `SECOND PHASE
  ///   STATE...`
  private static String story(ObjectValue pod, int changes) {
    StringBuilder story = new StringBuilder();
    ObjectValue current = pod;
    int second = 0;
    for (int i = 0; i < changes; i++) {
      PodSimulation.Step step = at(second, current);
      current = step.pod().json();
      story.append(second).append(' ').append(Pod.of(current).status().phase());
      for (String field : List.of("initContainerStatuses", "containerStatuses")) {
        current.objects("status", field).forEach(status -> story.append(' ').append(state(status)));
      }
      assertThat(at(second, current).pod().json())
          .as("it does not change twice")
          .isEqualTo(current);
      if (SETTLED.includes(step.pod())) {
        assertThat(step.next()).as("a settled pod has no further change").isEmpty();
      }
      if (step.next().isEmpty()) {
        return story.toString();
      }
      story.append(", ");
      second = (int) (step.next().get().getEpochSecond() - START.getEpochSecond());
    }
    return story.append("...").toString();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      value = {
        "'' # '' # '' # true",
        "binnacle.io/duration: 5s # '' # '' # false",
        "'' # 'activeDeadlineSeconds: 5,' # '' # false",
        "'' # '' # 'envFrom: [{secretRef: {name: s}}]' # false"
      })
  void onlyAPodThatNeedsNoFurtherWorkIsSettled(
      String annotations, String spec, String container, boolean isSettled) {
    ObjectValue pod =
        pod(
            annotations,
            "restartPolicy: Always, %s containers: [{name: c, image: i, %s}]"
                .formatted(spec, container));
    assertThat(SETTLED.includes(Pod.of(pod))).isFalse();
    Pod started = at(0, pod).pod();
    assertThat(SETTLED.includes(started)).isEqualTo(isSettled);
    assertThat(new SettledPods("10.0.0.2").includes(started)).isFalse();
  }

  private static String state(ObjectValue status) {
    String restarts = "/" + status.integer("restartCount").orElse(0L);
    if (status.object("state", "running").isPresent()) {
      return (status.flag("ready") ? "ready" : "runs") + restarts;
    }
    return status
            .text("state", "waiting", "reason")
            .orElseGet(() -> "exit" + status.integer("state", "terminated", "exitCode").orElse(0L))
        + restarts;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      value = {
        "'' # '' # 0 Running ready/0",
        "binnacle.io/start-delay: 5s # '' # 0 Pending ContainerCreating/0, 5 Running ready/0",
        "binnacle.io/ready-delay: 5s # '' # 0 Running runs/0, 5 Running ready/0",
        "binnacle.io/ready-delay: never # '' # 0 Running runs/0",
        "binnacle.io/waiting-reason: ErrImagePull # '' # 0 Pending ErrImagePull/0",
        "binnacle.io/duration: 5s # 'restartPolicy: Never' # 0 Running ready/0, 5 Succeeded"
            + " exit0/0",
        "'binnacle.io/duration: 5s, binnacle.io/exit-code: \"2\"' # 'restartPolicy: Never'"
            + " # 0 Running ready/0, 5 Failed exit2/0",
        "'binnacle.io/duration: 5s, binnacle.io/exit-code: \"2\"' # 'restartPolicy: OnFailure'"
            + " # '0 Running ready/0, 5 Running ready/1, 10 Running CrashLoopBackOff/1,"
            + " 20 Running ready/2, 25 Running CrashLoopBackOff/2, 45 Running ready/3, ...'",
        "helm.sh/hook: test # 'restartPolicy: Never' # 0 Running ready/0, 1 Succeeded exit0/0",
        "argocd.argoproj.io/hook: PostSync # 'restartPolicy: Never' # 0 Running ready/0, 1"
            + " Succeeded exit0/0",
        "argocd.argoproj.io/hook: PostSync # 'restartPolicy: Always' # 0 Running ready/0",
        "'' # 'activeDeadlineSeconds: 7' # 0 Running ready/0, 7 Failed exit0/0",
        "binnacle.io/duration.init: 3s # 'initContainers: [{name: init}, {name: side,"
            + " restartPolicy: Always}]' # '0 Pending ready/0 PodInitializing/0 PodInitializing/0,"
            + " 3 Running exit0/0 ready/0 ready/0'",
        "binnacle.io/exit-code.init: '1' # 'restartPolicy: Never, initContainers: [{name: init}]'"
            + " # 0 Failed exit1/0 PodInitializing/0",
        "binnacle.io/duration: 3s"
            + " # 'restartPolicy: Never, initContainers: [{name: side, restartPolicy: Always}]'"
            + " # 0 Running ready/0 ready/0, 3 Succeeded exit0/0 exit0/0",
      })
  void aPodFollowsItsRules(String annotations, String spec, String story) {
    String more = spec.isEmpty() ? "" : ", " + spec;
    assertThat(story(pod(annotations, "containers: [{name: main, image: nginx}]" + more), 6))
        .isEqualTo(story);
  }

  @Test
  void aRuleRestartsAllContainersInTheirOrder() {
    ObjectValue pod =
        pod(
            "binnacle.io/duration.init: 2s, binnacle.io/duration.a: 5s, binnacle.io/exit-code.a:"
                + " '42'",
            """
            restartPolicy: Never, initContainers: [{name: init}], containers: [{name: b}, {name: a,
              restartPolicy: Never, restartPolicyRules: [
                {action: RestartAllContainers, exitCodes: {operator: In, values: [42]}}]}]
            """);

    assertThat(story(pod, 5).replace(RestartAllContainers.REASON, "gone"))
        .isEqualTo(
            "0 Pending ready/0 PodInitializing/0 PodInitializing/0,"
                + " 2 Running exit0/0 ready/0 ready/0, 7 Running gone/0 gone/0 gone/0,"
                + " 8 Running ready/1 gone/0 gone/0, 10 Running exit0/1 ready/1 ready/1, ...");
    ObjectValue restarting = at(7, at(2, at(0, pod).pod().json()).pod().json()).pod().json();
    assertThat(Conditions.isTrue(AnyObject.of(restarting), RestartAllContainers.CONDITION))
        .isTrue();
    assertThat(Conditions.isTrue(at(8, restarting).pod(), RestartAllContainers.CONDITION))
        .isFalse();
  }

  @Test
  void aContainerThatFailsAtOnceRestartsItsPodOnceASecond() {
    ObjectValue pod =
        pod(
            "binnacle.io/exit-code.init: '1'",
            """
            containers: [{name: main}], initContainers: [{name: init, restartPolicy: Never,
              restartPolicyRules: [
                {action: RestartAllContainers, exitCodes: {operator: NotIn, values: [0]}}]}]
            """);

    assertThat(story(pod, 3).replace(RestartAllContainers.REASON, "gone"))
        .isEqualTo(
            "0 Pending gone/0 PodInitializing/0, 1 Pending gone/1 PodInitializing/0,"
                + " 2 Pending gone/2 PodInitializing/0, ...");
  }

  @ParameterizedTest
  @CsvSource({"0s, 0, 0", "5s, 5, 0", "60s, 30, 137"})
  void aDeletedPodEndsInItsGracePeriod(String delay, int end, int exitCode) {
    ObjectValue running =
        at(
                0,
                pod(
                    "binnacle.io/termination-delay: " + delay,
                    "containers: [{name: main, image: nginx}]"))
            .pod()
            .json();
    ObjectValue deleted =
        running
            .withAt(new TextValue("2026-01-01T00:01:30Z"), "metadata", "deletionTimestamp")
            .withAt(Value.of(30), "metadata", "deletionGracePeriodSeconds");
    if (end > 0) {
      assertThat(at(60, deleted))
          .isEqualTo(
              new PodSimulation.Step(
                  Pod.of(deleted), Optional.of(START.plusSeconds(60 + end)), false));
    }
    PodSimulation.Step last = at(60 + end, deleted);
    assertThat(last.isOver()).isTrue();
    assertThat(
            last.pod()
                .json()
                .objects("status", "containerStatuses")
                .getFirst()
                .integer("state", "terminated", "exitCode"))
        .contains((long) exitCode);
    assertThat(last.pod().status().phase()).isEqualTo(exitCode == 0 ? "Succeeded" : "Failed");
  }

  @Test
  void readinessGatesAreAwaited() {
    ObjectValue pod =
        at(
                0,
                pod(
                    "",
                    "readinessGates: [{conditionType: lb}], containers: [{name: main, image: a}]"))
            .pod()
            .json();
    assertThat(
            Conditions.find(AnyObject.of(pod), "Ready")
                .map(Condition::json)
                .flatMap(ready -> ready.text("message")))
        .contains("corresponding condition of pod readiness gate \"lb\" does not exist.");
    assertThat(Conditions.isTrue(AnyObject.of(pod), "ContainersReady")).isTrue();

    ObjectValue open =
        Conditions.with(Pod.of(pod), Conditions.of("lb", "True", "", ""), START).json();
    assertThat(Pods.isReady(at(1, open).pod())).isTrue();
  }

  @Test
  void resourcesFollowTheSpecification() {
    ObjectValue small =
        at(0, pod("", "containers: [{name: main, image: a, resources: {requests: {cpu: 1}}}]"))
            .pod()
            .json();
    ObjectValue resized =
        TestCluster.parse(
                "spec: {containers: [{name: main, image: a, resources: {requests: {cpu: 2}}}]}")
            .with("metadata", small.object("metadata").orElseThrow())
            .with("status", small.object("status").orElseThrow());
    assertThat(
            at(1, resized)
                .pod()
                .json()
                .objects("status", "containerStatuses")
                .getFirst()
                .integer("allocatedResources", "cpu"))
        .contains(2L);
  }

  /// Returns the next generation of a pod.
  private static ObjectValue changed(ObjectValue pod, String spec) {
    return pod("", spec)
        .with("metadata", pod.object("metadata").orElseThrow())
        .withAt(Value.of(Pod.of(pod).metadata().generation() + 1), "metadata", "generation")
        .with("status", pod.object("status").orElseThrow());
  }

  private static ObjectValue firstStatus(ObjectValue pod) {
    return PodContainer.inStartOrder(Pod.of(pod)).getFirst().status().json();
  }

  private static List<String> events(ObjectValue before, ObjectValue after) {
    return new KubeletEvents(Pod.of(before), Pod.of(after), List.of())
        .changes().stream().map(event -> event.reason() + ": " + event.message()).toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      textBlock =
          """
          containers: [{name: c, image: 'a:%d'}] # Container c definition changed, will be restarted
          restartPolicy: Never, containers: [{name: c, image: 'a:%d'}] # Container c definition changed, will be restarted
          initContainers: [{name: c, image: 'a:%d', restartPolicy: Always}], containers: [{name: d}] # Init container c definition changed
          containers: [{name: c, resources: {requests: {cpu: %d}}, resizePolicy: [{resourceName: cpu, restartPolicy: RestartContainer}]}] # Container c resize requires restart
          resources: {limits: {cpu: %d}}, containers: [{name: c, resizePolicy: [{resourceName: cpu, restartPolicy: RestartContainer}]}] # Container c resize requires restart
          """)
  void eachChangeRestartsTheContainerAtOnce(String spec, String message) {
    ObjectValue pod = at(0, pod("", spec.formatted(1))).pod().json();
    for (int restarts = 1; restarts <= 2; restarts++) {
      ObjectValue before = changed(pod, spec.formatted(restarts + 1));
      pod = at(restarts, before).pod().json();

      assertThat(state(firstStatus(pod))).isEqualTo("ready/" + restarts);
      assertThat(firstStatus(pod).text("lastState", "terminated", "containerID"))
          .isEqualTo(firstStatus(before).text("containerID"))
          .isNotEqualTo(firstStatus(pod).text("containerID"));
      assertThat(events(before, pod)).contains("Killing: " + message);
      assertThat(at(restarts, pod).pod().json()).isEqualTo(pod);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "containers: [{name: c, resources: {requests: {cpu: %d}}}]",
        "containers: [{name: c, resources: {requests: {cpu: %d}}, resizePolicy: [{resourceName:"
            + " memory, restartPolicy: RestartContainer}]}]",
        "initContainers: [{name: done, image: 'a:%d'}], containers: [{name: c}]",
        "containers: [{name: c}, {name: other, image: 'a:%d'}]"
      })
  void otherChangesRestartNothing(String spec) {
    ObjectValue before = at(0, pod("", spec.formatted(1))).pod().json();
    ObjectValue after = at(1, changed(before, spec.formatted(2))).pod().json();
    assertThat(firstStatus(after).get("state")).isEqualTo(firstStatus(before).get("state"));
    assertThat(firstStatus(after).integer("restartCount")).contains(0L);
  }

  @Test
  void aNewImageEndsTheBackoff() {
    String spec = "containers: [{name: c, image: 'example.com/a:%d'}]";
    ObjectValue pod = pod("binnacle.io/duration: 5s", spec.formatted(1));
    for (int second = 0; second <= 10; second += 5) {
      pod = at(second, pod).pod().json();
    }
    assertThat(state(firstStatus(pod))).isEqualTo("CrashLoopBackOff/1");

    ObjectValue status = firstStatus(at(11, changed(pod, spec.formatted(2))).pod().json());

    assertThat(state(status)).isEqualTo("ready/2");
    assertThat(status.text("image")).contains("example.com/a:2");
  }

  @Test
  void aCopiedPodKeepsRunningIfItsRuntimeNamedTheImageDifferently() {
    ObjectValue pod = at(0, pod("", "containers: [{name: c, image: a}]")).pod().json();
    ListValue copied = ListValue.of(firstStatus(pod).with("image", Value.of("sha256:0123")));
    assertThat(
            state(
                firstStatus(at(1, pod.withAt(copied, "status", "containerStatuses")).pod().json())))
        .isEqualTo("ready/0");
  }

  @Test
  void aResizeHasTheEventsOfAKubelet() {
    String spec = "containers: [{name: c, resources: {requests: {cpu: %dm}}}]";
    ObjectValue before = changed(at(0, pod("", spec.formatted(1))).pod().json(), spec.formatted(2));
    String summary =
        """
        {"containers":[{"name":"c","resources":{"requests":{"cpu":"2m"}}}],"generation":2}\
        """;
    assertThat(events(before, at(1, before).pod().json()))
        .containsExactly(
            "ResizeStarted: Pod resize started: " + summary,
            "ResizeCompleted: Pod resize completed: " + summary);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      value = {
        "command: [echo, hi] # exit0/0",
        "command: ['false'] # exit1/0",
        "tty: true # runs/0",
        "command: [zsh] # runs/0"
      })
  void aDebugContainerWithAClientRunsItsCommand(String spec, String state) {
    String debugger = "ephemeralContainers: [{name: d, stdin: true, %s}]".formatted(spec);
    ObjectValue pod = at(0, pod("", "containers: [{name: c}], " + debugger)).pod().json();
    assertThat(state(PodContainer.inStartOrder(Pod.of(pod)).getLast().status().json()))
        .isEqualTo(state);
    assertThat(Pods.isReady(Pod.of(pod))).isTrue();
  }

  @Test
  void wrongRulesAreNamed() {
    assertThat(
            new PodRules(
                    Pod.of(pod("binnacle.io/duration: soon, binnacle.io/exit-code.main: '1'", "")))
                .problems())
        .containsExactly("the annotation binnacle.io/duration must be a duration or forever");
  }

  @ParameterizedTest
  @CsvSource({"1.35, false", "1.36, true"})
  void reportsPodLevelResourcesOnlyIfTheyCanBeResized(String version, boolean isReported) {
    ObjectValue pod =
        pod("", "containers: [{name: main, image: a}], resources: {requests: {cpu: '1'}}");
    ObjectValue status = at(0, pod, KubernetesRelease.of(version).defaults()).pod().status().json();
    assertThat(status.has("resources")).isEqualTo(isReported);
    assertThat(status.has("allocatedResources")).isEqualTo(isReported);
  }
}
