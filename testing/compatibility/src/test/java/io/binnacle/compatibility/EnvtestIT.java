package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.distribution.server.JarServer;
import io.binnacle.testing.Checkout;
import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests for envtest pass on the folder that `envtest-assets` writes, and under `envtest`.
@Tag(Tier.FULL)
class EnvtestIT {
  /// Libraries come from the cache that the other programs in Go are built from. The server makes
  /// no AOT cache: the process for that would outlive the test, and write to the user's cache
  /// folder.
  static final Map<String, String> VARIABLES =
      Map.of(
          "GOFLAGS",
          System.getenv().getOrDefault("GOFLAGS", "") + " -trimpath -vet=off",
          "BINNACLE_FAST_START",
          "false");

  @TempDir static Path folder;
  private static EnvtestAssets assets;

  @BeforeAll
  static void write() throws Exception {
    assets = EnvtestAssets.ofJar(folder.resolve("assets"));
  }

  @Test
  void theSuiteOfControllerRuntimesClientPasses() throws Exception {
    ProcessResult ended = assets.run(GoProgram.controllerRuntimeSuite("client"), VARIABLES);
    assertThat(ended.out()).contains("Passed | 0 Failed").contains("\nPASS");
    assertThat(ended.status()).as(ended.out()).isZero();
  }

  @Test
  void theExampleOperatorPassesItsTests() throws Exception {
    GoProgram.require();
    Path example = Checkout.resolve("examples");
    Path project = folder.resolve("website-operator");
    copy(example.resolve("website-operator"), project);
    List<String> command = new ArrayList<>(JarServer.command());
    command.addAll(List.of("envtest", "--", "go", "test", "./..."));
    // The command replaces KUBEBUILDER_ASSETS.
    ProcessResult ended = assets.run(project, command, VARIABLES);
    assertThat(ended.out()).contains("ok  \texample.com/website-operator/internal/controller");
    assertThat(ended.status()).as("%s%s", ended.out(), ended.err()).isZero();
  }

  private static void copy(Path from, Path to) throws Exception {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(from.relativize(file).toString()));
      }
    }
  }
}
