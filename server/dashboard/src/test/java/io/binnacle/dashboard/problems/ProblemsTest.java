package io.binnacle.dashboard.problems;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.dashboard.health.Health;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// In the tables, an empty row means that there is no problem.
class ProblemsTest {
  private static final String CRASH =
      "{'terminated': {'exitCode': 1, 'startedAt': @303, 'finishedAt': @300}}";
  private static final String BACKING_OFF =
      "'state': {'waiting': {'reason': 'CrashLoopBackOff', 'message': 'back-off 5m0s'}}, 'lastState': "
          + CRASH;
  private static final String FAILED_POD =
      "'status': {'phase': 'Failed', 'containerStatuses': [{'name': 'c', 'state': {'terminated': {'exitCode': 42}}}]}";

  private final TestCluster cluster = new TestCluster();

  private static String condition(String type, String status, String reason, String message) {
    return "'status': {'conditions': [{'type': '%s', 'status': '%s', 'reason': '%s', 'message': '%s', 'lastTransitionTime': @600}]}"
        .formatted(type, status, reason, message);
  }

  private static String unschedulable(String message) {
    return condition("PodScheduled", "False", "Unschedulable", message);
  }

  private static String pod(String ready, int secondsSoFar, String container) {
    return """
    'spec': {'nodeName': 'n'}, 'status': {'phase': 'Running',
      'conditions': [{'type': 'Ready', 'status': '%s', 'message': 'unready', 'lastTransitionTime': @%d}],
      'containerStatuses': [{'name': 'c', 'image': 'i', 'restartCount': 9, %s}]}
    """
        .formatted(ready, secondsSoFar, container);
  }

  private static String event(String kind, String uid, String typeAndReason, int age) {
    String[] words = typeAndReason.split(" ", -1);
    return "'involvedObject': {'kind': '%s', 'uid': '%s'}, 'type': '%s', 'reason': '%s', 'message': 'from the Event', 'lastTimestamp': @%d"
        .formatted(kind, uid, words[0], words[1], age);
  }

  private void deployment(String name, int ready, String... pods) {
    String counts =
        "'spec': {'replicas': %d}, 'status': {'readyReplicas': %d}".formatted(pods.length, ready);
    cluster
        .add("Deployment " + name, counts)
        .add("ReplicaSet %s-r of Deployment %1$s".formatted(name), counts);
    for (int i = 0; i < pods.length; i++) {
      cluster.add("Pod %s-%d of ReplicaSet %1$s-r".formatted(name, i), pods[i]);
    }
  }

