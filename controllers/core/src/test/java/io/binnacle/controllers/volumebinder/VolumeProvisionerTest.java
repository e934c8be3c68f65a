package io.binnacle.controllers.volumebinder;

import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.kinds.simulation.SimulatedVolumes;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.AnyObject;
import io.binnacle.views.core.v1.PersistentVolume;
import io.binnacle.views.core.v1.PersistentVolumeClaim;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.storage.v1.StorageClass;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VolumeProvisionerTest {
  private static final GroupVersionResource CLAIMS = PersistentVolumeClaim.TYPE.resource();
  private static final GroupVersionResource VOLUMES = PersistentVolume.TYPE.resource();
  private static final GroupVersionResource CLASSES = StorageClass.TYPE.resource();
  private static final GroupVersionResource NODES = StorageCluster.NODES;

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
  void createsSimulatedVolumes() {
    storage.createClass("simulated", SimulatedVolumes.PROVISIONER, "reclaimPolicy: Delete");
    ObjectValue created = storage.createClaim("data", "1536Mi", "storageClassName: simulated");
    storage.awaitPhase(CLAIMS, "data", "Bound");
    String name = "pvc-" + AnyObject.of(created).uid();
    ObjectValue volume = storage.cluster().get(VOLUMES, name);
    assertThat(volume.text("spec", "hostPath", "path")).contains("/dev/null/simulated/" + name);
    assertThat(volume.text("spec", "hostPath", "type")).contains("Directory");
    assertThat(volume.text("spec", "capacity", "storage")).contains("1536Mi");
    assertThat(volume.objects("spec", "nodeAffinity", "required", "nodeSelectorTerms"))
        .containsExactly(
            TestCluster.parse(
                "matchExpressions: [{key: binnacle.io/hollow, operator: In, values: ['true']}]"));
    storage.awaitEvent("data", "ProvisioningSucceeded", "Successfully provisioned volume " + name);
    storage.cluster().delete(CLAIMS, "data", "");
    storage.awaitPhase(VOLUMES, name, "deleted");
  }

  @Test
  void simulatesNoVolumeInAClusterWithOnlyRealNodes() {
    storage.createClass("simulated", SimulatedVolumes.PROVISIONER, "reclaimPolicy: Delete");
    storage.cluster().registerKubelet("real");

    storage.createClaim("data", "1Gi", "storageClassName: simulated");

    storage.awaitEvent("data", "ProvisioningFailed", "this cluster runs none");
    assertThat(storage.cluster().list(VOLUMES)).isEmpty();
  }

  @Test
  void waitsForTheSchedulerToChooseANode() {
    storage.createClass(
        "late", SimulatedVolumes.PROVISIONER, "volumeBindingMode: WaitForFirstConsumer");
    storage
        .cluster()
        .create(NODES, "metadata: {name: one, labels: {kubernetes.io/hostname: host-1}}");
    storage.createClaim("data", "1Gi", "storageClassName: late");
    storage.awaitEvent(
        "data", "WaitForFirstConsumer", "waiting for first consumer to be created before binding");
    storage
        .cluster()
        .create(
            Pod.TYPE.resource(),
            """
                metadata: {name: web}
                spec:
                  containers: [{name: main, image: none}]
                  volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
                """);
    storage.awaitEvent("data", "WaitForPodScheduled", "waiting for pod web to be scheduled");
    assertThat(storage.phase(CLAIMS, "data")).isEqualTo("Pending");

    selectNode("gone");
    storage.awaitEvent("data", "ProvisioningFailed", "node \"gone\" not found");
    eventually(
        "the scheduler can choose again",
        () ->
            AnyObject.of(storage.cluster().get(CLAIMS, "data"))
                .annotation(StorageFields.SELECTED_NODE)
                .isEmpty());
    selectNode("one");
    storage.awaitEvent("data", "ProvisioningFailed", "only for hollow nodes");
    storage
        .cluster()
        .patch(NODES, "one", "", "metadata: {annotations: {binnacle.io/hollow: 'true'}}");
    selectNode("one");
    storage.awaitPhase(CLAIMS, "data", "Bound");
    ObjectValue volume =
        storage
            .cluster()
            .get(
                VOLUMES,
                PersistentVolumeClaim.of(storage.cluster().get(CLAIMS, "data"))
                    .spec()
                    .volumeName());
    assertThat(
            volume
                .object("spec", "nodeAffinity", "required")
                .orElseThrow()
                .items("nodeSelectorTerms"))
        .asString()
        .contains("kubernetes.io/hostname", "host-1", "binnacle.io/hollow");
  }

  private static void selectNode(String name) {
    storage
        .cluster()
        .patch(
            CLAIMS,
            "data",
            "",
            "metadata: {annotations: {volume.kubernetes.io/selected-node: %s}}".formatted(name));
  }

  @Test
  void requestsVolumesFromExternalProvisioners() {
    storage.createClass("fast", "csi.example.com", "reclaimPolicy: Delete");
    storage.createClass("old", "kubernetes.io/gce-pd", "reclaimPolicy: Delete");
    storage.createClass("none", "kubernetes.io/no-provisioner", "reclaimPolicy: Delete");
    ObjectValue claim = storage.createClaim("data", "1Gi", "storageClassName: fast");
    storage.awaitEvent(
        "data",
        "ExternalProvisioning",
        "Waiting for a volume to be created either by the external provisioner 'csi.example.com'");
    assertThat(provisioner("data")).contains("csi.example.com");
    storage.createClaim("migrated", "1Gi", "storageClassName: old");
    eventually(
        "the CSI driver is asked",
        () -> provisioner("migrated").equals(Optional.of("pd.csi.storage.gke.io")));
    storage.createClaim("manual", "1Gi", "storageClassName: none");
    storage.awaitEvent(
        "manual",
        "ProvisioningFailed",
        "no volume plugin matched name: kubernetes.io/no-provisioner");
    storage.createClaim("lost", "1Gi", "storageClassName: missing");
    storage.awaitEvent(
        "lost", "ProvisioningFailed", "storageclass.storage.k8s.io \"missing\" not found");

    storage.createVolume(
        "made",
        "1Gi",
        "claimRef: {namespace: default, name: data, uid: %s}".formatted(AnyObject.of(claim).uid()));
    storage.awaitPhase(CLAIMS, "data", "Bound");
  }

  private static Optional<String> provisioner(String claim) {
    return AnyObject.of(storage.cluster().get(CLAIMS, claim))
        .annotation(StorageFields.STORAGE_PROVISIONER);
  }

  @Test
  void givesWaitingClaimsTheDefaultClass() {
    storage.createClaim("data", "1Gi", "");
    storage.createClaim("none", "1Gi", "storageClassName: ''");
    storage.awaitEvent("data", "FailedBinding", "no storage class is set");
    storage
        .cluster()
        .create(
            CLASSES,
            """
                metadata:
                  name: standard
                  annotations: {storageclass.kubernetes.io/is-default-class: "true"}
                provisioner: binnacle.io/simulated
                """);
    storage.awaitPhase(CLAIMS, "data", "Bound");
    assertThat(storage.cluster().get(CLAIMS, "data").text("spec", "storageClassName"))
        .contains("standard");
    storage
        .cluster()
        .remains("no class was asked for", () -> storage.phase(CLAIMS, "none").equals("Pending"));
  }

  @Test
  void reportsAProvisionedVolumeOfTheWrongMode() {
    ObjectValue claim = storage.createClaim("files", "1Gi", "storageClassName: ''");
    storage.createVolume(
        "blocks",
        "1Gi",
        """
        volumeMode: Block
          claimRef: {namespace: default, name: files, uid: %s}\
        """
            .formatted(AnyObject.of(claim).uid()));
    storage.awaitEvent(
        "blocks", "VolumeMismatch", "PersistentVolumeClaim \"files\" due to incompatible");
    assertThat(storage.phase(CLAIMS, "files")).isEqualTo("Pending");
  }
}
