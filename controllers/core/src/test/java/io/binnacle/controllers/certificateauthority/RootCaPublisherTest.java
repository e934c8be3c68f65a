package io.binnacle.controllers.certificateauthority;

import static io.binnacle.controllers.cluster.TestCluster.eventually;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RootCaPublisherTest {
  private static final GroupVersionResource CONFIG_MAPS = GroupVersionResource.core("configmaps");
  private static final String NAME = "kube-root-ca.crt";

  @TempDir private Path directory;

  @Test
  void keepsTheCertificatesInEachNamespace() throws Exception {
    Path file = Files.writeString(directory.resolve("root.crt"), "one");
    try (TestCluster cluster =
        TestCluster.start(
            directory,
            Map.of(
                "root-ca-certificate-publisher-controller",
                ObjectValue.of("root-ca-file", Value.of(file.toString()))))) {
      eventually("the ConfigMap exists", () -> cluster.find(CONFIG_MAPS, NAME).isPresent());
      Optional<String> certificates = Optional.of(Files.readString(file));

      cluster.patch(CONFIG_MAPS, NAME, "", "data: {ca.crt: forged, other: text}");
      eventually(
          "it has the certificates alone",
          () -> {
            ObjectValue data =
                cluster.get(CONFIG_MAPS, NAME).object("data").orElse(ObjectValue.empty());
            return data.text("ca.crt").equals(certificates) && data.size() == 1;
          });

      cluster.delete(CONFIG_MAPS, NAME, "");
      eventually("it exists again", () -> cluster.find(CONFIG_MAPS, NAME).isPresent());
      String version =
          cluster.get(CONFIG_MAPS, NAME).text("metadata", "resourceVersion").orElse("");
      cluster.remains(
          "the ConfigMap as it is",
          () ->
              cluster
                  .get(CONFIG_MAPS, NAME)
                  .text("metadata", "resourceVersion")
                  .equals(Optional.of(version)));

      Files.writeString(file, "another");
      eventually(
          "it has the certificates of the changed file",
          () ->
              cluster.get(CONFIG_MAPS, NAME).text("data", "ca.crt").equals(Optional.of("another")));
    }
  }
}
