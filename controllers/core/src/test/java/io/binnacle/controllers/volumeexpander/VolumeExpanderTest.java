package io.binnacle.controllers.volumeexpander;

import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.AnyObject;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VolumeExpanderTest {
  private static final GroupVersionResource CLAIMS =
      GroupVersionResource.core("persistentvolumeclaims");
  private static final GroupVersionResource VOLUMES =
      GroupVersionResource.core("persistentvolumes");
  private static final GroupVersionResource CLASSES =
      new GroupVersionResource("storage.k8s.io", "v1", "storageclasses");

  @TempDir static Path directory;
  private static TestCluster cluster;

  @BeforeAll
  static void start() throws Exception {
    cluster =
        TestCluster.start(
            directory,
            Map.of(
                "persistentvolume-binder-controller",
                TestCluster.parse("simulated-volumes: true"),
                "persistentvolume-expander-controller",
                ObjectValue.empty()));
    cluster.create(
        CLASSES,
        """
            metadata: {name: simulated}
            provisioner: binnacle.io/simulated
            allowVolumeExpansion: true
            """);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  private static void createBoundClaim(String name, String spec) {
    cluster.create(
        CLAIMS,
        """
            metadata: {name: %s}
            spec:
              accessModes: [ReadWriteOnce]
              resources: {requests: {storage: 1Gi}}
              %s
            """
            .formatted(name, spec));
    eventually(
        "the claim is bound",
        () -> cluster.get(CLAIMS, name).text("status", "phase").equals(Optional.of("Bound")));
  }

  private static void grow(String claim) {
    cluster.patch(CLAIMS, claim, "", "spec: {resources: {requests: {storage: 3Gi}}}");
  }

  @Test
  void enlargesSimulatedVolumes() {
    createBoundClaim("data", "storageClassName: simulated");
    grow("data");
    eventually(
        "the claim has what it asks for",
        () ->
            cluster
                .get(CLAIMS, "data")
                .text("status", "capacity", "storage")
                .equals(Optional.of("3Gi")));
    String volume = cluster.get(CLAIMS, "data").text("spec", "volumeName").orElseThrow();
    assertThat(cluster.get(VOLUMES, volume).text("spec", "capacity", "storage")).contains("3Gi");
  }

  @Test
  void leavesOtherVolumesToTheirDrivers() {
    for (String[] kind :
        new String[][] {
          {"new", "csi: {driver: csi.example.com, volumeHandle: a}"},
          {"old", "gcePersistentDisk: {pdName: a}"}
        }) {
      cluster.create(
          VOLUMES,
          """
              metadata: {name: %s}
              spec:
                accessModes: [ReadWriteOnce]
                capacity: {storage: 1Gi}
                storageClassName: simulated
                %s
              """
              .formatted(kind[0], kind[1]));
      createBoundClaim(kind[0], "storageClassName: simulated\n  volumeName: " + kind[0]);
      grow(kind[0]);
    }
    eventually(
        "the driver of the old volume is named",
        () ->
            AnyObject.of(cluster.get(CLAIMS, "old"))
                .annotation("volume.kubernetes.io/storage-resizer")
                .equals(Optional.of("pd.csi.storage.gke.io")));
    eventually(
        "an Event says who must act",
        () ->
            cluster.list(GroupVersionResource.core("events")).stream()
                .anyMatch(
                    event ->
                        event
                            .text("message")
                            .equals(
                                Optional.of(
                                    "waiting for an external controller to expand this PVC"))));
    assertThat(cluster.get(CLAIMS, "new").text("status", "capacity", "storage")).contains("1Gi");
  }
}
