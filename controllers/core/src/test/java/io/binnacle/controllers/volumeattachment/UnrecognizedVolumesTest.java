package io.binnacle.controllers.volumeattachment;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.AnyObject;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.PersistentVolume;
import io.binnacle.views.core.v1.PersistentVolumeClaim;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.storage.v1.VolumeAttachment;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The controller takes over a failed node whose volume kube-controller-manager attached. Each test
/// uses one name for its node, PersistentVolume, PVC, pod and volume handle.
class UnrecognizedVolumesTest {
  private static final String DRIVER = "ebs.csi.aws.com";
  private static final String CSI = "csi: {driver: " + DRIVER + ", volumeHandle: NAME}";
  private static final String FROM_VOLUME = "persistentVolumeName: NAME";

  @TempDir static Path directory;
  private static TestCluster cluster;
  private static int tests;

  private final String name = "disk-" + tests++;
  private final Attachment attachment = new Attachment(DRIVER, name, name);

  @BeforeAll
  static void start() throws Exception {
    cluster = TestCluster.start(directory, "persistentvolume-attach-detach-controller");
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  /// Creates the node without the annotation that makes the controller manage it.
  @BeforeEach
  void createNode() {
    cluster.create(Node.TYPE.resource(), named("metadata: {name: NAME}"));
    cluster.patch(
        Node.TYPE.resource(),
        name,
        "status",
        """
            status:
              conditions: [{type: Ready, status: "False"}]
              volumesInUse: ["%1$s"]
              volumesAttached: [{name: "%1$s", devicePath: ""}]
            """
            .formatted(attachment.statusName()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "awsElasticBlockStore: {volumeID: another}",
        "csi: {driver: " + DRIVER + ", volumeHandle: another}"
      })
  void keepsAttachmentThatDoesNotMatchItsPersistentVolume(String source) {
    createVolume(source);
    createAttachment(FROM_VOLUME);
    takeOver();
    assertAttached(true);
  }

  @Test
  void keepsAttachmentOfMigratedInlineVolumeUntilItsPodIsGone() {
    createAttachment("inlineVolumeSpec: {accessModes: [ReadWriteOnce], " + CSI + "}");
    createPod("awsElasticBlockStore: {volumeID: NAME}");
    takeOver();
    assertAttached(true);

    cluster.delete(Pod.TYPE.resource(), name, "gracePeriodSeconds: 0");
    passDetachTimeout();
    assertAttached(false);
  }

  @Test
  void keepsAttachmentUntilItsPersistentVolumeExists() {
    createAttachment(FROM_VOLUME);
    takeOver();
    assertAttached(true);

    createVolume(CSI);
    passDetachTimeout();
    assertAttached(false);
  }

  @Test
  void keepsStatusEntryOfUnknownVolumeWithoutAttachment() {
    takeOver();
    assertThat(isInNodeStatus()).isTrue();
  }

  @Test
  void removesStatusEntryOfKnownVolumeWithoutAttachment() {
    createVolume(CSI);
    takeOver();
    assertAttached(false);
  }

  @Test
  void keepsDevicePathOfInTreeVolumeWhenItUpdatesTheStatus() {
    createVolume(CSI);
    String inTree = "{name: 'flexvolume-example/disk', devicePath: /dev/sdb}";
    String status =
        "status: {volumesAttached: [%s, {name: '%s', devicePath: ''}]}"
            .formatted(inTree, attachment.statusName());
    cluster.patch(Node.TYPE.resource(), name, "status", status);
    takeOver();
    assertThat(cluster.get(Node.TYPE.resource(), name).items("status", "volumesAttached"))
        .containsExactly(TestCluster.parse(inTree));
  }

  /// @param phase the phase of the PVC; null if there is no PVC
  @ParameterizedTest
  @CsvSource({",false", "Lost,true", "Pending,true", "Bound,false"})
  void keepsAttachmentWhilePodHasBrokenBinding(String phase, boolean volumeHasClaimUid) {
    createVolume(CSI);
    if (phase != null) {
      ObjectValue claim = createClaim("NAME", phase);
      if (volumeHasClaimUid) {
        String binding = "spec: {claimRef: {uid: '%s'}}".formatted(AnyObject.of(claim).uid());
        cluster.patch(PersistentVolume.TYPE.resource(), name, "", binding);
      }
    }
    createPod();
    createAttachment(FROM_VOLUME);
    takeOver();
    assertAttached(true);

    cluster.delete(Pod.TYPE.resource(), name, "gracePeriodSeconds: 0");
    passDetachTimeout();
    assertAttached(false);
  }

  @Test
  void detachesVolumeOfEarlierClaimWithSameName() {
    createVolume(CSI);
    createClaim("another", "Pending");
    createPod();
    createAttachment(FROM_VOLUME);
    takeOver();
    assertAttached(false);
  }

  private String named(String yaml) {
    return yaml.replace("NAME", name);
  }

  private void createVolume(String source) {
    String volume =
        """
        metadata: {name: NAME}
        spec:
          accessModes: [ReadWriteOnce]
          capacity: {storage: 1Gi}
          claimRef: {namespace: default, name: NAME, uid: earlier}
          %s
        """
            .formatted(source);
    cluster.create(PersistentVolume.TYPE.resource(), named(volume));
  }

  private ObjectValue createClaim(String volume, String phase) {
    String claim =
        """
        metadata: {name: NAME}
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, volumeName: %s}
        """
            .formatted(volume);
    cluster.create(PersistentVolumeClaim.TYPE.resource(), named(claim));
    return cluster.patch(
        PersistentVolumeClaim.TYPE.resource(), name, "status", "status: {phase: " + phase + "}");
  }

  private void createPod() {
    createPod("persistentVolumeClaim: {claimName: NAME}");
  }

  private void createPod(String volume) {
    String pod =
        """
        metadata: {name: NAME}
        spec:
          nodeName: NAME
          containers: [{name: main, image: none}]
          volumes: [{name: data, %s}]
        """
            .formatted(volume);
    cluster.create(Pod.TYPE.resource(), named(pod));
  }

  private void createAttachment(String source) {
    String yaml =
        "{metadata: {name: %s}, spec: {attacher: %s, nodeName: NAME, source: {%s}}}"
            .formatted(attachment.name(), DRIVER, source);
    cluster.create(VolumeAttachment.TYPE.resource(), named(yaml));
    cluster.patch(
        VolumeAttachment.TYPE.resource(), attachment.name(), "status", "status: {attached: true}");
  }

  private void takeOver() {
    String managed = "volumes.kubernetes.io/controller-managed-attach-detach: 'true'";
    cluster.patch(Node.TYPE.resource(), name, "", "metadata: {annotations: {" + managed + "}}");
    passDetachTimeout();
  }

  private static void passDetachTimeout() {
    cluster.advance(Duration.ofMinutes(7));
  }

  private boolean isInNodeStatus() {
    return new NodeAttachedVolumes(name, cluster.find(Node.TYPE.resource(), name).map(Node::of))
        .attachedVolumes()
        .contains(attachment.statusName());
  }

  private void assertAttached(boolean expected) {
    assertThat(cluster.find(VolumeAttachment.TYPE.resource(), attachment.name()).isPresent())
        .as("the VolumeAttachment exists")
        .isEqualTo(expected);
    assertThat(isInNodeStatus()).as("the node lists the volume").isEqualTo(expected);
  }
}
