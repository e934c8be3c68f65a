package io.binnacle.controllers.volumeprotection;

import static io.binnacle.controllers.cluster.TestCluster.eventually;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.views.AnyObject;
import io.binnacle.views.core.v1.PersistentVolume;
import io.binnacle.views.core.v1.PersistentVolumeClaim;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.storage.v1.VolumeAttributesClass;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VolumeProtectionTest {
  private static final GroupVersionResource CLAIMS = PersistentVolumeClaim.TYPE.resource();
  private static final GroupVersionResource VOLUMES = PersistentVolume.TYPE.resource();
  private static final GroupVersionResource CLASSES = VolumeAttributesClass.TYPE.resource();

  @TempDir static Path directory;
  private static TestCluster cluster;

  @BeforeAll
  static void start() throws Exception {
    cluster =
        TestCluster.start(
            directory,
            "persistentvolumeclaim-protection-controller",
            "persistentvolume-protection-controller",
            "volumeattributesclass-protection-controller");
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  private static void awaitProtection(
      GroupVersionResource resource, ProtectedResource protectedResource, String name) {
    eventually(
        name + " has the finalizer",
        () ->
            AnyObject.of(cluster.get(resource, name)).hasFinalizer(protectedResource.finalizer()));
  }

  private static void createClaim(String name, String spec) {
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
    awaitProtection(CLAIMS, ProtectedResource.CLAIMS, name);
  }

  private static void createPod(String name, String claim, String spec) {
    cluster.create(
        Pod.TYPE.resource(),
        """
            metadata: {name: %s}
            spec:
              containers: [{name: main, image: none}]
              volumes: [{name: data, persistentVolumeClaim: {claimName: %s}}]
              %s
            """
            .formatted(name, claim, spec));
  }

  private static boolean exists(GroupVersionResource resource, String name) throws Exception {
    return cluster.find(resource, name).isPresent();
  }

  @Test
  void keepsClaimsWhilePodsUseThem() {
    createClaim("used", "");
    cluster.withoutWaiting(
        () -> {
          createPod("running", "used", "nodeName: one");
          cluster.delete(CLAIMS, "used", "");
        });
    cluster.remains("the claim is kept", () -> exists(CLAIMS, "used"));
    cluster.patch(Pod.TYPE.resource(), "running", "status", "status: {phase: Succeeded}");
    cluster.remains("the pod still has the claim", () -> exists(CLAIMS, "used"));
    cluster.delete(Pod.TYPE.resource(), "running", "gracePeriodSeconds: 0");
    eventually("the claim is deleted with the pod", () -> !exists(CLAIMS, "used"));
  }

  @Test
  void deletesClaimsOfPodsThatWereNeverScheduled() {
    createClaim("early", "");
    createPod("waiting", "early", "");
    cluster.delete(CLAIMS, "early", "");
    eventually("the claim is deleted", () -> !exists(CLAIMS, "early"));
  }

  @Test
  void deletesManyClaims() {
    for (int i = 0; i < 20; i++) {
      createClaim("many-" + i, "");
    }
    cluster.withoutWaiting(
        () -> {
          for (int i = 0; i < 20; i++) {
            cluster.delete(CLAIMS, "many-" + i, "");
          }
        });
    eventually(
        "all are deleted",
        () -> cluster.list(CLAIMS).stream().noneMatch(claim -> claim.toString().contains("many-")));
  }

  @Test
  void keepsVolumesWhileTheyAreBound() {
    cluster.create(
        VOLUMES,
        """
            metadata: {name: pv}
            spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /tmp/a}}
            """);
    awaitProtection(VOLUMES, ProtectedResource.VOLUMES, "pv");
    cluster.patch(VOLUMES, "pv", "status", "status: {phase: Bound}");
    cluster.delete(VOLUMES, "pv", "");
    cluster.remains("the volume is kept", () -> exists(VOLUMES, "pv"));
    cluster.patch(VOLUMES, "pv", "status", "status: {phase: Released}");
    eventually("it is deleted", () -> !exists(VOLUMES, "pv"));
  }

  @Test
  void keepsAttributesClassesWhileClaimsHaveThem() {
    cluster.create(
        CLASSES, "{metadata: {name: gold}, driverName: csi.example.com, parameters: {iops: '9'}}");
    awaitProtection(
        VolumeAttributesClass.TYPE.resource(), ProtectedResource.ATTRIBUTES_CLASSES, "gold");
    createClaim("rich", "volumeAttributesClassName: gold");
    cluster.delete(CLASSES, "gold", "");
    cluster.remains("the class is kept", () -> exists(CLASSES, "gold"));
    cluster.delete(CLAIMS, "rich", "");
    eventually("it is deleted with the claim", () -> !exists(CLASSES, "gold"));
  }
}
