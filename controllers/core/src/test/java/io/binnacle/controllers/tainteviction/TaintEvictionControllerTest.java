package io.binnacle.controllers.tainteviction;

import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.controllers.common.Timestamps;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.kinds.pod.Taint;
import io.binnacle.kinds.pod.Toleration;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.AnyObject;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.meta.v1.Condition;
import io.binnacle.views.resource.v1.DeviceTaint;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TaintEvictionControllerTest {
  private static final GroupVersionResource CLAIMS =
      new GroupVersionResource("resource.k8s.io", "v1", "resourceclaims");
  private static final GroupVersionResource SLICES =
      new GroupVersionResource("resource.k8s.io", "v1", "resourceslices");

  @TempDir static Path directory;
  private static TestCluster cluster;

  @BeforeAll
  static void start() throws Exception {
    cluster =
        TestCluster.start(
            directory, "taint-eviction-controller", "device-taint-eviction-controller");
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @AfterEach
  void deleteAll() {
    for (GroupVersionResource resource :
        List.of(Pod.TYPE.resource(), Node.TYPE.resource(), SLICES)) {
      cluster
          .list(resource)
          .forEach(
              object ->
                  cluster.delete(resource, AnyObject.of(object).name(), "gracePeriodSeconds: 0"));
    }
  }

  /// Taints are written as `key=value`, tolerations as `key operator value seconds`, where `-`
  /// means that a field is missing. The result is in seconds, or empty for ever.
  @ParameterizedTest
  @CsvSource({
    "a=1, '', 0",
    "a=1, a Equal 1 -, ",
    "a=1, a - 1 -, ",
    "a=1, a Equal 2 -, 0",
    "a=1, a Exists - -, ",
    "a=1, - Exists - -, ",
    "a=1, a Exists - 5, 5",
    "a=1, a Exists - -5, 0",
    "a=1, a Exists - 5;a Exists - 3, 5",
    "a=1;b=1, a Exists - 5;b Exists - 3, 3",
    "a=1;b=1, a Exists - -;b Exists - 3, 3",
    "a=1;b=1, a Exists - -, 0",
    "a=1, a Gt 0 -, ",
    "a=1, b Gt 0 -, 0",
    "a=1;b=1, a Gt 0 -;b Exists - 3, 3",
  })
  void taintsAreToleratedForTheShortestTime(String taints, String tolerations, Long seconds) {
    assertThat(
            TaintEvictionController.tolerated(
                List.of(taints.split(";", -1)).stream()
                    .map(text -> text.split("=", 2))
                    .map(parts -> new Taint(parts[0], parts[1], Taint.NO_EXECUTE))
                    .toList(),
                List.of(tolerations.split(";", -1)).stream()
                    .filter(text -> !text.isEmpty())
                    .map(TaintEvictionControllerTest::toleration)
                    .toList()))
        .isEqualTo(Optional.ofNullable(seconds).map(Duration::ofSeconds));
  }

  private static Toleration toleration(String text) {
    String[] fields = text.split(" ", -1);
    for (int i = 0; i < fields.length; i++) {
      fields[i] = fields[i].equals("-") ? "" : fields[i];
    }
    return new Toleration(
        fields[0],
        fields[1],
        fields[2],
        "",
        fields[3].isEmpty() ? Optional.empty() : Optional.of(Long.parseLong(fields[3])));
  }

  private static void createNode() {
    cluster.create(Node.TYPE.resource(), "{metadata: {name: node}}");
  }

  private static void taint(String taints) {
    cluster.patch(Node.TYPE.resource(), "node", "", "spec: {taints: [%s]}".formatted(taints));
  }

  private static void createPod(String name, String tolerations) {
    cluster.create(
        Pod.TYPE.resource(),
        """
            metadata: {name: %s, finalizers: [example.com/kept]}
            spec:
              nodeName: node
              containers: [{name: main, image: none}]
              tolerations: [%s]
            """
            .formatted(name, tolerations));
  }

  /// Lets the API server remove pods whose deletion the test wants to see.
  private static void release(String... names) {
    for (String name : names) {
      cluster.patch(Pod.TYPE.resource(), name, "", "metadata: {finalizers: null}");
    }
  }

  private static boolean isDeleted(String name) {
    return AnyObject.of(cluster.get(Pod.TYPE.resource(), name)).isBeingDeleted();
  }

  private static Instant disruption(String name) {
    return Timestamps.parse(
            Conditions.find(
                    AnyObject.of(cluster.get(Pod.TYPE.resource(), name)), "DisruptionTarget")
                .map(Condition::json)
                .flatMap(condition -> condition.text("lastTransitionTime")))
        .orElseThrow();
  }

  private static boolean hasEvent(String name, String message) {
    return cluster.list(GroupVersionResource.core("events")).stream()
        .anyMatch(
            event ->
                event.text("involvedObject", "name").equals(Optional.of(name))
                    && event.text("message").equals(Optional.of(message)));
  }

  @Test
  void podsThatDoNotTolerateATaintAreDeleted() {
    createNode();
    createPod("plain", "");
    createPod("patient", "{key: maintenance, operator: Exists}");
    createPod(
        "hasty", "{key: maintenance, operator: Exists, effect: NoExecute, tolerationSeconds: 600}");
    taint("{key: maintenance, effect: NoSchedule}");
    cluster.remains("no pod is deleted", () -> !isDeleted("plain"));
    taint("{key: maintenance, effect: NoExecute}");
    eventually("the pod without toleration is deleted", () -> isDeleted("plain"));
    ObjectValue condition =
        Conditions.find(AnyObject.of(cluster.get(Pod.TYPE.resource(), "plain")), "DisruptionTarget")
            .map(Condition::json)
            .orElseThrow();
    assertThat(condition.text("reason")).contains("DeletionByTaintManager");
    assertThat(condition.text("message"))
        .contains("Taint manager: deleting due to NoExecute taint");
    cluster.advance(Duration.ofMinutes(8));
    assertThat(isDeleted("hasty")).isFalse();
    cluster.advance(Duration.ofMinutes(2));
    eventually("the next one", () -> isDeleted("hasty"));
    assertThat(disruption("hasty")).as("later").isAfter(disruption("plain"));
    assertThat(isDeleted("patient")).isFalse();
    eventually(
        "an Event says so", () -> hasEvent("plain", "Marking for deletion Pod default/plain"));

    createPod("late", "");
    eventually("a pod that comes later is deleted, too", () -> isDeleted("late"));
    release("plain", "patient", "hasty", "late");
  }

  @Test
  void aTerminatingPodIsMarkedAsDisrupted() {
    createNode();
    createPod("leaving", "");
    cluster.delete(Pod.TYPE.resource(), "leaving", "gracePeriodSeconds: 30");
    taint("{key: maintenance, effect: NoExecute}");
    eventually(
        "it has the condition",
        () ->
            Conditions.find(
                    AnyObject.of(cluster.get(Pod.TYPE.resource(), "leaving")), "DisruptionTarget")
                .isPresent());
    release("leaving");
  }

  @Test
  void aPodStaysWhenTheTaintIsRemovedInTime() {
    createNode();
    createPod("web", "{key: gone, operator: Exists, effect: NoExecute, tolerationSeconds: 60}");
    taint("{key: gone, effect: NoExecute}");
    cluster.remains("the pod is tolerant", () -> !isDeleted("web"));
    taint("");
    eventually(
        "an Event says that it stays",
        () -> hasEvent("web", "Cancelling deletion of Pod default/web"));
    cluster.remains("it stays", () -> !isDeleted("web"));
    release("web");
  }

  private static void createSlice(String taints) {
    cluster.create(
        SLICES,
        """
            metadata: {name: gpus}
            spec:
              driver: gpu.example.com
              nodeName: node
              pool: {name: node, generation: 1, resourceSliceCount: 1}
              devices: [{name: gpu-0, taints: [%s]}]
            """
            .formatted(taints));
  }

  @Test
  void podsWithATaintedDeviceAreDeleted() {
    createNode();
    createSlice("");
    cluster.create(
        CLAIMS,
        """
            metadata: {name: gpu}
            spec:
              devices:
                requests: [{name: gpu, exactly: {deviceClassName: gpu, allocationMode: ExactCount, count: 1}}]
            """);
    ObjectValue pod =
        cluster.create(
            Pod.TYPE.resource(),
            """
            metadata: {name: train, finalizers: [example.com/kept]}
            spec:
              nodeName: node
              resourceClaims: [{name: gpu, resourceClaimName: gpu}]
              containers: [{name: main, image: none, resources: {claims: [{name: gpu}]}}]
            """);
    cluster.patch(
        CLAIMS,
        "gpu",
        "status",
        """
            status:
              allocation:
                devices:
                  results: [{request: gpu, driver: gpu.example.com, pool: node, device: gpu-0}]
              reservedFor: [{resource: pods, name: train, uid: %s}]
            """
            .formatted(AnyObject.of(pod).uid()));
    cluster.remains("the pod may stay", () -> !isDeleted("train"));
    cluster.patch(
        SLICES,
        "gpus",
        "",
        "spec: {devices: [{name: gpu-0, taints: [{key: broken, effect: NoExecute}]}]}");
    eventually("the pod is deleted", () -> isDeleted("train"));
    eventually("an Event says so", () -> hasEvent("train", "Marking for deletion"));
    release("train");
  }

  @Test
  void podsAreDeletedWhenTheirStatusNamesATaintedClaim() {
    createNode();
    createSlice("{key: broken, effect: NoExecute}");
    ObjectValue pod =
        cluster.create(
            Pod.TYPE.resource(),
            """
            metadata: {name: late, finalizers: [example.com/kept]}
            spec:
              nodeName: node
              resourceClaims: [{name: gpu, resourceClaimTemplateName: gpu}]
              containers: [{name: main, image: none}]
            """);
    cluster.create(
        CLAIMS,
        """
            metadata:
              name: late
              ownerReferences: [{apiVersion: v1, kind: Pod, name: late, uid: %s, controller: true}]
            spec: {devices: {requests: [{name: gpu, exactly: {deviceClassName: gpu}}]}}
            """
            .formatted(AnyObject.of(pod).uid()));
    cluster.patch(
        CLAIMS,
        "late",
        "status",
        """
            status:
              allocation:
                devices:
                  results: [{request: gpu, driver: gpu.example.com, pool: node, device: gpu-0}]
              reservedFor: [{resource: pods, name: late, uid: %s}]
            """
            .formatted(AnyObject.of(pod).uid()));
    assertThat(isDeleted("late")).isFalse();

    String status = "status: {resourceClaimStatuses: [{name: gpu, resourceClaimName: late}]}";
    cluster.patch(Pod.TYPE.resource(), "late", "status", status);

    eventually("the pod is deleted", () -> isDeleted("late"));
    release("late");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
                                                                                   | 2026-01-01T00:00:00Z
          {operator: Exists, effect: NoExecute}                                    |
          {operator: Exists}                                                       | 2026-01-01T00:00:00Z
          {operator: Exists, effect: NoExecute, tolerationSeconds: 60}             | 2026-01-01T00:01:00Z
          {operator: Exists, effect: NoExecute, tolerationSeconds: 9223372036854775807} |
          {key: other, operator: Exists, effect: NoExecute}                        | 2026-01-01T00:00:00Z
          {key: broken, value: x, effect: NoExecute}                               | 2026-01-01T00:00:00Z
          """)
  void devicesAreToleratedSinceTheyWereTainted(String toleration, Instant end) {
    ObjectValue taint =
        TestCluster.parse("{key: broken, effect: NoExecute, timeAdded: \"2026-01-01T00:00:00Z\"}");
    List<Toleration> tolerations =
        toleration == null ? List.of() : List.of(Toleration.parse(TestCluster.parse(toleration)));
    assertThat(
            DeviceTaints.evictionOf(
                DeviceTaint.of(taint),
                tolerations.stream()
                    .filter(known -> known.effect().equals(Taint.NO_EXECUTE))
                    .toList()))
        .isEqualTo(Optional.ofNullable(end));
  }
}
