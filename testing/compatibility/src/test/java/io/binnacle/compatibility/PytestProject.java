package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.ProcessResult;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// The pytest plugin's example and its own tests, which run against the built jar.
///
/// @param sources the plugin's directory
/// @param folder a temporary directory
record PytestProject(Path sources, Path venv, Path folder) {
  /// Returns the wheel that the built jar contains.
  Path wheelOfJar() throws Exception {
    return Path.of(
        run(LauncherScript.writeTo(folder).toString(), "kit", "python", "--out-dir=" + folder)
            .strip());
  }

  /// Installs a wheel or a source directory of the plugin, and what the tests need.
  void install(Path plugin) throws Exception {
    new Tool("python3", "the pytest plugin").require();
    run("python3", "-m", "venv", venv.toString());
    // pip would keep the files of an earlier run, which have the same version.
    run(venv.resolve("bin/pip").toString(), "uninstall", "--yes", "pytest-binnacle");
    run(
        venv.resolve("bin/pip").toString(),
        "install",
        "--quiet",
        "--disable-pip-version-check",
        "--no-compile",
        "--no-deps",
        "--requirement=tests/requirements.txt",
        plugin.toString());
  }

  /// One run of plain `pytest -n 2` covers both, so that only one host starts.
  void assertExampleAndTestsPass() throws Exception {
    String output =
        run(
            venv.resolve("bin/pytest").toString(),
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
            LauncherScript.writeTo(folder).toString(),
            "BINNACLE_FAST_START",
            "false",
            // Otherwise, each process could compile the official client again.
            "PYTHONDONTWRITEBYTECODE",
            "");
    ProcessResult ended =
        ProcessResult.of(List.of(command), sources, variables, "", Duration.ofMinutes(10));
    assertThat(ended.status()).as("%s%s", ended.out(), ended.err()).isZero();
    return ended.out();
  }
}
