package io.binnacle.distribution.jar;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.distribution.server.JarServer;
import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// No archive can be built unless these commands succeed. They select a named cluster only by
/// kubectl's current context.
@Tag(Tier.FULL)
class CommandTrainingIT {
  @TempDir private Path home;

  @Test
  void theCommandsThatTrainTheArchiveSucceed() throws Exception {
    List<String> command = new ArrayList<>(List.of(JarProcess.java()));
    command.addAll(JarServer.jvmOptions());
    command.addAll(
        List.of(
            "-cp",
            JarServer.jar().toString(),
            "io.binnacle.cli.CommandAotTraining",
            home.toString()));
    ProcessResult result =
        ProcessResult.of(
            command, home, Map.of("BINNACLE_FAST_START", "false"), "", Duration.ofMinutes(10));
    assertThat(result.status()).as(result.err()).isZero();
  }
}
