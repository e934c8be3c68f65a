package io.binnacle.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.embedded.Manifest;
import io.binnacle.embedded.ObjectChange;
import io.binnacle.testing.Tier;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Manifests in directories, jars and kustomizations.
class ManifestsIT {
  private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps/";

  @TempDir Path directory;

  private static void writeConfigMaps(Path folder) throws Exception {
    for (String name : List.of("a", "unlisted")) {
      Files.writeString(
          folder.resolve(name + ".yaml"),
          "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: " + name + "}");
    }
  }

  /// Needs kubectl.
  @Test
  @Tag(Tier.FULL)
  @BinnacleTest
  void aKustomizationIsRendered(ControlPlane plane) throws Exception {
    writeConfigMaps(directory);
    Files.writeString(
        directory.resolve("kustomization.yaml"), "namePrefix: dev-\nresources: [a.yaml]");

    plane.load(directory.toString());

    assertThat(List.of("dev-a", "a", "unlisted"))
        .filteredOn(name -> !plane.history(CONFIG_MAPS + name).isEmpty())
        .containsExactly("dev-a");
  }

  @Test
  void aJarHasFilesAndDirectories() throws Exception {
    Path jar = directory.resolve("fixtures.jar");
    try (FileSystem archive = FileSystems.newFileSystem(jar, Map.of("create", true))) {
      writeConfigMaps(Files.createDirectories(archive.getPath("k8s/base/nested")));
      writeConfigMaps(archive.getPath("k8s/base"));
    }
    try (URLClassLoader classPath = new URLClassLoader(new URL[] {jar.toUri().toURL()})) {
      assertThat(ManifestPaths.read(List.of("k8s/base", "/k8s/base/nested/a.yaml"), classPath))
          .allMatch(manifest -> manifest.text().contains("kind: ConfigMap"))
          .extracting(Manifest::source)
          .containsExactly(
              jar + "!/k8s/base/a.yaml",
              jar + "!/k8s/base/unlisted.yaml",
              jar + "!/k8s/base/nested/a.yaml");
    }
  }

  @Test
  @BinnacleTest
  @Manifests("manifests")
  void theHistoryHasTheCreationOfALoadedObject(ControlPlane plane) {
    assertThat(plane.history("/api/v1/namespaces/team/configmaps/settings"))
        .extracting(ObjectChange::verb)
        .containsExactly("create");
  }
}
