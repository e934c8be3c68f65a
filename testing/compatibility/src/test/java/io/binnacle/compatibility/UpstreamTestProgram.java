package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.ProcessResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// One program with the integration tests of Kubernetes and apiextensions-apiserver, built from
/// copies of their modules in which `go/controlplane/outside` takes the place of the servers.
final class UpstreamTestProgram {
  private static final Duration ENDS_WITHIN = Duration.ofHours(5);

  private final Path directory;

  /// @param group the package, below `test/integration`
  record Case(String group, String name) {
    @Override
    public String toString() {
      return group + "/" + name;
    }
  }

  private UpstreamTestProgram(Path directory) {
    this.directory = directory;
  }

  static UpstreamTestProgram build(String version) throws Exception {
    return new UpstreamTestProgram(
        LinkedTests.build("./outside/prepare", "integration-" + version));
  }

  List<Case> cases() throws Exception {
    return LinkedTests.run(directory.resolve("tests").toString())
        .lines()
        .map(line -> line.split(" ", 2))
        .map(words -> new Case(words[0], words[1]))
        .toList();
  }

  /// Runs tests in a network of their own, and returns the directory of their outputs.
  ///
  /// @param host the command in which the tests run, which provides the programs that they start
  Path run(List<Case> cases, String label, List<String> host) throws Exception {
    assertThat(cases).as("tests whose whole name matches -Donly").isNotEmpty();
    Stream.of("unshare", "ip", "bash", "setsid")
        .forEach(tool -> new Tool(tool, "Kubernetes' integration tests").require());
    Path outputs = Files.createTempDirectory(directory, label + "-");
    Path list = outputs.resolve("tests.txt");
    Files.write(list, cases.stream().map(one -> one.group() + " " + one.name()).toList());
    List<String> arguments =
        new ArrayList<>(List.of(directory.toString(), list.toString(), outputs.toString()));
    arguments.addAll(host);
    Map<String, String> environment =
        Map.of(
            "PATH",
            System.getenv("PATH"),
            "HOME",
            outputs.toString(),
            "BINNACLE_FAST_START",
            "false");
    ProcessResult ended =
        new IsolatedScript(ModulePaths.SOURCES.resolve("integration/run.sh"), environment)
            .run(arguments, outputs, ENDS_WITHIN);
    assertThat(ended.status()).as(ended.err()).isZero();
    return outputs;
  }
}
