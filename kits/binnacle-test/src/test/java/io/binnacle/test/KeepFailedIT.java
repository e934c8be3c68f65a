package io.binnacle.test;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.fail;

import io.binnacle.testing.Tier;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs JUnit in a process of its own, since the switch is an environment variable.
@Tag(Tier.FULL)
class KeepFailedIT {
  @TempDir Path project;

  @BinnacleTest
  static class Sample {
    @Test
    void fails(ControlPlane plane) {
      plane.apply("{apiVersion: v1, kind: Secret, metadata: {name: evidence}}");
      fail("on purpose");
    }

    @Test
    void passes(ControlPlane plane) {
      assertThat(plane.kubernetesVersion()).isNotEmpty();
    }

    @AfterEach
    void cleanUp(KubernetesClient client) {
      client.secrets().inNamespace("default").delete();
    }
  }

  @ParameterizedTest
  @CsvSource({"'', false, 0", "true, false, 1", "1, true, 1"})
  void keepsTheClusterAsItWasAtTheFailure(String keep, boolean inChildProcess, int count)
      throws Exception {
    Files.createDirectory(project.resolve("target"));
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(
        List.of("-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path")));
    command.add("-Dbinnacle.jar=" + ServerJar.locate().toAbsolutePath());
    command.add("-Dbinnacle.test.process=" + inChildProcess);
    command.addAll(List.of(JUnitRun.class.getName(), Sample.class.getName()));
    ProcessBuilder builder = new ProcessBuilder(command).directory(project.toFile());
    builder.environment().put("BINNACLE_KEEP_FAILED", keep);

    Process run = builder.redirectErrorStream(true).start();
    String output = new String(run.getInputStream().readAllBytes(), UTF_8);

    assertThat(output).contains("1 tests succeeded");
    assertThat(dumps())
        .as(output)
        .hasSize(count)
        .allSatisfy(
            dump -> {
              assertThat(dump).content().contains("name: evidence");
              assertThat(output)
                  .contains(
                      ".jar dev --ephemeral", project.relativize(dump).toString(), ".jar ui ");
            });
  }

  private List<Path> dumps() throws IOException {
    try (Stream<Path> files = Files.walk(project)) {
      return files.filter(file -> file.endsWith("objects.yaml")).toList();
    }
  }
}
