package io.binnacle.controllers.volumebinder;

import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.AnyObject;
import io.binnacle.views.core.v1.PersistentVolume;
import io.binnacle.views.core.v1.PersistentVolumeClaim;
import io.binnacle.views.core.v1.Pod;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VolumeReclaimerTest {
  private static final GroupVersionResource CLAIMS = PersistentVolumeClaim.TYPE.resource();
  private static final GroupVersionResource VOLUMES = PersistentVolume.TYPE.resource();

  @TempDir static Path directory;
  private static StorageCluster storage;

  @BeforeAll
  static void start() throws Exception {
    storage = StorageCluster.start(directory);
  }

  @AfterAll
  static void stop() {
    storage.close();
  }

  @AfterEach
  void deleteAll() {
    storage.deleteAll();
  }

  @Test
  void reportsLostVolumesAndRetainsReleasedOnes() {
    storage.createVolume("a", "1Gi", "");
    storage.createClaim("loser", "1Gi", "volumeName: a");
    storage.awaitPhase(CLAIMS, "loser", "Bound");
    storage.cluster().delete(VOLUMES, "a", "");
    storage.awaitPhase(CLAIMS, "loser", "Lost");
    storage.awaitEvent("loser", "ClaimLost", "Data on the volume is lost!");

    storage.createVolume("b", "1Gi", "");
    storage.createClaim("data", "1Gi", "volumeName: b");
    storage.awaitPhase(CLAIMS, "data", "Bound");
    storage.cluster().delete(CLAIMS, "data", "");
    storage.awaitPhase(VOLUMES, "b", "Released");
    storage.createClaim("data", "1Gi", "storageClassName: ''");
    storage
        .cluster()
        .remains(
            "a new claim with the same name does not get the data",
            () ->
                storage.phase(CLAIMS, "data").equals("Pending")
                    && storage.phase(VOLUMES, "b").equals("Released"));
    storage.cluster().patch(VOLUMES, "b", "", "spec: {claimRef: null}");
    storage.awaitPhase(CLAIMS, "data", "Bound");
  }

  @Test
  void deletesVolumesByTheirPolicy() {
    storage.createVolume("a", "1Gi", "persistentVolumeReclaimPolicy: Delete");
    storage.createClaim("data", "1Gi", "volumeName: a");
    storage.awaitPhase(CLAIMS, "data", "Bound");
    storage.cluster().delete(CLAIMS, "data", "");
    storage.awaitPhase(VOLUMES, "a", "deleted");
  }

  @Test
  void keepsAVolumeWhoseClaimHasAnInvalidName() {
    storage.createVolume(
        "a",
        "1Gi",
        "persistentVolumeReclaimPolicy: Delete\n"
            + "  claimRef: {namespace: default, name: a/b, uid: x}");
    storage
        .cluster()
        .remains(
            "the volume is neither released nor deleted",
            () -> !List.of("Released", "Failed", "deleted").contains(storage.phase(VOLUMES, "a")));
  }

  @Test
  void recyclesVolumesWithAPod() {
    storage.createVolume("a", "1Gi", "persistentVolumeReclaimPolicy: Recycle");
    storage.createClaim("data", "1Gi", "volumeName: a");
    storage.awaitPhase(CLAIMS, "data", "Bound");
    storage.cluster().delete(CLAIMS, "data", "");
    eventually(
        "a pod deletes the files",
        () -> storage.cluster().find(Pod.TYPE.resource(), "recycler-for-a").isPresent());
    assertThat(storage.phase(VOLUMES, "a")).isEqualTo("Released");
    Pod recycler = Pod.of(storage.cluster().get(Pod.TYPE.resource(), "recycler-for-a"));
    storage
        .cluster()
        .create(
            StorageCluster.EVENTS,
            "{metadata: {name: pull}, involvedObject: {namespace: default, uid: %s}, message: no image}"
                .formatted(recycler.uid()));
    storage.cluster().advance(RecyclerEvents.POLL_PERIOD);
    storage.awaitEvent("a", "RecyclerPod", "Recycler pod: no image");
    storage
        .cluster()
        .patch(Pod.TYPE.resource(), "recycler-for-a", "status", "status: {phase: Succeeded}");
    storage.awaitPhase(VOLUMES, "a", "Available");
    assertThat(storage.cluster().get(VOLUMES, "a").at("spec", "claimRef", "uid")).isEmpty();
    storage.awaitEvent("a", "VolumeRecycled", "Volume recycled");
    eventually("the pod is deleted", () -> storage.cluster().list(Pod.TYPE.resource()).isEmpty());
  }

  /// Creates a volume of an in-tree provisioner whose claim no longer exists.
  private static void createOrphan(String provisioner, String source) {
    storage
        .cluster()
        .create(
            VOLUMES,
            """
                metadata:
                  name: old
                  annotations: {pv.kubernetes.io/provisioned-by: %s}
                  finalizers: [kubernetes.io/pv-controller]
                spec:
                  capacity: {storage: 1Gi}
                  accessModes: [ReadWriteOnce]
                  persistentVolumeReclaimPolicy: Delete
                  claimRef: {namespace: default, name: gone, uid: x}
                  %s
                """
                .formatted(provisioner, source));
  }

  @Test
  void leavesMigratedVolumesAndClaimsToTheirDriver() {
    createOrphan("kubernetes.io/aws-ebs", "awsElasticBlockStore: {volumeID: vol-1}");
    storage.awaitPhase(VOLUMES, "old", "Released");
    ObjectValue volume = storage.cluster().get(VOLUMES, "old");
    assertThat(AnyObject.of(volume).annotation(StorageFields.MIGRATED_TO))
        .contains("ebs.csi.aws.com");
    assertThat(AnyObject.of(volume).hasFinalizer(CsiMigration.IN_TREE_FINALIZER)).isFalse();

    storage.createClaim("data", "1Gi", "");
    storage
        .cluster()
        .patch(
            CLAIMS,
            "data",
            "",
            "metadata: {annotations: {%s: kubernetes.io/gce-pd}}"
                .formatted(StorageFields.BETA_STORAGE_PROVISIONER));
    eventually(
        "the claim names the driver",
        () ->
            AnyObject.of(storage.cluster().get(CLAIMS, "data"))
                .annotation(StorageFields.MIGRATED_TO)
                .equals(Optional.of("pd.csi.storage.gke.io")));
  }

  @Test
  void deletesAVolumeWithTheFinalizerOfKubeControllerManager() {
    createOrphan("kubernetes.io/host-path", "hostPath: {path: /tmp/old}");
    storage.awaitPhase(VOLUMES, "old", "deleted");
  }

  @ParameterizedTest
  @CsvSource({
    "kubernetes.io/host-path, true",
    "kubernetes.io/aws-ebs, false",
    "example.com/disk, false"
  })
  void protectsTheVolumesThatAnInTreePluginMustDelete(String provisioner, boolean isProtected) {
    storage.createVolume("a", "1Gi", "persistentVolumeReclaimPolicy: Delete");

    patchVolume(
        "metadata: {annotations: {pv.kubernetes.io/provisioned-by: %s}}".formatted(provisioner));
    assertThat(volume().hasFinalizer(CsiMigration.IN_TREE_FINALIZER)).isEqualTo(isProtected);

    patchVolume("spec: {persistentVolumeReclaimPolicy: Retain}");
    assertThat(volume().metadata().finalizers()).isEmpty();
  }

  private static void patchVolume(String yaml) {
    storage.cluster().patch(VOLUMES, "a", "", yaml);
  }

  private static PersistentVolume volume() {
    return PersistentVolume.of(storage.cluster().get(VOLUMES, "a"));
  }

  @Test
  void doesNotBindADeletedVolumeAgain() {
    storage.createVolume("a", "1Gi", "");
    patchVolume("metadata: {finalizers: [kubernetes.io/pv-protection]}");
    storage.createClaim("data", "1Gi", "volumeName: a");
    storage.cluster().delete(VOLUMES, "a", "");

    patchVolume("spec: {claimRef: null}");
    String phase = storage.phase(VOLUMES, "a");
    patchVolume("metadata: {finalizers: null}");

    assertThat(phase).as("the phase in which the protection ends").isEqualTo("Available");
    storage.awaitPhase(CLAIMS, "data", "Lost");
  }

  @Test
  void recyclesAVolumeWhenNoContainerOfATerminatingPodRuns() {
    TestCluster cluster = storage.cluster();
    GroupVersionResource pods = Pod.TYPE.resource();
    storage.createVolume("a", "1Gi", "persistentVolumeReclaimPolicy: Recycle");
    storage.createClaim("data", "1Gi", "volumeName: a");
    cluster.create(
        pods,
        """
            metadata: {name: user}
            spec:
              nodeName: node
              containers: [{name: main, image: none}]
              volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
            """);
    cluster.delete(CLAIMS, "data", "");
    assertThat(cluster.find(pods, "recycler-for-a")).isEmpty();

    cluster.delete(pods, "user", "gracePeriodSeconds: 60");

    assertThat(cluster.find(pods, "recycler-for-a")).isPresent();
    cluster.patch(pods, "recycler-for-a", "status", "status: {phase: Succeeded}");
  }
}
