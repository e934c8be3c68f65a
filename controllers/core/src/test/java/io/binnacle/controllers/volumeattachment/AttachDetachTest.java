package io.binnacle.controllers.volumeattachment;

import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.testing.Tier;
import io.binnacle.views.AnyObject;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.PersistentVolumeClaim;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.storage.v1.CSIDriver;
import io.binnacle.views.storage.v1.VolumeAttachment;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag(Tier.FULL)
class AttachDetachTest {
  private static final GroupVersionResource NODES = GroupVersionResource.core("nodes");
  private static final GroupVersionResource VOLUMES =
      GroupVersionResource.core("persistentvolumes");
  private static final GroupVersionResource EVENTS = GroupVersionResource.core("events");

  @TempDir static Path directory;
  private static TestCluster cluster;

  @BeforeAll
  static void start() throws Exception {
    cluster =
        TestCluster.start(
            directory,
            "persistentvolume-attach-detach-controller",
            "persistentvolume-binder-controller");
    for (String node : List.of("one", "two")) {
      cluster.create(
          NODES,
          """
              metadata:
                name: %s
                annotations: {volumes.kubernetes.io/controller-managed-attach-detach: "true"}
              """
              .formatted(node));
      setInUse(node, "");
    }
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  private static void setInUse(String node, String volumes) {
    cluster.patch(
        NODES,
        node,
        "status",
        "status: {volumesInUse: [%s], conditions: [{type: Ready, status: 'True'}]}"
            .formatted(volumes));
  }

  /// Creates a volume, and a claim that is bound to it.
  private static void createStorage(String name, String accessMode) {
    createStorage(
        name, accessMode, "csi: {driver: csi.example.com, volumeHandle: disk-" + name + "}");
  }

  private static void createStorage(String name, String accessMode, String source) {
    cluster.create(
        VOLUMES,
        """
            metadata: {name: %s}
            spec:
              accessModes: [%s]
              capacity: {storage: 1Gi}
              %s
            """
            .formatted(name, accessMode, source));
    cluster.create(
        PersistentVolumeClaim.TYPE.resource(),
        """
            metadata: {name: %s}
            spec:
              accessModes: [%s]
              resources: {requests: {storage: 1Gi}}
              volumeName: %s
            """
            .formatted(name, accessMode, name));
  }

  private static void createPod(String name, String claim, String node) {
    createPodWith("persistentVolumeClaim: {claimName: " + claim + "}", name, node);
  }

  private static void createPodWith(String volume, String name, String node) {
    cluster.create(
        Pod.TYPE.resource(),
        """
            metadata: {name: %s}
            spec:
              nodeName: %s
              containers: [{name: main, image: none}]
              volumes: [{name: data, %s}]
            """
            .formatted(name, node, volume));
  }

  private static Optional<ObjectValue> attachment(String volume, String node) {
    return cluster.find(
        VolumeAttachment.TYPE.resource(),
        new Attachment("csi.example.com", "disk-" + volume, node).name());
  }

  private static void awaitAttachment(String volume, String node) {
    eventually(volume + " is wanted on " + node, () -> attachment(volume, node).isPresent());
  }

  private static boolean isReported(String volume, String node) {
    return new NodeAttachedVolumes(node, cluster.find(NODES, node).map(Node::of))
        .attachedVolumes()
        .contains("kubernetes.io/csi/csi.example.com^disk-" + volume);
  }

  private static void awaitEvent(String message) {
    eventually(
        "an Event says: " + message,
        () ->
            cluster.list(EVENTS).stream()
                .anyMatch(event -> event.text("message").orElse("").contains(message)));
  }

  @Test
  void attachesVolumesAndDetachesThemWhenTheyAreUnmounted() {
    createStorage("a", "ReadWriteOnce");
    createPod("user", "a", "one");
    awaitAttachment("a", "one");
    ObjectValue created = attachment("a", "one").orElseThrow();
    assertThat(created.text("spec", "attacher")).contains("csi.example.com");
    assertThat(created.text("spec", "source", "persistentVolumeName")).contains("a");
    assertThat(isReported("a", "one")).as("it is not attached yet").isFalse();

    String name = new Attachment("csi.example.com", "disk-a", "one").name();
    cluster.patch(
        VolumeAttachment.TYPE.resource(),
        name,
        "status",
        "status: {attached: false, attachError: {message: no such disk}}");
    awaitEvent("AttachVolume.Attach failed for volume \"a\" : no such disk");
    cluster.patch(
        VolumeAttachment.TYPE.resource(),
        name,
        "status",
        "status: {attached: true, attachError: null}");
    eventually("the kubelet is told", () -> isReported("a", "one"));
    awaitEvent("AttachVolume.Attach succeeded for volume \"a\"");

    setInUse("one", "kubernetes.io/csi/csi.example.com^disk-a");
    cluster.delete(Pod.TYPE.resource(), "user", "gracePeriodSeconds: 0");
    cluster.remains("it is still mounted", () -> attachment("a", "one").isPresent());
    assertThat(isReported("a", "one")).isTrue();
    setInUse("one", "");
    eventually("it is detached", () -> attachment("a", "one").isEmpty());
    assertThat(isReported("a", "one")).isFalse();
  }

  @Test
  void givesAVolumeToOneNodeAtATime() {
    createStorage("b", "ReadWriteOnce");
    createPod("first", "b", "one");
    awaitAttachment("b", "one");
    createPod("second", "b", "two");
    awaitEvent("Waiting for detach for volume \"b\" Volume is already used by pod(s) first");
    assertThat(attachment("b", "two")).isEmpty();
    cluster.delete(Pod.TYPE.resource(), "first", "gracePeriodSeconds: 0");
    awaitAttachment("b", "two");
    assertThat(attachment("b", "one")).isEmpty();
  }

  @Test
  void sharesVolumesThatAllowIt() {
    createStorage("c", "ReadWriteMany");
    createPod("left", "c", "one");
    createPod("right", "c", "two");
    awaitAttachment("c", "one");
    awaitAttachment("c", "two");
  }

  private static List<String> nodesWith(String statusName) {
    return cluster.list(NODES).stream()
        .filter(node -> InTreeAttachment.statusNamesOn(Node.of(node)).contains(statusName))
        .map(each -> AnyObject.of(each).name())
        .toList();
  }

  @Test
  void movesAnIscsiVolumeWhenItIsUnmounted() {
    String statusName = "kubernetes.io/iscsi/portal:iqn.2001-04.com.example:disk:1";
    createStorage(
        "lun",
        "ReadWriteOnce",
        "iscsi: {targetPortal: portal, iqn: 'iqn.2001-04.com.example:disk', lun: 1}");
    createPod("lun-first", "lun", "one");
    setInUse("one", "'" + statusName + "'");
    createPod("lun-second", "lun", "two");
    awaitEvent("Waiting for detach for volume \"lun\" Volume is already used by pod(s) lun-first");

    cluster.delete(Pod.TYPE.resource(), "lun-first", "gracePeriodSeconds: 0");
    assertThat(nodesWith(statusName)).containsExactly("one");

    setInUse("one", "");
    assertThat(nodesWith(statusName)).containsExactly("two");
  }

  @Test
  void attachesAMigratedVolumeThroughItsDriver() {
    createStorage("ebs", "ReadWriteOnce", "awsElasticBlockStore: {volumeID: 'aws://zone/vol-1'}");
    createPod("ebs", "ebs", "one");

    String name = new Attachment("ebs.csi.aws.com", "vol-1", "one").name();
    assertThat(cluster.get(VolumeAttachment.TYPE.resource(), name).object("spec", "source"))
        .contains(TestCluster.parse("persistentVolumeName: ebs"));
  }

  @Test
  void attachesInlineVolumes() {
    createPodWith("fc: {wwids: [disk]}", "fc", "one");
    assertThat(nodesWith("kubernetes.io/fc/[disk]")).containsExactly("one");

    String volume = "awsElasticBlockStore: {volumeID: vol-2, fsType: xfs}";
    createPodWith(volume, "inline-first", "one");
    createPodWith(volume, "inline-second", "two");
    String second = new Attachment("ebs.csi.aws.com", "vol-2", "two").name();
    assertThat(cluster.find(VolumeAttachment.TYPE.resource(), second)).isEmpty();

    cluster.delete(Pod.TYPE.resource(), "inline-first", "gracePeriodSeconds: 0");
    assertThat(
            cluster
                .get(VolumeAttachment.TYPE.resource(), second)
                .object("spec", "source", "inlineVolumeSpec", "csi"))
        .contains(
            TestCluster.parse(
                """
                driver: ebs.csi.aws.com
                volumeHandle: vol-2
                fsType: xfs
                volumeAttributes: {partition: "0"}
                """));
  }

  @Test
  void attachesAVolumeWhenItsDriverBeginsToRequireIt() {
    cluster.create(
        CSIDriver.TYPE.resource(), "{metadata: {name: late}, spec: {attachRequired: false}}");
    createStorage("late", "ReadWriteOnce", "csi: {driver: late, volumeHandle: disk}");
    createPod("late", "late", "one");
    String name = new Attachment("late", "disk", "one").name();
    assertThat(cluster.find(VolumeAttachment.TYPE.resource(), name)).isEmpty();

    cluster.delete(CSIDriver.TYPE.resource(), "late", "");

    assertThat(cluster.find(VolumeAttachment.TYPE.resource(), name)).isPresent();
  }

  @Test
  void givesADiskToOneNodeAlsoThroughAnotherPersistentVolume() {
    createStorage("twin", "ReadWriteOnce");
    createStorage(
        "alias", "ReadWriteOnce", "csi: {driver: csi.example.com, volumeHandle: disk-twin}");
    createPod("twin-first", "twin", "one");
    awaitAttachment("twin", "one");
    createPod("twin-second", "alias", "two");
    awaitEvent("for volume \"alias\" Volume is already used by pod(s) twin-first");
    assertThat(attachment("twin", "two")).isEmpty();
    cluster.delete(Pod.TYPE.resource(), "twin-first", "gracePeriodSeconds: 0");
    awaitAttachment("twin", "two");
  }

  @ParameterizedTest
  @CsvSource({"running, true", "waiting, false", "terminated, false"})
  void needsTheVolumesOfADeletedPodOnlyWhileAContainerRuns(String state, boolean isNeeded) {
    ObjectValue pod =
        TestCluster.parse(
            """
            metadata: {deletionTimestamp: '2026-01-01T00:00:00Z'}
            spec: {nodeName: one, volumes: [{persistentVolumeClaim: {claimName: a}}]}
            status: {containerStatuses: [{state: {%s: {}}}]}
            """
                .formatted(state));
    assertThat(WantedVolumes.nodeOfUser(Pod.of(pod))).hasSize(isNeeded ? 1 : 0);
  }

  @Test
  void onlyCountsTheUsersInOtherNamespaces() {
    List<Pod> users =
        List.of(
            new Pod().withNamespace("a").withName("left"),
            new Pod().withNamespace("b").withName("right"));
    AttachmentEvents events =
        new AttachmentEvents(KubernetesRelease.of("1.37").defaults().version());
    assertThat(events.describe(List.of(), "a"))
        .endsWith("one node, waiting on detach before it can be attached to another node");
    assertThat(events.describe(users, "a"))
        .isEqualTo("Volume is already used by pod(s) left and 1 pod(s) in different namespaces");
    assertThat(events.describe(users, "c"))
        .isEqualTo("Volume is already used by 2 pod(s) in different namespaces");
  }

  @ParameterizedTest
  @CsvSource({"mounted, true", "unmounted, false"})
  void waitsSixMinutesForAVolumeThatADeletedNodeHadMounted(String name, boolean isMounted) {
    String statusName = "kubernetes.io/fc/[" + name + "]";
    cluster.create(
        NODES,
        """
            metadata:
              name: gone
              annotations: {volumes.kubernetes.io/controller-managed-attach-detach: "true"}
            """);
    createStorage(name, "ReadWriteOnce", "fc: {wwids: [" + name + "]}");
    createPod(name + "-first", name, "gone");
    setInUse("gone", isMounted ? "'" + statusName + "'" : "");
    createPod(name + "-second", name, "two");

    cluster.delete(NODES, "gone", "");
    cluster.delete(Pod.TYPE.resource(), name + "-first", "gracePeriodSeconds: 0");
    cluster.advance(Duration.ofMinutes(4));
    assertThat(nodesWith(statusName)).isEqualTo(isMounted ? List.of() : List.of("two"));

    cluster.advance(Duration.ofMinutes(3));
    assertThat(nodesWith(statusName)).containsExactly("two");
  }
}
