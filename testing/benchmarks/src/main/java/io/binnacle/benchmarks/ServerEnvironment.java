package io.binnacle.benchmarks;

import java.util.List;
import java.util.Map;

/// Sets the environment variables of the servers that the benchmarks measure.
public final class ServerEnvironment {
  private static final Map<String, String> WITHOUT_CONTROLLERS =
      Map.of("BINNACLE_CONTROLLERS", "-*", "BINNACLE_SCHEDULER", "false", "BINNACLE_NODES", "0");

  private ServerEnvironment() {}

  /// Returns the builder of a server process that runs no controllers, so that its costs are
  /// comparable to those of kube-apiserver.
  public static ProcessBuilder withoutControllers(List<String> command) {
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().putAll(WITHOUT_CONTROLLERS);
    return builder;
  }
}
