package io.binnacle.controllers.hollownode;

import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.controllers.hollownode.kubelet.PodContainer;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.testing.Tier;
import io.binnacle.views.AnyObject;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.Pod;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The states and messages are those of kubelet 1.36.3.
@Tag(Tier.FULL)
class MissingReferencesTest {
  private static final GroupVersionResource CONFIG_MAPS = GroupVersionResource.core("configmaps");
  private static final GroupVersionResource SECRETS = GroupVersionResource.core("secrets");
  private static final String MOUNT = "volumeMounts: [{name: v, mountPath: /v}]";

  @TempDir static Path directory;
  private static TestCluster cluster;

  @BeforeAll
  static void start() throws Exception {
    cluster = TestCluster.start(directory, Map.of("hollow-nodes", TestCluster.parse("count: 1")));
    eventually("the node exists", () -> cluster.list(Node.TYPE.resource()).size() == 1);
    cluster.create(CONFIG_MAPS, "{metadata: {name: cm}, binaryData: {bin: eA==}}");
    cluster.create(SECRETS, "metadata: {name: s}");
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  private static void createPod(String metadata, String container, String spec) {
    cluster.create(
        Pod.TYPE.resource(),
        """
            metadata: {name: %s}
            spec: {nodeName: hollow-0, containers: [{name: main, image: 'app:1', %s}], %s}
            """
            .formatted(metadata, container, spec));
  }

  private static ObjectValue pod(String name) {
    return cluster.get(Pod.TYPE.resource(), name);
  }

  /// Waits until the first container of a pod waits for a reason, and returns the message.
  private static String awaitWaiting(String name, String reason) {
    eventually(name + " has " + reason, () -> waiting(name).hasTextAt(reason, "reason"));
    return waiting(name).text("message").orElse("");
  }

  private static ObjectValue waiting(String name) {
    ObjectValue status = PodContainer.inStartOrder(Pod.of(pod(name))).getFirst().status().json();
    return status.object("state", "waiting").orElse(ObjectValue.empty());
  }

  private static void awaitReady(String name) {
    eventually(name + " is ready", () -> Pods.isReady(Pod.of(pod(name))));
  }

  private static List<String> events(String name) {
    return cluster.list(GroupVersionResource.core("events")).stream()
        .filter(event -> event.hasTextAt(name, "involvedObject", "name"))
        .map(
            event ->
                "%s %s x%d %s"
                    .formatted(
                        event.text("type").orElseThrow(),
                        event.text("reason").orElseThrow(),
                        event.integer("count").orElseThrow(),
                        event.text("message").orElseThrow()))
        .toList();
  }

  private static String awaitEvent(String name, String start) {
    eventually(start, () -> events(name).stream().anyMatch(event -> event.startsWith(start)));
    return events(name).stream().filter(event -> event.startsWith(start)).findFirst().orElseThrow();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      quoteCharacter = '~',
      textBlock =
          """
          e1 # envFrom: [{configMapRef: {name: none}}] # configmap "none" not found
          e2 # envFrom: [{secretRef: {name: none}}] # secret "none" not found
          e3 # env: [{name: A, valueFrom: {configMapKeyRef: {name: cm, key: bin}}}] # couldn't find key bin in ConfigMap default/cm
          e4 # env: [{name: A, valueFrom: {secretKeyRef: {name: s, key: k}}}] # couldn't find key k in Secret default/s
          """)
  void aMissingVariableIsAConfigurationError(String name, String container, String message) {
    createPod(name, container, "");
    assertThat(awaitWaiting(name, "CreateContainerConfigError")).isEqualTo(message);
    assertThat(Pod.of(pod(name)).status().phase()).isEqualTo("Pending");
    assertThat(pod(name).text("status", "podIP")).isPresent();
    assertThat(awaitEvent(name, "Warning Failed"))
        .contains("Error: " + message)
        .contains("binnacle.io/require-references=false")
        .contains("controllers.hollow-nodes.require-references");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      textBlock =
          """
          v1 # secret: {secretName: none} # secret "none" not found
          v2 # configMap: {name: cm, items: [{key: k, path: k}]} # configmap references non-existent config key: k
          v3 # projected: {sources: [{configMap: {name: none}}, {secret: {name: s, items: [{key: k, path: k}]}}]} # [configmap "none" not found, references non-existent secret key: k]
          """)
  void aMissingFileFailsTheMount(String name, String volume, String message) {
    createPod(name, MOUNT, "volumes: [{name: v, " + volume + "}]");
    assertThat(awaitEvent(name, "Warning FailedMount"))
        .contains("MountVolume.SetUp failed for volume \"v\" : " + message + " (");
    assertThat(awaitWaiting(name, "ContainerCreating")).isEmpty();
    assertThat(pod(name).text("status", "podIP")).isEmpty();
    assertThat(Conditions.isTrue(AnyObject.of(pod(name)), "PodReadyToStartContainers")).isFalse();
  }

  @Test
  void aPodThatMultipliesAConfigMapFailsAlone() {
    String keys = IntStream.range(0, 5000).mapToObj("k%d: ''"::formatted).collect(joining(", "));
    cluster.create(CONFIG_MAPS, "{metadata: {name: keys}, data: {" + keys + "}}");
    String sources = String.join(", ", Collections.nCopies(100, "{configMap: {name: keys}}"));
    String imported = "envFrom: [{prefix: %s, configMapRef: {name: keys}}]";

    createPod("variables", imported.formatted("p".repeat(100_000)), "");
    createPod("files", MOUNT, "volumes: [{name: v, projected: {sources: [" + sources + "]}}]");
    createPod("ordinary", imported.formatted("p"), "");

    assertThat(awaitWaiting("variables", "CreateContainerConfigError")).contains("exceed 32 MiB");
    assertThat(awaitEvent("files", "Warning FailedMount")).contains("exceed 32 MiB");
    awaitReady("ordinary");
  }

  @Test
  void optionalAndUnusedReferencesDoNotCount() {
    createPod(
        "optional",
        MOUNT
            + ", envFrom: [{secretRef: {name: none, optional: true}}],"
            + " env: [{name: A, valueFrom: {secretKeyRef: {name: s, key: k, optional: true}}}]",
        "volumes: [{name: v, configMap: {name: cm, optional: true, items: [{key: k, path: k}]}},"
            + " {name: unused, secret: {secretName: none}}]");
    awaitReady("optional");
  }

  @Test
  void aPodStartsWhenItsObjectsAppearAndOutlivesThem() {
    createPod(
        "late",
        MOUNT,
        "volumes: [{name: v, secret: {secretName: late}}], initContainers: [{name: init, image:"
            + " 'app:1', env: [{name: A, valueFrom: {configMapKeyRef: {name: late, key: k}}}]}]");
    awaitWaiting("late", "PodInitializing");
    cluster.create(CONFIG_MAPS, "metadata: {name: late}");
    cluster.create(SECRETS, "metadata: {name: late}");
    assertThat(awaitWaiting("late", "CreateContainerConfigError")).startsWith("couldn't find key");
    cluster.patch(CONFIG_MAPS, "late", "", "data: {k: v}");
    awaitReady("late");

    cluster.delete(SECRETS, "late", "");
    cluster.delete(CONFIG_MAPS, "late", "");
    cluster.patch(Pod.TYPE.resource(), "late", "", "metadata: {labels: {reconciled: again}}");
    cluster.remains("the pod is ready", () -> Pods.isReady(Pod.of(pod("late"))));
  }

  @Test
  void aRestartNeedsTheObjectsAgain() {
    cluster.create(SECRETS, "metadata: {name: gone}");
    createPod(
        "restart, annotations: {binnacle.io/duration: 5s}",
        "envFrom: [{secretRef: {name: gone}}]",
        "");
    awaitReady("restart");
    cluster.delete(SECRETS, "gone", "");
    cluster.advance(Duration.ofSeconds(6));
    assertThat(awaitWaiting("restart", "CreateContainerConfigError")).contains("\"gone\"");
    assertThat(Pod.of(pod("restart")).status().phase()).isEqualTo("Running");
  }

  @Test
  void anAnnotationStartsAWaitingPod() {
    createPod("anyway", "envFrom: [{secretRef: {name: none}}]", "");
    awaitWaiting("anyway", "CreateContainerConfigError");
    String optOut = "metadata: {annotations: {binnacle.io/require-references: 'false'}}";
    cluster.patch(Pod.TYPE.resource(), "anyway", "", optOut);
    awaitReady("anyway");
  }

  @Test
  void aHealthyPodHasEachEventOnce() {
    createPod("healthy, annotations: {binnacle.io/termination-delay: 5s}", "", "");
    awaitReady("healthy");
    cluster.delete(Pod.TYPE.resource(), "healthy", "");
    awaitEvent("healthy", "Normal Killing");
    cluster.advance(Duration.ofSeconds(6));
    eventually("it is gone", () -> cluster.find(Pod.TYPE.resource(), "healthy").isEmpty());
    assertThat(events("healthy"))
        .containsExactlyInAnyOrder(
            "Normal Pulled x1 Container image \"app:1\" already present on machine and can be"
                + " accessed by the pod",
            "Normal Created x1 Container created",
            "Normal Started x1 Container started",
            "Normal Killing x1 Stopping container main");
  }

  @Test
  void eachContainerHasItsOwnEvents() {
    createPod("two", "", "initContainers: [{name: setup, image: app}]");
    awaitReady("two");

    assertThat(cluster.list(GroupVersionResource.core("events")))
        .filteredOn(event -> event.hasTextAt("two", "involvedObject", "name"))
        .filteredOn(event -> event.hasTextAt("Started", "reason"))
        .map(event -> event.text("involvedObject", "fieldPath").orElse(""))
        .containsExactlyInAnyOrder("spec.initContainers{setup}", "spec.containers{main}");
  }

  @Test
  void aFailedPullIsAWarning() {
    createPod("pull, annotations: {binnacle.io/waiting-reason: ImagePullBackOff}", "", "");
    assertThat(awaitEvent("pull", "Warning Failed x1 Error: Image")).endsWith("ImagePullBackOff");
    assertThat(events("pull")).contains("Normal BackOff x1 Back-off pulling image \"app:1\"");
  }
}
