package io.binnacle.controllers.scheduler;

import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static io.binnacle.controllers.scheduler.SchedulingCluster.NOT_HELPFUL;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.AnyObject;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Where pods go because of their volumes, together with the controller that binds volumes.
class VolumesTest {
  private static final GroupVersionResource CLASSES =
      new GroupVersionResource("storage.k8s.io", "v1", "storageclasses");
  private static final GroupVersionResource CLAIMS =
      GroupVersionResource.core("persistentvolumeclaims");
  private static final GroupVersionResource VOLUMES =
      GroupVersionResource.core("persistentvolumes");

  @TempDir static Path directory;
  private static TestCluster cluster;
  private static SchedulingCluster scheduling;

  @BeforeAll
  static void start() throws Exception {
    cluster =
        TestCluster.start(
            directory,
            Map.of(
                "scheduler",
                ObjectValue.empty(),
                "persistentvolume-binder-controller",
                TestCluster.parse("simulated-volumes: true")));
    scheduling = new SchedulingCluster(cluster);
    createClass("created", "binnacle.io/simulated");
    createClass("local", "kubernetes.io/no-provisioner");
    createClass("external", "example.com/none");
  }

  private static void createClass(String name, String provisioner) {
    cluster.create(
        CLASSES,
        "{metadata: {name: %s}, provisioner: %s, volumeBindingMode: WaitForFirstConsumer}"
            .formatted(name, provisioner));
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @AfterEach
  void clear() {
    scheduling.clear();
  }

  private static void createClaim(String name, String storageClass) {
    cluster.create(
        CLAIMS,
        """
            metadata: {name: %s}
            spec:
              accessModes: [ReadWriteOnce]
              storageClassName: %s
              resources: {requests: {storage: 1Gi}}
            """
            .formatted(name, storageClass));
  }

  private static String claim(String name) {
    return "volumes: [{name: data, persistentVolumeClaim: {claimName: " + name + "}}]";
  }

  @Test
  void hasVolumesCreatedForTheNode() {
    scheduling.createNode("a", "binnacle.io/hollow: 'true'", "");
    cluster.patch(
        SchedulingCluster.NODES, "a", "", "metadata: {annotations: {binnacle.io/hollow: 'true'}}");
    scheduling.createPod("web", "1", claim("fresh"));
    scheduling.awaitMessage(
        "web", "0/1 nodes are available: persistentvolumeclaim \"fresh\" not found." + NOT_HELPFUL);
    createClaim("fresh", "created");
    scheduling.awaitNode("web", "a");
    assertThat(
            AnyObject.of(cluster.get(CLAIMS, "fresh"))
                .annotation("volume.kubernetes.io/selected-node"))
        .contains("a");
    eventually(
        "the claim says that it is bound",
        () -> cluster.get(CLAIMS, "fresh").text("status", "phase").equals(Optional.of("Bound")));
  }

  @Test
  void aPodThatWaitsForItsVolumeMakesRoomWithoutBeingDeleted() {
    cluster.create(
        new GroupVersionResource("scheduling.k8s.io", "v1", "priorityclasses"),
        "{metadata: {name: high}, value: 1000}");
    scheduling.createNode("a", "", "");
    createClaim("never", "external");
    scheduling.createPod("patient", "1500m", claim("never"));
    eventually(
        "the pod has been promised the node",
        () -> scheduling.nominatedNode("patient").equals("a"));
    scheduling.createPod("high", "1", "priorityClassName: high");
    scheduling.awaitNode("high", "a");
    assertThat(AnyObject.of(scheduling.pod("patient")).isBeingDeleted()).isFalse();
    // The pod is tried again after its backoff.
    scheduling.awaitMessage(
        "patient",
        "0/1 nodes are available: 1 Insufficient cpu. preemption: 0/1"
            + " nodes are available: 1 No preemption victims found for incoming pod.");
    assertThat(scheduling.nominatedNode("patient")).isEmpty();
  }

  @Test
  void aPodThatWaitsForItsVolumeIsScheduledAgainWhenItsNodeIsDeleted() {
    scheduling.createNode("a", "", "");
    createClaim("orphaned", "external");
    scheduling.createPod("db", "1", claim("orphaned"));
    eventually(
        "the pod has been promised the node", () -> scheduling.nominatedNode("db").equals("a"));

    cluster.delete(SchedulingCluster.NODES, "a", "{}");

    scheduling.awaitEvent(
        "db",
        "FailedScheduling",
        "running PreBind plugin \"VolumeBinding\": binding volumes: failed to get node \"a\": node"
            + " \"a\" not found");
    eventually("the pod has no node", () -> scheduling.nominatedNode("db").isEmpty());
    assertThat(scheduling.nodeOf("db")).isEmpty();
  }

  @Test
  void aNewVolumeIsComparedWithTheLabelsThatTheNodeHasByThen() {
    scheduling.createNode("a", "", "");
    createClaim("zonal", "external");
    scheduling.createPod("db", "1", claim("zonal"));
    eventually(
        "the pod has been promised the node", () -> scheduling.nominatedNode("db").equals("a"));
    cluster.patch(SchedulingCluster.NODES, "a", "", "metadata: {labels: {zone: west}}");
    // A pod that needs the label shows that the scheduler has seen it.
    scheduling.createPod("witness", "100m", "nodeSelector: {zone: west}");
    scheduling.awaitNode("witness", "a");

    cluster.create(
        VOLUMES,
        """
            metadata: {name: in-the-west}
            spec:
              capacity: {storage: 1Gi}
              accessModes: [ReadWriteOnce]
              storageClassName: external
              claimRef: {namespace: default, name: zonal}
              local: {path: /disk}
              nodeAffinity:
                required:
                  nodeSelectorTerms:
                  - matchExpressions: [{key: zone, operator: In, values: [west]}]
            """);

    scheduling.awaitNode("db", "a");
    assertThat(scheduling.pod("db").objects("status", "conditions"))
        .noneMatch(condition -> condition.hasTextAt("SchedulerError", "reason"));
  }

  @Test
  void findsTheNodeWithTheLocalVolume() {
    scheduling.createNode("a", "", "");
    createClaim("disk", "local");
    scheduling.createPod("db", "1", claim("disk"));
    scheduling.awaitMessage(
        "db",
        "0/1 nodes are available: 1 node(s) didn't find available persistent volumes to bind."
            + NOT_HELPFUL);
    scheduling.createNode("b", "", "");
    cluster.create(
        VOLUMES,
        """
            metadata: {name: disk-of-b}
            spec:
              capacity: {storage: 2Gi}
              accessModes: [ReadWriteOnce]
              storageClassName: local
              local: {path: /disk}
              nodeAffinity:
                required:
                  nodeSelectorTerms:
                  - matchExpressions:
                    - {key: kubernetes.io/hostname, operator: In, values: [b]}
            """);
    scheduling.awaitNode("db", "b");
    assertThat(cluster.get(CLAIMS, "disk").text("spec", "volumeName")).contains("disk-of-b");
  }
}
