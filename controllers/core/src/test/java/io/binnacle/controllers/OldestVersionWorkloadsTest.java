package io.binnacle.controllers;

import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.views.AnyObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The workload controllers of Kubernetes 1.34.
class OldestVersionWorkloadsTest {
  private static final GroupVersionResource JOBS = new GroupVersionResource("batch", "v1", "jobs");
  private static final GroupVersionResource REVISIONS = apps("controllerrevisions");
  private static final String WORKLOAD =
      """
      metadata: {name: %1$s}
      spec:
        selector: {matchLabels: {app: %1$s}}
        template:
          metadata: {labels: {app: %1$s}}
          spec: {containers: [{name: c, image: "c:1"}]}
      """;

  private static TestCluster cluster;

  private static GroupVersionResource apps(String resource) {
    return new GroupVersionResource("apps", "v1", resource);
  }

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    cluster =
        TestCluster.start(
            directory,
            KubernetesRelease.of("1.34").defaults(),
            "deployment-controller",
            "replicaset-controller",
            "statefulset-controller",
            "daemonset-controller",
            "job-controller");
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @Test
  void aDeploymentSettlesWithoutCountingTerminatingPods() {
    cluster.create(apps("deployments"), WORKLOAD.formatted("web"));

    eventually(
        "it counts its pod",
        () ->
            cluster.get(apps("deployments"), "web").integer("status", "replicas").orElse(0L) == 1);
    cluster.assertResyncWritesNothing();
  }

  @ParameterizedTest
  @ValueSource(strings = {"statefulsets", "daemonsets"})
  void aRevisionWithAFieldOfANewerVersionStaysCurrent(String resource) {
    ObjectValue template =
        cluster
            .create(
                GroupVersionResource.core("podtemplates"),
                """
        metadata: {name: %1$s}
        template: {metadata: {labels: {app: %1$s}}, spec: {containers: [{name: c, image: "c:1"}]}}
        """
                    .formatted(resource))
            .object("template")
            .orElseThrow()
            .withAt(Value.of("w"), "spec", "workloadRef", "name");
    cluster.create(
        REVISIONS,
        """
        metadata: {name: %1$s-1, labels: {app: %1$s, controller-revision-hash: "1"}}
        revision: 1
        data: {spec: {template: %2$s}}
        """
            .formatted(resource, JsonWriter.text(template)));

    cluster.create(apps(resource), WORKLOAD.formatted(resource));

    eventually(
        "it is reconciled",
        () ->
            cluster
                .get(apps(resource), resource)
                .integer("status", "observedGeneration")
                .isPresent());
    assertThat(cluster.list(REVISIONS))
        .filteredOn(revision -> revision.hasTextAt(resource, "metadata", "labels", "app"))
        .hasSize(1);
  }

  @Test
  void aSuspendedJobKeepsItsStartTimeButGetsANewDeadline() {
    cluster.create(
        JOBS,
        """
        metadata: {name: work}
        spec:
          activeDeadlineSeconds: 600
          template: {spec: {restartPolicy: Never, containers: [{name: c, image: c}]}}
        """);
    eventually("it runs", () -> job().integer("status", "active").isPresent());
    Optional<String> start = job().text("status", "startTime");

    cluster.patch(JOBS, "work", "", "spec: {suspend: true}");
    eventually("it is suspended", () -> Conditions.isTrue(AnyObject.of(job()), "Suspended"));
    assertThat(job().text("status", "startTime")).isPresent().isEqualTo(start);

    cluster.advance(Duration.ofMinutes(11));
    cluster.patch(JOBS, "work", "", "spec: {suspend: false}");
    eventually("it runs again", () -> job().integer("status", "active").isPresent());
    assertThat(job().text("status", "startTime")).isPresent().isNotEqualTo(start);
  }

  private static ObjectValue job() {
    return cluster.get(JOBS, "work");
  }
}
