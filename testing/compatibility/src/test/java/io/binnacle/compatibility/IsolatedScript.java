package io.binnacle.compatibility;

import io.binnacle.distribution.server.JarServer;
import io.binnacle.testing.ProcessResult;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// A script of Bash with a network and processes of its own: the ports that it names are free,
/// other hosts are out of reach, and no process outlives it.
///
/// @param environment all the variables that it gets, apart from the Kubernetes version
record IsolatedScript(Path file, Map<String, String> environment) {
  private static final List<String> IN_OWN_NAMESPACES =
      List.of("unshare", "--net", "--pid", "--mount-proc", "--kill-child");

  /// For the servers that it starts.
  static List<String> jvmOptions() {
    List<String> options = new ArrayList<>(JarServer.jvmOptions());
    // The file of performance data is named after the process id, which is not unique there.
    options.addAll(List.of("-Xmx512m", "-XX:-UsePerfData"));
    return options;
  }

  /// [JarServer#command()] with [#jvmOptions].
  static List<String> binnacleCommand() {
    List<String> command = JarServer.command();
    command.addAll(1, jvmOptions());
    return command;
  }

  ProcessResult run(List<String> arguments, Path folder, Duration within)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(IN_OWN_NAMESPACES);
    // Root keeps its users, to whom kubelets give files.
    if (!System.getProperty("user.name", "").equals("root")) {
      command.add("--map-root-user");
    }
    command.addAll(List.of("env", "--ignore-environment"));
    JarServer.versionUnderTest().forEach((name, value) -> command.add(name + "=" + value));
    environment.forEach((name, value) -> command.add(name + "=" + value));
    command.addAll(List.of("bash", file.toString()));
    command.addAll(arguments);
    return ProcessResult.of(command, folder, Map.of(), "", within);
  }
}
