package io.binnacle.packaging;

import static io.binnacle.packaging.Programs.run;
import static io.binnacle.packaging.Programs.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.ProcessResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImageIT {
  @TempDir private static Path folder;
  private static Image image;

  @BeforeAll
  static void unpack() throws Exception {
    image = Image.unpack(folder);
  }

  @Test
  void servesWithoutRootAndWritesOnlyToItsVolume() throws Exception {
    try (Sandbox container = image.container(List.of(image.newVolume(folder.resolve("volume"))))) {
      ServerProcess server = new ServerProcess(image.entrypoint(container), folder);
      server.awaitReady();
      assertThat(server.proc().resolve("status")).content().containsPattern("Uid:\\s+65532\\s");

      Path kubeconfig = folder.resolve("admin.kubeconfig");
      Files.writeString(kubeconfig, succeeded(run(image.entrypoint(container, "kubeconfig"), "")));
      List<String> nodes =
          container.inNetwork(
              "kubectl", "--kubeconfig=" + kubeconfig, "--cache-dir=" + folder, "get", "nodes");
      Programs.eventually("a ready Node", () -> succeeded(run(nodes, "")).contains(" Ready "));

      succeeded(
          run(
              image.entrypoint(
                  container, "backup", "/var/lib/binnacle/büro.backup", "--include-keys=false"),
              ""));
      server.stop();
      server.assertNoWarnings();
    }
  }

  @Test
  void javaTakesClassesFromTheCacheWithTheCollectorsOfSmallAndLargeContainers() throws Exception {
    try (Sandbox container = image.container(List.of())) {
      for (String collector : List.of("-XX:+UseSerialGC", "-XX:+UseG1GC")) {
        Map<String, String> environment = image.environment();
        environment.put("BINNACLE_JAVA_OPTIONS", collector + " -Xlog:class+load:stdout");
        ProcessResult version =
            run(container.inside(image.user(), environment, List.of("binnacle", "version")), "");
        assertThat(succeeded(version).lines())
            .filteredOn(line -> line.contains(" io.binnacle.cli.Main "))
            .singleElement()
            .asString()
            .endsWith("source: shared objects file");
        assertThat(version.err()).isEmpty();
      }
    }
  }

  @Test
  void trustsThePublicCas() throws Exception {
    Path file = image.root().resolve("usr/lib/binnacle/runtime/lib/security/cacerts");
    assertThat(KeyStore.getInstance(file.toFile(), (char[]) null).size()).isGreaterThan(100);
  }

  @Test
  void includesTheNotice() {
    assertThat(image.root().resolve("usr/share/doc/binnacle/NOTICE"))
        .content()
        .contains("The Kubernetes Authors");
  }

  @Test
  void namesTheLicenseOfEveryLibraryInItsBillOfMaterials() throws Exception {
    Path documents = image.root().resolve("usr/share/doc/binnacle");
    String licenses = Files.readString(documents.resolve("THIRD-PARTY.txt"));
    String bill = Files.readString(documents.resolve("binnacle.cdx.json"));
    List<String> libraries =
        Json.objects(Json.parse(bill), "components").stream()
            .map(component -> Json.text(component, "group") + ":" + Json.text(component, "name"))
            .filter(name -> !name.startsWith("io.binnacle:"))
            .toList();
    assertThat(libraries)
        .contains("org.apache.ratis:ratis-server", "info.picocli:picocli")
        .noneMatch(name -> name.contains("junit") || name.contains("jib"));
    assertThat(licenses).contains(libraries).contains("Legion of the Bouncy Castle", "INRIA");
  }
}
