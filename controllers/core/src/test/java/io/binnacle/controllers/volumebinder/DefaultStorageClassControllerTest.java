package io.binnacle.controllers.volumebinder;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.kinds.volume.StorageClasses;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.AnyObject;
import io.binnacle.views.storage.v1.StorageClass;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DefaultStorageClassControllerTest {
  private static final GroupVersionResource CONFIG_MAPS = GroupVersionResource.core("configmaps");

  /// The name is in the stores of users, so it must never change.
  private static final ObjectKey MARKER =
      new ObjectKey("kube-system", "binnacle-default-storage-class");

  @TempDir private Path directory;

  @Test
  void theClassIsCreatedOnceUnlessAnotherDefaultExists() throws Exception {
    try (TestCluster cluster = TestCluster.start(directory, "default-storage-class-controller")) {
      ObjectValue standard = cluster.get(StorageClass.TYPE.resource(), "standard");
      assertThat(StorageClasses.isDefault(StorageClass.of(standard))).isTrue();
      assertThat(standard.text("provisioner")).contains("binnacle.io/simulated");

      cluster.delete(StorageClass.TYPE.resource(), "standard", "");
      cluster.assertResyncWritesNothing();
      assertThat(cluster.list(StorageClass.TYPE.resource())).isEmpty();

      cluster.create(
          StorageClass.TYPE.resource(),
          """
              metadata:
                name: own
                annotations: {storageclass.kubernetes.io/is-default-class: "true"}
              provisioner: example.com/disk
              """);
      cluster.client().delete(CONFIG_MAPS, MARKER, ObjectValue.empty());
      new DefaultStorageClassController().reconcile(MARKER, cluster.client());

      assertThat(cluster.list(StorageClass.TYPE.resource()))
          .map(each -> AnyObject.of(each).name())
          .containsExactly("own");
      assertThat(cluster.client().fetch(CONFIG_MAPS, MARKER, "")).isPresent();

      cluster.delete(StorageClass.TYPE.resource(), "own", "");
      cluster.client().delete(CONFIG_MAPS, MARKER, ObjectValue.empty());
      cluster.registerKubelet("real");
      new DefaultStorageClassController().reconcile(MARKER, cluster.client());

      assertThat(cluster.list(StorageClass.TYPE.resource())).isEmpty();
    }
  }
}
