package io.binnacle.controllers.ephemeralvolume;

import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.AnyObject;
import io.binnacle.views.core.v1.Pod;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EphemeralVolumeTest {
  private static final GroupVersionResource CLAIMS =
      GroupVersionResource.core("persistentvolumeclaims");
  private static final String SPEC =
      "{accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}";

  @TempDir static Path directory;
  private static TestCluster cluster;

  @BeforeAll
  static void start() throws Exception {
    cluster = TestCluster.start(directory, "ephemeral-volume-controller");
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  private static ObjectValue createPod(String name) {
    return cluster.create(
        Pod.TYPE.resource(),
        """
        metadata: {name: %s}
        spec:
          containers: [{name: main, image: none}]
          volumes:
          - name: scratch
            ephemeral:
              volumeClaimTemplate:
                metadata: {labels: {type: scratch}, annotations: {note: temporary}}
                spec: %s
        """
            .formatted(name, SPEC));
  }

  @Test
  void createsTheClaimOfAPod() {
    ObjectValue pod = createPod("web");
    eventually("the claim exists", () -> cluster.find(CLAIMS, "web-scratch").isPresent());
    ObjectValue claim = cluster.get(CLAIMS, "web-scratch");
    assertThat(AnyObject.of(claim).isControlledBy(Pod.of(pod))).isTrue();
    assertThat(AnyObject.of(claim).controllerRef().orElseThrow().blockOwnerDeletion())
        .contains(true);
    assertThat(AnyObject.of(claim).labels().json().text("type")).contains("scratch");
    assertThat(AnyObject.of(claim).annotation("note")).contains("temporary");
    assertThat(claim.text("spec", "resources", "requests", "storage")).contains("1Gi");

    cluster.delete(CLAIMS, "web-scratch", "");
    eventually(
        "a deleted claim is created again",
        () ->
            cluster
                .find(CLAIMS, "web-scratch")
                .filter(found -> !AnyObject.of(found).uid().equals(AnyObject.of(claim).uid()))
                .isPresent());
  }

  @Test
  void leavesClaimsOfOthersAlone() {
    cluster.create(CLAIMS, "{metadata: {name: db-scratch}, spec: %s}".formatted(SPEC));
    ObjectValue pod = createPod("db");
    eventually(
        "an Event says why the pod waits",
        () ->
            cluster.list(GroupVersionResource.core("events")).stream()
                .anyMatch(
                    event ->
                        event.text("reason").equals(Optional.of("FailedBinding"))
                            && event
                                .text("message")
                                .equals(
                                    Optional.of(
                                        "ephemeral volume scratch: PVC default/db-scratch was not"
                                            + " created for pod default/db (pod is not owner)"))));
    cluster.delete(CLAIMS, "db-scratch", "");
    eventually(
        "the pod gets its claim",
        () ->
            cluster
                .find(CLAIMS, "db-scratch")
                .filter(claim -> AnyObject.of(claim).isControlledBy(Pod.of(pod)))
                .isPresent());
  }

  @Test
  void continuesWhenAConflictingClaimIsGivenToThePod() {
    cluster.create(CLAIMS, "{metadata: {name: heir-a}, spec: %s}".formatted(SPEC));
    ObjectValue pod =
        cluster.create(
            Pod.TYPE.resource(),
            """
            metadata: {name: heir}
            spec:
              containers: [{name: main, image: none}]
              volumes:
              - {name: a, ephemeral: {volumeClaimTemplate: {spec: %1$s}}}
              - {name: b, ephemeral: {volumeClaimTemplate: {spec: %1$s}}}
            """
                .formatted(SPEC));
    eventually(
        "the conflict is reported",
        () ->
            cluster.list(GroupVersionResource.core("events")).stream()
                .anyMatch(event -> event.hasTextAt("heir", "involvedObject", "name")));
    cluster.patch(
        CLAIMS,
        "heir-a",
        "",
        """
            metadata:
              ownerReferences: [{apiVersion: v1, kind: Pod, name: heir, uid: %s, controller: true}]
            """
            .formatted(AnyObject.of(pod).uid()));
    eventually("the other claim exists", () -> cluster.find(CLAIMS, "heir-b").isPresent());
  }
}
