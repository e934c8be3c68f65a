package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.distribution.server.JarServer;
import io.binnacle.testing.Checkout;
import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Installs the pytest plugin's wheel, and runs its example and its own tests with plain `pytest -n
/// 2`. One run covers both, so that only one host starts.
@Tag(Tier.FULL)
class PytestPluginIT {
  private static final Path PLUGIN = Checkout.resolve("testing/clients/python");
  private static final Path VENV = ModulePaths.CLIENTS.resolve("pytest");

  @TempDir Path folder;

  @Test
  void theExampleAndTheTestsOfThePluginPass() throws Exception {
    new Tool("python3", "the pytest plugin").require();
    run("python3", "-m", "venv", VENV.toString());
    String wheel = run(launcher().toString(), "kit", "python", "--out-dir=" + folder).strip();
    // pip would keep the files of an earlier run, which have the same version.
    run(VENV.resolve("bin/pip").toString(), "uninstall", "--yes", "pytest-binnacle");
    run(
        VENV.resolve("bin/pip").toString(),
        "install",
        "--quiet",
        "--disable-pip-version-check",
        "--no-compile",
        "--no-deps",
        "--requirement=tests/requirements.txt",
        wheel);

    String output =
        run(
            VENV.resolve("bin/pytest").toString(),
            "-n2",
            "--config-file=example/pytest.ini",
            "--basetemp=" + folder.resolve("pytest"),
            "--override-ini=cache_dir=" + folder.resolve("cache"),
            "example",
            "tests");

    assertThat(output).contains(" passed").doesNotContain(" skipped");
    assertThat(ProcessHandle.allProcesses().flatMap(each -> each.info().commandLine().stream()))
        .as("processes after pytest has exited")
        .noneMatch(line -> line.contains(folder.toString()));
  }

  private String run(String... command) throws Exception {
    Map<String, String> variables =
        Map.of(
            "BINNACLE",
            launcher().toString(),
            "BINNACLE_FAST_START",
            "false",
            // Otherwise, each process could compile the official client again.
            "PYTHONDONTWRITEBYTECODE",
            "");
    ProcessResult ended =
        ProcessResult.of(List.of(command), PLUGIN, variables, "", Duration.ofMinutes(10));
    assertThat(ended.status()).as("%s%s", ended.out(), ended.err()).isZero();
    return ended.out();
  }

  /// The host's command line contains the test's directory, by which the test can find it.
  private Path launcher() throws Exception {
    List<String> java = new ArrayList<>(JarServer.command());
    java.addAll(1, JarServer.jvmOptions());
    java.add(1, "-Djava.io.tmpdir=" + folder);
    String words = java.stream().collect(Collectors.joining("' '", "'", "'"));
    Path script =
        Files.writeString(folder.resolve("binnacle"), "#!/bin/sh\nexec " + words + " \"$@\"\n");
    return Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
  }
}
