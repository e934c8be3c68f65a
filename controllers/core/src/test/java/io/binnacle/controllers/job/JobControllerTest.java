package io.binnacle.controllers.job;

import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.ResyncMayWrite;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.kernel.request.RequestInterceptor;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.AnyObject;
import io.binnacle.views.batch.v1.Job;
import io.binnacle.views.core.v1.Pod;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JobControllerTest {
  private static final GroupVersionResource PODS = Pod.TYPE.resource();
  private static final GroupVersionResource JOBS = Job.TYPE.resource();
  private static final GroupVersionResource EVENTS = GroupVersionResource.core("events");

  @TempDir static Path directory;
  private static TestCluster cluster;

  @BeforeAll
  static void start() throws Exception {
    cluster = TestCluster.start(directory, "job-controller");
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @AfterEach
  void deleteAll() {
    for (GroupVersionResource resource : List.of(JOBS, PODS)) {
      cluster
          .list(resource)
          .forEach(
              object ->
                  cluster.delete(
                      resource,
                      AnyObject.of(object).name(),
                      "{gracePeriodSeconds: 0, propagationPolicy: Background}"));
    }
    eventually(
        "no pods are left, since their finalizers are removed", () -> cluster.list(PODS).isEmpty());
  }

  /// @param spec more fields of the `spec`, in one line
  private static ObjectValue create(String spec) {
    return cluster.create(
        JOBS,
        """
        metadata: {name: work}
        spec:
          template: {spec: {restartPolicy: Never, containers: [{name: main, image: none}]}}
        """
            + spec.indent(2));
  }

  private static List<ObjectValue> pods() {
    return cluster.list(PODS);
  }

  private static List<String> activePods() {
    return pods().stream().map(Pod::of).filter(Pods::isActive).map(Pod::name).toList();
  }

  private static ObjectValue job() {
    return cluster.get(JOBS, "work");
  }

  private static int status(String field) {
    return job().integer("status", field).orElse(0L).intValue();
  }

  private static boolean is(String condition) {
    return Conditions.isTrue(AnyObject.of(job()), condition);
  }

  private static String reasonOf(String condition) {
    return Conditions.find(AnyObject.of(job()), condition).orElseThrow().reason();
  }

  private static void end(String pod, int exitCode) {
    String phase = exitCode == 0 ? "Succeeded" : "Failed";
    cluster.patch(
        PODS,
        pod,
        "status",
        """
            status:
              phase: %s
              containerStatuses:
              - name: main
                image: none
                imageID: ""
                ready: false
                restartCount: 0
                state: {terminated: {exitCode: %d, finishedAt: "%s"}}
            """
            .formatted(phase, exitCode, cluster.now().minusSeconds(700)));
  }

  private static List<String> reasonsOfEvents(ObjectValue job) {
    return cluster.list(EVENTS).stream()
        .filter(
            event ->
                event.text("involvedObject", "uid").equals(Optional.of(AnyObject.of(job).uid())))
        .map(event -> event.text("reason").orElse(""))
        .toList();
  }

  @Test
  void runsPodsUntilEnoughHaveSucceeded() {
    ObjectValue job = create("parallelism: 2\ncompletions: 3");
    eventually("two pods run", () -> status("active") == 2);
    ObjectValue pod = pods().getFirst();
    assertThat(Pod.of(pod).name()).matches("work-[a-z0-9]{5}");
    assertThat(Pod.of(pod).controllerRef().orElseThrow().uid()).isEqualTo(AnyObject.of(job).uid());
    assertThat(TrackingFinalizer.isOn(Pod.of(pod))).isTrue();
    assertThat(job().text("status", "startTime")).isPresent();
    cluster.runPod(Pod.of(pod).name());
    eventually("one is ready", () -> status("ready") == 1);

    activePods().forEach(name -> end(name, 0));
    eventually("the last one runs", () -> status("succeeded") == 2 && status("active") == 1);
    activePods().forEach(name -> end(name, 0));
    eventually("the Job is complete", () -> is("Complete"));
    assertThat(status("succeeded")).isEqualTo(3);
    assertThat(status("active")).isZero();
    assertThat(is("SuccessCriteriaMet")).isTrue();
    assertThat(reasonOf("Complete")).isEqualTo("CompletionsReached");
    assertThat(job().text("status", "completionTime")).isPresent();
    assertThat(pods()).hasSize(3).map(Pod::of).noneMatch(TrackingFinalizer::isOn);
    eventually("events tell it", () -> reasonsOfEvents(job).contains("Completed"));
    String version = job().text("metadata", "resourceVersion").orElse("");
    cluster.remains(
        "the Job is left alone",
        () -> job().text("metadata", "resourceVersion").equals(Optional.of(version)));
  }

  @Test
  void withoutCompletionsOneSuccessIsEnough() {
    create("parallelism: 3");
    eventually("three pods run", () -> status("active") == 3);
    List<String> names = activePods();
    end(names.getFirst(), 0);
    eventually("two are left", () -> status("active") == 2);
    cluster.remains("no pod is added", () -> pods().size() == 3);
    end(names.get(1), 1);
    end(names.get(2), 1);
    eventually("the Job is complete", () -> is("Complete"));
  }

  @Test
  void failsWhenTheBackoffLimitIsExceeded() {
    ObjectValue job = create("backoffLimit: 1\nparallelism: 2\ncompletions: 5");
    eventually("two pods run", () -> status("active") == 2);
    end(activePods().getFirst(), 1);
    eventually("the failed pod is replaced", () -> status("failed") == 1 && pods().size() == 3);
    end(activePods().getFirst(), 1);
    eventually("the Job has failed", () -> is("Failed"));
    assertThat(is("FailureTarget")).isTrue();
    assertThat(reasonOf("Failed")).isEqualTo("BackoffLimitExceeded");
    assertThat(status("failed")).as("the deleted pod has failed too").isEqualTo(3);
    assertThat(activePods()).isEmpty();
    eventually("events tell it", () -> reasonsOfEvents(job).contains("BackoffLimitExceeded"));
  }

  @Test
  @ResyncMayWrite("as upstream, the backoff is kept only in memory")
  void waitsBeforeItReplacesAFailedPod() {
    create("completions: 1");
    eventually("a pod runs", () -> status("active") == 1);
    cluster.patch(
        PODS,
        activePods().getFirst(),
        "status",
        """
            status:
              phase: Failed
              conditions: [{type: Ready, status: "False", lastTransitionTime: "%s"}]
            """
            .formatted(cluster.now()));
    eventually("the failure counts", () -> status("failed") == 1);
    cluster.remains("no pod runs", () -> activePods().isEmpty());
  }

  @Test
  void acceptsADeadlineThatNeverComes() {
    create("activeDeadlineSeconds: " + Long.MAX_VALUE);
    eventually("a pod runs", () -> status("active") == 1);
    assertThat(is("FailureTarget")).isFalse();
  }

  @Test
  void failsAtTheDeadline() {
    create("activeDeadlineSeconds: 1");
    eventually("the Job has failed", () -> is("Failed"));
    assertThat(reasonOf("Failed")).isEqualTo("DeadlineExceeded");
    eventually("its pod is gone", () -> pods().isEmpty());
  }

  @Test
  void givesPodsIndexes() {
    create("completionMode: Indexed\nparallelism: 3\ncompletions: 4");
    eventually("three pods run", () -> status("active") == 3);
    ObjectValue second =
        pods().stream()
            .filter(pod -> CompletionIndex.of(Pod.of(pod)).equals(Optional.of(1)))
            .findFirst()
            .orElseThrow();
    assertThat(AnyObject.of(second).name()).matches("work-1-[a-z0-9]{5}");
    assertThat(second.text("spec", "hostname")).contains("work-1");
    assertThat(AnyObject.of(second).label(CompletionIndex.INDEX)).contains("1");
    assertThat(second.items("spec", "containers").toString())
        .contains("JOB_COMPLETION_INDEX")
        .contains("metadata.labels['batch.kubernetes.io/job-completion-index']");

    end(AnyObject.of(second).name(), 0);
    eventually(
        "the next index runs",
        () ->
            job().text("status", "completedIndexes").equals(Optional.of("1"))
                && pods().stream()
                    .anyMatch(pod -> CompletionIndex.of(Pod.of(pod)).equals(Optional.of(3))));
    activePods().forEach(name -> end(name, 0));
    eventually("the Job is complete", () -> is("Complete"));
    assertThat(job().text("status", "completedIndexes")).contains("0-3");
    assertThat(status("succeeded")).isEqualTo(4);
  }

  @Test
  void limitsTheFailuresOfEachIndex() {
    create(
        """
            completionMode: Indexed
            parallelism: 2
            completions: 2
            backoffLimitPerIndex: 1
            """);
    eventually("two pods run", () -> status("active") == 2);
    end(podWithIndex(0), 1);
    eventually("index 0 is tried again", () -> activePods().size() == 2 && pods().size() == 3);
    ObjectValue again = cluster.get(PODS, podWithIndex(0));
    assertThat(CompletionIndex.failures(Pod.of(again))).isEqualTo(1);
    end(AnyObject.of(again).name(), 1);
    eventually(
        "index 0 has failed", () -> job().text("status", "failedIndexes").equals(Optional.of("0")));
    assertThat(is("Failed")).isFalse();
    end(podWithIndex(1), 0);
    eventually("the Job has failed", () -> is("Failed"));
    assertThat(reasonOf("Failed")).isEqualTo("FailedIndexes");
    assertThat(job().text("status", "completedIndexes")).contains("1");
    assertThat(status("failed")).isEqualTo(2);
  }

  private static String podWithIndex(int index) {
    return pods().stream()
        .filter(
            pod ->
                Pods.isActive(Pod.of(pod))
                    && CompletionIndex.of(Pod.of(pod)).equals(Optional.of(index)))
        .map(AnyObject::of)
        .map(AnyObject::name)
        .findFirst()
        .orElseThrow();
  }

  @Test
  void succeedsByThePolicy() {
    create(
        """
            completionMode: Indexed
            parallelism: 3
            completions: 3
            successPolicy: {rules: [{succeededIndexes: "0"}]}
            """);
    eventually("three pods run", () -> status("active") == 3);
    end(podWithIndex(0), 0);
    eventually("the Job is complete", () -> is("Complete"));
    assertThat(reasonOf("Complete")).isEqualTo("SuccessPolicy");
    assertThat(status("succeeded")).isEqualTo(1);
    assertThat(activePods()).isEmpty();
  }

  @Test
  void failsByThePolicy() {
    create(
        """
            parallelism: 2
            podFailurePolicy:
              rules:
              - {action: Ignore, onExitCodes: {operator: In, values: [5]}}
              - {action: FailJob, onExitCodes: {operator: In, values: [42]}}
            """);
    eventually("two pods run", () -> status("active") == 2);
    end(activePods().getFirst(), 5);
    eventually("the ignored failure is made up for", () -> pods().size() == 3);
    assertThat(status("failed")).isZero();
    String last = activePods().getFirst();
    end(last, 42);
    eventually("the Job has failed", () -> is("Failed"));
    assertThat(reasonOf("Failed")).isEqualTo("PodFailurePolicy");
    assertThat(Conditions.find(AnyObject.of(job()), "Failed").orElseThrow().message())
        .contains("default/" + last + " failed with exit code 42");
  }

  @Test
  void suspendsAndResumes() {
    ObjectValue job = create("parallelism: 2\nsuspend: true");
    eventually("it is suspended", () -> is("Suspended"));
    assertThat(pods()).isEmpty();
    assertThat(job().text("status", "startTime")).isEmpty();
    cluster.patch(JOBS, "work", "", "spec: {suspend: false}");
    eventually("two pods run", () -> status("active") == 2);
    assertThat(job().text("status", "startTime")).isPresent();
    assertThat(reasonOf("Suspended")).isEqualTo("JobResumed");
    cluster.patch(JOBS, "work", "", "spec: {suspend: true}");
    eventually("the pods are deleted", () -> pods().isEmpty() && status("active") == 0);
    assertThat(status("failed")).isZero();
    eventually(
        "events tell it",
        () ->
            reasonsOfEvents(job).containsAll(List.of("Suspended", "Resumed", "SuccessfulCreate")));
  }

  @Test
  void replacesDeletedPodsWhenTheyHaveEnded() {
    create("podReplacementPolicy: Failed");
    eventually("a pod runs", () -> status("active") == 1);
    String name = activePods().getFirst();
    cluster.patch(
        PODS,
        name,
        "",
        "metadata: {finalizers: [example.com/test, %s]}".formatted(TrackingFinalizer.NAME));
    cluster.delete(PODS, name, "");
    eventually("the pod is terminating", () -> status("terminating") == 1);
    cluster.remains("it is not replaced", () -> pods().size() == 1);
    end(name, 1);
    eventually("it is replaced", () -> status("failed") == 1 && status("active") == 1);
    assertThat(status("terminating")).isZero();
    cluster.patch(PODS, name, "", "metadata: {finalizers: []}");
  }

  @Test
  void leavesJobsOfOtherControllersAlone() {
    create("managedBy: example.com/other");
    cluster.remains(
        "no pods",
        () -> pods().isEmpty() && job().object("status").orElse(ObjectValue.empty()).isEmpty());
  }

  @Test
  void deletesSurplusPodsWithoutCountingThem() {
    create("parallelism: 3");
    eventually("three pods run", () -> status("active") == 3);
    String ready = activePods().get(1);
    cluster.runPod(ready);
    cluster.patch(JOBS, "work", "", "spec: {parallelism: 1}");
    eventually("one pod is left", () -> status("active") == 1 && pods().size() == 1);
    assertThat(activePods()).containsExactly(ready);
    assertThat(status("failed")).isZero();
  }

  @Test
  void adoptsPodsAndCountsThem() {
    cluster.create(
        PODS,
        """
            metadata: {name: orphan, labels: {app: work}}
            spec: {restartPolicy: Never, containers: [{name: main, image: none}]}
            """);
    cluster.create(
        JOBS,
        """
            metadata: {name: work}
            spec:
              manualSelector: true
              selector: {matchLabels: {app: work}}
              template:
                metadata: {labels: {app: work}}
                spec: {restartPolicy: Never, containers: [{name: main, image: none}]}
            """);
    eventually("the pod is adopted", () -> status("active") == 1);
    assertThat(pods()).hasSize(1).map(Pod::of).allMatch(TrackingFinalizer::isOn);
    end("orphan", 0);
    eventually("the Job is complete", () -> is("Complete"));
    assertThat(status("succeeded")).isEqualTo(1);
  }

  @Test
  void restartsOfContainersCountAsFailures() {
    cluster.create(
        JOBS,
        """
            metadata: {name: work}
            spec:
              backoffLimit: 2
              template:
                spec: {restartPolicy: OnFailure, containers: [{name: main, image: none}]}
            """);
    eventually("a pod runs", () -> status("active") == 1);
    restart(1);
    cluster.remains("one restart is allowed", () -> !is("FailureTarget"));
    restart(2);
    eventually("the Job has failed", () -> is("Failed"));
    assertThat(reasonOf("Failed")).isEqualTo("BackoffLimitExceeded");
  }

  private static void restart(int count) {
    cluster.patch(
        PODS,
        activePods().getFirst(),
        "status",
        """
            status:
              phase: Running
              containerStatuses:
              - {name: main, image: none, imageID: "", ready: true, restartCount: %d}
            """
            .formatted(count));
  }

  @Test
  void countsManyPodsOnce() {
    create("parallelism: 40\ncompletions: 40");
    eventually("they run", () -> status("active") == 40);
    cluster.withoutWaiting(() -> activePods().forEach(name -> end(name, 0)));
    eventually("the Job is complete", () -> is("Complete"));
    assertThat(status("succeeded")).isEqualTo(40);
    assertThat(pods()).hasSize(40);
  }

  @Test
  void meetsItsDeadlineWhilePodsAreRejected() {
    cluster.create(
        JOBS,
        """
            metadata: {name: work}
            spec:
              activeDeadlineSeconds: 90
              template:
                spec:
                  restartPolicy: Never
                  priorityClassName: missing
                  containers: [{name: main, image: none}]
            """);
    cluster.advance(Duration.ofSeconds(91));
    assertThat(reasonOf("Failed")).isEqualTo("DeadlineExceeded");
  }

  @Test
  void releasesThePodsOfAnEarlierJobWithTheNameOfAJobManagedElsewhere() {
    create("managedBy: example.com/queue");
    cluster.create(
        PODS,
        """
            metadata:
              name: earlier
              finalizers: [batch.kubernetes.io/job-tracking]
              ownerReferences:
              - {apiVersion: batch/v1, kind: Job, name: work, uid: earlier, controller: true}
            spec: {containers: [{name: main, image: none}]}
            """);
    assertThat(TrackingFinalizer.isOn(Pod.of(cluster.get(PODS, "earlier")))).isFalse();
  }

  @Test
  void retriesARejectedPodAfterOneSecondAndThenLessOften() {
    Queue<Instant> attempts = new ConcurrentLinkedQueue<>();
    cluster.intercept(
        (user, info, request, next) -> {
          if (request.method().equals("POST") && request.path().endsWith("/pods")) {
            attempts.add(cluster.now());
          }
          return next.get();
        });
    try {
      cluster.create(
          JOBS,
          """
              metadata: {name: work}
              spec:
                template:
                  spec:
                    restartPolicy: Never
                    priorityClassName: missing
                    containers: [{name: main, image: none}]
              """);
      cluster.advance(Duration.ofSeconds(25));
      eventually("the pod is retried", () -> attempts.size() >= 5);
    } finally {
      cluster.intercept(RequestInterceptor.NONE);
    }

    // The Job's first status causes a second attempt at once. Then 2, 4 and 8 seconds pass.
    List<Instant> times = List.copyOf(attempts);
    assertThat(Duration.between(times.getFirst(), times.get(4)))
        .isGreaterThanOrEqualTo(Duration.ofSeconds(14));
  }
}