  private void assertRow(String row) {
    assertThat(cluster.rows()).isEqualTo(row.isEmpty() ? List.of() : List.of(row));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          0 | False | 'state': {'waiting': {'reason': 'CrashLoopBackOff', 'message': 'back-off 10s'}}, 'lastState': CRASH
          0 | False | 'state': {'waiting': {'reason': 'RunContainerError'}}, 'lastState': CRASH
          0 | False | 'state': CRASH
          0 | False | 'state': {'running': {'startedAt': @1}}, 'lastState': CRASH
          2 | True  | 'state': {'running': {'startedAt': @1}}, 'lastState': CRASH
          """)
  void everyStageOfACrashLoopIsTheSameRow(int ready, String isReady, String container) {
    String pod = pod(isReady, 1, container.replace("CRASH", CRASH));
    deployment("web", ready, pod, pod);
    assertRow("error CrashLoopBackOff Deployment web (2 Pod): container c exited with code 1");
    ObjectValue row = cluster.report().objects("problems").getFirst();
    assertThat(row.text("id")).contains("web/CrashLoopBackOff/");
    assertThat(row.text("since")).contains("2026-01-01T11:29:23Z");
    assertThat(row.text("state")).contains(ready + "/2 ready");
    assertThat(row.integer("restarts")).contains(18L);
    assertThat(cluster.report().integer("workloads", "error")).contains(1L);
    assertThat(cluster.report().integer("pods", "error")).contains(2L);
  }

  @Test
  void podsAreCountedAsInTheirList() {
    String running = "'state': {'running': {'startedAt': @1}}";
    deployment(
        "web", 1, pod("True", 1, running + ", 'lastState': " + CRASH), pod("False", 5, running));
    cluster
        .add("Job job", condition("Failed", "True", "BackoffLimitExceeded", "limit"))
        .add("Pod attempt of Job job", FAILED_POD);
    for (Health.Level level :
        List.of(Health.Level.INFO, Health.Level.WARNING, Health.Level.ERROR)) {
      assertThat(cluster.countInList("pods", level)).as(level.id()).isEqualTo(1);
      assertThat(cluster.report().integer("pods", level.id())).as(level.id()).contains(1L);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          Degraded=True                | warning Why Database db: Degraded
          Failed=True                  | error Why Database db: Failed
          Stalled=True Ready=False     | error Why Database db: Stalled
          ReconcileError=True          | error Why Database db: ReconcileError
          Ready=True BackupFailed=True | warning Why Database db: BackupFailed
          Ready=True Synced=False      | warning Why Database db: Synced
          Succeeded=False              | warning Why Database db: Succeeded
          Healthy=False                | warning Why Database db: Healthy
          Succeeded=Unknown            | ``
          Available=True Degraded=False Progressing=False | ``
          NotDegraded=True NoError=True Reconciling=True  | ``
          """)
  void customResourcesReportFailuresInManyWays(String conditions, String row) {
    cluster.add(
        "Database db",
        conditions
            .replaceAll(
                "(\\w+)=(\\w+)", "{'type': '$1', 'status': '$2', 'reason': 'Why', 'message': '$1'}")
            .replace("} {", "}, {")
            .transform(items -> "'status': {'conditions': [" + items + "]}"));
    assertRow(row);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'web' | 'containers': [{}, {'ports': [{'name': 'web'}]}]                           | ``
          'web' | 'initContainers': [{'restartPolicy': 'Always', 'ports': [{'name': 'web'}]}] | ``
          8080  | 'containers': [{}]                                                          | ``
          'web' | 'containers': [{'ports': [{'name': 'http'}]}]                               | MISSING
          'web' | 'containers': [{'ports': [{'name': 'web', 'protocol': 'UDP'}]}]             | MISSING
          'web' | 'initContainers': [{'ports': [{'name': 'web'}]}]                            | MISSING
          """)
  void aNamedTargetPortMustBeInOneSelectedPod(String target, String podSpec, String row) {
    String service = "'spec': {'selector': {'a': 'b'}, 'ports': [{'port': 80, 'targetPort': %s}]}";
    String pod = "'metadata': {'creationTimestamp': @1, 'labels': {'a': '%s'}}, 'spec': {%s}";
    cluster
        .add("Service s", service.formatted(target))
        .add("Service same-selector", service.formatted("'old'"))
        .add("Pod old", pod.formatted("b", "'containers': [{'ports': [{'name': 'old'}]}]"))
        .add("Pod other", pod.formatted("c", "'containers': [{'ports': [{'name': 'web'}]}]"))
        .add("Pod new", pod.formatted("b", podSpec));
    assertRow(
        row.replace(
            "MISSING",
            "warning TargetPortNotFound Service s: no selected Pod has a TCP port named \"web\""));
  }

  /// Takes minutes if each Service is compared with each Pod.
  @Test
  @Timeout(60)
  void manyServicesMayLackAPortInTheSamePods() {
    for (int i = 0; i < 20_000; i++) {
      cluster
          .add("Service s" + i, "'spec': {'selector': {'a': 'b'}, 'ports': [{'targetPort': 'p'}]}")
          .add("Pod p" + i, "'metadata': {'creationTimestamp': @1, 'labels': {'a': 'b'}}");
    }
    assertThat(cluster.rows()).singleElement().asString().contains("Service x20000");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          web       | 'number': 80             | secrets  | ``
          web       | 'name': 'http'           | secrets  | ``
          external  | 'number': 443            | secrets  | ``
          redirect  | 'name': 'use-annotation' | secrets  | ``
          typo      | 'number': 80             | services | ``
          elsewhere | 'number': 80             | secrets  | warning ServiceNotFound Ingress i: the backend Service "elsewhere" does not exist
          web       | 'number': 81             | secrets  | warning ServicePortNotFound Ingress i: the backend Service "web" has no port 81
          """)
  void anIngressNeedsItsServicesAndTheirPorts(
      String service, String port, String forbidden, String row) {
    String backend = "{'service': {'name': '%s', 'port': {%s}}}".formatted(service, port);
    for (String spec :
        List.of(
            "'defaultBackend': " + backend,
            "'rules': [{}, {'http': {'paths': [{'backend': " + backend + "}]}}]")) {
      TestCluster one =
          new TestCluster()
              .add("Service web", "'spec': {'ports': [{'name': 'http', 'port': 80}]}")
              .add("Service other/elsewhere", "")
              .add("Service external", "'spec': {'type': 'ExternalName', 'ports': [{'port': 80}]}")
              .add("Ingress i", "'spec': {" + spec + "}")
              .forbid(forbidden);
      assertThat(String.join("", one.rows())).isEqualTo(row);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          0 | False | 5   | 'state': {'waiting': {'reason': 'ContainerCreating'}} | ``
          0 | False | 60  | 'state': {'waiting': {'reason': 'ContainerCreating'}} | error ContainerCreating Deployment web (1 Pod): unready
          0 | False | 60  | 'state': {'running': {}} | error NotReady Deployment web (1 Pod): unready
          0 | False | 5   | 'state': {'waiting': {'reason': 'ErrImagePull', 'message': 'not found'}} | error ImagePullBackOff Deployment web (1 Pod): cannot pull image i: not found
          0 | False | 5   | 'state': {'waiting': {'reason': 'ImagePullBackOff', 'message': 'Back-off pulling image \\'i\\': ErrImagePull: not found'}} | error ImagePullBackOff Deployment web (1 Pod): cannot pull image i: not found
          0 | False | 5   | 'state': {'waiting': {'reason': 'CreateContainerConfigError', 'message': 'no secret'}} | error CreateContainerConfigError Deployment web (1 Pod): no secret
          1 | True  | 100 | 'state': {'running': {'startedAt': @100}}, 'lastState': CRASH | warning Restarted Deployment web (1 Pod): container c exited with code 1
          1 | True  | 301 | 'state': {'running': {'startedAt': @301}}, 'lastState': CRASH | ``
          1 | True  | 1   | 'state': {'running': {'startedAt': @1}}, 'lastState': {'terminated': {'exitCode': 0, 'startedAt': @9, 'finishedAt': @8}} | error CrashLoopBackOff Deployment web (1 Pod): container c exited with code 0
          1 | True  | 1   | 'ready': true, 'state': {'terminated': {'exitCode': 0}}, 'lastState': CRASH | ``
          """)
  void aPodExplainsItsDeployment(
      int ready, String isReady, int seconds, String container, String row) {
    deployment("web", ready, pod(isReady, seconds, container.replace("CRASH", CRASH)));
    assertRow(row);
  }

  @Test
  void eachCauseOfAWorkloadIsARowAndWorseOnesComeFirst() {
    String running = "'state': {'running': {}}";
    deployment("a", 1, pod("True", 60, running), pod("False", 60, running));
    deployment("b", 0, unschedulable("no cpu"), pod("False", 1, BACKING_OFF));
    cluster.add("Event e", event("Pod", "a-1", "Warning Unhealthy", 5));
    assertThat(cluster.rows())
        .containsExactly(
            "error CrashLoopBackOff Deployment b (1 Pod): container c exited with code 1",
            "error Unschedulable Deployment b (1 Pod): no cpu",
            "warning NotReady Deployment a (1 Pod): from the Event");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          secrets               | error Unschedulable Database db (1 Pod): no cpu
          pods                  | error NotReady Database db (1 StatefulSet): no Pod is ready
          databases.example.com | error Unschedulable StatefulSet set (1 Pod): no cpu
          """)
  void theTopOwnerIsOneThatTheUserMayList(String forbidden, String row) {
    cluster
        .add("Database db", condition("Ready", "False", "Waiting", "no primary"))
        .add("StatefulSet set of Database db", "")
        .add("Pod set-0 of StatefulSet set", unschedulable("no cpu"))
        .forbid(forbidden);
    assertRow(row);
  }

  @Test
  void referencesToOtherNamespacesAndCyclesAreHarmless() {
    cluster
        .add("Database a of Database b", "")
        .add("Database b of Database a", "")
        .add("Pod p of Database a", unschedulable("no cpu"))
        .add("Pod other/q of Database a", pod("False", 60, "'state': {}"))
        .add("Event e", event("Pod", "q", "Warning Forged", 1));
    assertThat(cluster.rows())
        .containsExactly(
            "error Unschedulable Database b (1 Pod): no cpu", "warning NotReady Pod q: unready");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          pods "a-x" is forbidden: exceeded quota: q | exceeded quota: q
          Internal error occurred: failed calling webhook w: failed to call webhook: Post "https://w": timeout | failed calling webhook w: timeout
          """)
  void aRowHasTheCauseOfAnErrorWithoutItsWrappers(String error, String cause) {
    cluster.add(
        "Deployment a",
        condition("ReplicaFailure", "True", "FailedCreate", error.replace("\"", "\\'")));
    assertRow("error FailedCreate Deployment a: " + cause);
  }

  @Test
  void withoutATimeTheAgeOfTheObjectIsTheLimit() {
    ObjectValue row =
        cluster
            .add("Service s", "'spec': {'selector': {'a': 'b'}}")
            .report()
            .objects("problems")
            .getFirst();
    assertThat(row.text("since")).isEmpty();
    assertThat(row.text("notBefore")).contains("2026-01-01T11:00:00Z");
  }

  @Test
  void aWorkloadThatCannotCreatePodsHasThatCause() {
    String failure = condition("ReplicaFailure", "True", "FailedCreate", "quota");
    cluster
        .add("Deployment a", failure)
        .add("ReplicaSet a-r of Deployment a", failure)
        .add("StatefulSet b", "'metadata': {'creationTimestamp': @1}")
        .add("Job c", "")
        .add("Deployment new", "'metadata': {'creationTimestamp': @1}")
        .add("Event e", event("StatefulSet", "b", "Warning FailedCreate", 1))
        .add("Event f", event("Job", "c", "Warning FailedCreate", 1));
    assertThat(cluster.rows())
        .containsExactly(
            "error FailedCreate Deployment a: quota",
            "error FailedCreate StatefulSet b: from the Event",
            "error FailedCreate Job c: from the Event");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          Failed   | 900 | error BackoffLimitExceeded CronJob cron (2 Pod): container c exited with code 42
          Failed   | 60  | ``
          Complete | 900 | ``
          Other    | 900 | warning Retrying CronJob cron (2 Pod): container c exited with code 42
          """)
  void failedPodsMatterAsLongAsTheirJobDoes(String type, int lastSuccess, String row) {
    String job = condition(type, "True", "BackoffLimitExceeded", "limit");
    cluster
        .add("CronJob cron", "'status': {'lastSuccessfulTime': @" + lastSuccess + "}")
        .add("Job job of CronJob cron", job.replace("{'conditions'", "{'failed': 2, 'conditions'"))
        .add("Pod a of Job job", FAILED_POD)
        .add("Pod b of Job job", FAILED_POD);
    assertRow(row);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          fast | ``                   | Warning ProvisioningFailed | Normal ExternalProvisioning | error ProvisioningFailed PersistentVolumeClaim data: from the Event
          fast | ``                   | Warning ProvisioningFailed | Normal WaitForFirstConsumer | ``
          ``   | ``                   | ``                         | Normal FailedBinding        | warning Pending PersistentVolumeClaim data: from the Event
          ``   | ``                   | ``                         | ``                          | warning Pending PersistentVolumeClaim data: no volume is bound
          fast | Immediate            | ``                         | ``                          | warning Pending PersistentVolumeClaim data: no volume is bound
          fast | WaitForFirstConsumer | ``                         | ``                          | ``
          fast | ``                   | ``                         | ``                          | ``
          """)
  void aPendingClaimIsAProblemUnlessItMayWaitForAConsumer(
      String storageClass, String mode, String earlier, String later, String row) {
    cluster.add(
        "PersistentVolumeClaim data", "'spec': {'storageClassName': '" + storageClass + "'}");
    if (!mode.isEmpty()) {
      cluster.add("StorageClass fast", "'volumeBindingMode': '" + mode + "'");
    }
    if (!later.isEmpty()) {
      cluster.add("Event a", event("PersistentVolumeClaim", "data", later, 10));
    }
    if (!earlier.isEmpty()) {
      cluster.add("Event b", event("PersistentVolumeClaim", "data", earlier, 20));
    }
    assertRow(row);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          s       | 'selector': {'app': 'web'}               | secrets | ``
          s       | 'selector': {'app': 'web', 'tier': 'b'}  | secrets | warning NoMatchingPods Service s: no Pod has the labels app=web,tier=b
          other/s | 'selector': {'app': 'web'}               | secrets | warning NoMatchingPods Service s: no Pod has the labels app=web
          s       | 'selector': {'app': 'typo'}              | pods    | ``
          s       | 'selector': {}                           | secrets | ``
          s       | 'selector': {'a': 'b'}, 'type': 'ExternalName' | secrets | ``
          """)
  void aServiceNeedsAPodWithItsLabels(String name, String spec, String forbidden, String row) {
    cluster
        .add("Service " + name, "'spec': {" + spec + "}")
        .add(
            "Pod p", "'metadata': {'creationTimestamp': @1, 'labels': {'app': 'web', 'tier': 'a'}}")
        .forbid(forbidden);
    assertRow(row);
  }

  private void claimWithoutClass(String storageClass) {
    cluster
        .add("PersistentVolumeClaim data", "'spec': {'storageClassName': '" + storageClass + "'}")
        .add(
            "Event missing",
            event("PersistentVolumeClaim", "data", "Warning ProvisioningFailed", 20)
                .replace("from the Event", "storageclass.storage.k8s.io \\'fast\\' not found"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
    true  | false | no volume is bound
    true  | true  | from the Event
    false | true  | from the Event
    """)
  void aStorageClassThatWasCreatedLaterIsNotMissing(
      boolean isListed, boolean hasEvent, String message) {
    claimWithoutClass("fast");
    if (isListed) {
      cluster.add("StorageClass fast", "'metadata': {'creationTimestamp': @20}");
    }
    if (hasEvent) {
      cluster.add(
          "Event later", event("PersistentVolumeClaim", "data", "Normal ExternalProvisioning", 10));
    }
    assertRow("warning Pending PersistentVolumeClaim data: " + message);
  }

  private static String mountsData(String message) {
    return "'spec': {'volumes': [{'persistentVolumeClaim': {'claimName': 'data'}}]}, "
        + unschedulable(message);
  }

  @Test
  void aWorkloadAndTheClaimThatItWaitsForAreOneRow() {
    claimWithoutClass("fast");
    String pod = mountsData("pod has unbound immediate PersistentVolumeClaims");
    deployment("web", 0, pod, pod);
    assertRow(
        "error UnboundPVC Deployment web (1 PersistentVolumeClaim): waiting for PVC \"data\": storageclass.storage.k8s.io \"fast\" not found");
    assertThat(cluster.report().integer("workloads", "error")).contains(1L);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
    no persistent volumes to bind | error UnboundPVC Pod p (1 PersistentVolumeClaim): waiting for PVC "data": no persistent volumes to bind
    no cpu                        | error Unschedulable Pod p: no cpu
    """)
  void aClaimThatWaitsForItsConsumerIsNamedIfItBlocksThatPod(String message, String row) {
    cluster
        .add("PersistentVolumeClaim data", "'spec': {'storageClassName': 'local'}")
        .add("StorageClass local", "'volumeBindingMode': 'WaitForFirstConsumer'")
        .add("Pod p", mountsData(message));
    assertRow(row);
  }

  @Test
  void aServiceNeedsAPodThatHasNotFinished() {
    String pod =
        "'metadata': {'creationTimestamp': @1, 'labels': {'a': 'b'}}, 'status': {'phase': '%s'}";
    cluster
        .add("Service s", "'spec': {'selector': {'a': 'b'}}")
        .add("Pod done", pod.formatted("Succeeded"));
    assertRow("warning NoRunningPods Service s: all Pods with the labels a=b have finished");
    cluster.add("Pod new", pod.formatted("Pending"));
    assertRow("");
  }

  @Test
  void thePodsOfAFailedNodeAreItsProblem() {
    cluster.add("Node n", condition("Ready", "Unknown", "NodeStatusUnknown", "silent"));
    for (int i = 0; i < 250; i++) {
      deployment(
          "web" + i,
          0,
          pod("False", 60, "'state': {'running': {}}"),
          "'metadata': {'deletionTimestamp': @100}, 'spec': {'nodeName': 'n'}");
    }
    assertRow("error NotReady Node n (500 Pod): silent");
  }

  @Test
  void aNodeIsAProblemOfANamespaceOnlyIfItHasOneOfItsPods() {
    String silent = condition("Ready", "Unknown", "NodeStatusUnknown", "silent");
    cluster.add("Node used", silent).add("Node other", silent).select("shop");
    assertThat(cluster.rows()).isEmpty();

    cluster.add(
        "Pod starting", "'metadata': {'creationTimestamp': @1}, 'spec': {'nodeName': 'used'}");

    assertRow("error NotReady Node used: silent");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          59 | secrets    | ``
          90 | secrets    | error Terminating Namespace shop (1 ConfigMap): waiting for finalizers: a/b
          90 | namespaces | error Terminating ConfigMap stuck: waiting for finalizers: a/b
          90 | configmaps | error Terminating Namespace shop: remaining
          """)
  void aNamespaceAndWhatItWaitsForAreOneRow(int seconds, String forbidden, String row) {
    cluster
        .add(
            "Namespace shop",
            "'metadata': {'deletionTimestamp': @95}, "
                + condition("NamespaceFinalizersRemaining", "True", "", "remaining"))
        .add(
            "ConfigMap stuck",
            "'metadata': {'finalizers': ['a/b'], 'deletionTimestamp': @" + seconds + "}")
        .forbid(forbidden);
    assertRow(row);
  }

  @Test
  void floodsAreOneRowEachAndHideNothing() {
    for (int i = 0; i < 3000; i++) {
      cluster.add("Pod bare" + i, unschedulable("no cpu"));
    }
    for (int i = 0; i < 500; i++) {
      deployment("same" + i, 0, unschedulable("no cpu"), unschedulable("no cpu"));
      cluster.add(
          "StatefulSet many/s" + i, condition("ReplicaFailure", "True", "FailedCreate", "s" + i));
      cluster.add(
          "Database ns%d/db%1$d".formatted(i), condition("Ready", "False", "Down", "db" + i));
    }
    cluster.add("Pod tainted", unschedulable("taint"));
    cluster.add(
        "StatefulSet single", condition("ReplicaFailure", "True", "FailedCreate", "webhook"));
    deployment("web", 0, unschedulable("no memory"));
    assertThat(cluster.rows())
        .containsExactly(
            "error FailedCreate StatefulSet x500: for example: s0",
            "error Unschedulable Pod x3000: no cpu",
            "error Unschedulable Deployment x500 (1000 Pod): no cpu",
            "error FailedCreate StatefulSet single: webhook",
            "error Unschedulable Pod tainted: taint",
            "error Unschedulable Deployment web (1 Pod): no memory",
            "warning Down Database x500: for example: db0");
    assertThat(cluster.report().objects("problems").getFirst().items("examples"))
        .hasSize(Problem.MAX_EXAMPLES);
  }

  /// Takes minutes if the search through labels with equal hash codes is linear.
  @Test
  @Timeout(60)
  void aSelectorMayHaveManyLabelsWithEqualHashCodes() {
    String labels =
        IntStream.range(1 << 15, 1 << 16)
            .mapToObj(bits -> Integer.toBinaryString(bits).replace("0", "Aa").replace("1", "BB"))
            .collect(Collectors.joining("': '', '", "{'", "': ''}"));
    cluster.add("Service s", "'spec': {'selector': " + labels + "}");
    assertThat(cluster.rows()).singleElement().asString().startsWith("warning NoMatchingPods");
  }

  @Test
  void theLimitLeavesRoomForEveryKind() {
    for (int i = 0; i < 300; i++) {
      cluster.add("Pod p" + i, "'status': {'phase': 'Failed', 'reason': 'R" + i + "'}");
    }
    cluster.add("Service s", "'spec': {'selector': {'a': 'b'}}");
    assertThat(cluster.rows())
        .hasSize(Problems.MAX_PROBLEMS)
        .last()
        .asString()
        .contains("Service s");
    assertThat(cluster.report().integer("omitted")).contains(201L);
  }
}
