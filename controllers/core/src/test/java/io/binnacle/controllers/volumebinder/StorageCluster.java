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
import io.binnacle.views.storage.v1.StorageClass;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A cluster whose claims and volumes are bound, for the tests of that.
record StorageCluster(TestCluster cluster) implements AutoCloseable {
  static final GroupVersionResource NODES = GroupVersionResource.core("nodes");
  static final GroupVersionResource EVENTS = GroupVersionResource.core("events");
  private static final GroupVersionResource CLAIMS = PersistentVolumeClaim.TYPE.resource();
  private static final GroupVersionResource VOLUMES = PersistentVolume.TYPE.resource();
  private static final GroupVersionResource CLASSES = StorageClass.TYPE.resource();

  static StorageCluster start(Path directory) throws Exception {
    return new StorageCluster(
        TestCluster.start(
            directory,
            Map.of(
                "persistentvolume-binder-controller",
                TestCluster.parse("simulated-volumes: true"))));
  }

  @Override
  public void close() {
    cluster.close();
  }

  void deleteAll() {
    for (GroupVersionResource resource :
        List.of(Pod.TYPE.resource(), CLAIMS, VOLUMES, CLASSES, NODES, EVENTS)) {
      eventually(
          "no " + resource.resource() + " are left",
          () -> {
            List<ObjectValue> left = cluster.list(resource);
            left.forEach(object -> deleteIfPresent(resource, object));
            return left.isEmpty();
          });
    }
  }

  /// The controller may be quicker.
  private void deleteIfPresent(GroupVersionResource resource, ObjectValue object) {
    try {
      cluster.delete(resource, AnyObject.of(object).name(), "gracePeriodSeconds: 0");
    } catch (AssertionError alreadyDeleted) {
      assertThat(alreadyDeleted).hasMessageContaining("not found");
    }
  }

  void createVolume(String name, String size, String spec) {
    cluster.create(
        VOLUMES,
        """
            metadata: {name: %s}
            spec:
              capacity: {storage: %s}
              accessModes: [ReadWriteOnce]
              hostPath: {path: /tmp/%s}
              %s
            """
            .formatted(name, size, name, spec));
  }

  ObjectValue createClaim(String name, String size, String spec) {
    return cluster.create(
        CLAIMS,
        """
        metadata: {name: %s}
        spec:
          resources: {requests: {storage: %s}}
          accessModes: [ReadWriteOnce]
          %s
        """
            .formatted(name, size, spec));
  }

  void createClass(String name, String provisioner, String fields) {
    cluster.create(
        CLASSES,
        "{metadata: {name: %s}, provisioner: %s, %s}".formatted(name, provisioner, fields));
  }

  String phase(GroupVersionResource resource, String name) {
    return cluster
        .find(resource, name)
        .flatMap(found -> found.text("status", "phase"))
        .orElse("deleted");
  }

  void awaitPhase(GroupVersionResource resource, String name, String phase) {
    eventually(name + " is " + phase, () -> phase(resource, name).equals(phase));
  }

  void awaitEvent(String object, String reason, String message) {
    eventually(
        "the Event " + reason + ": " + message,
        () ->
            cluster.list(EVENTS).stream()
                .anyMatch(
                    event ->
                        event.text("involvedObject", "name").equals(Optional.of(object))
                            && event.text("reason").equals(Optional.of(reason))
                            && event.text("message").orElse("").contains(message)));
  }
}
