package io.binnacle.test;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.util.Map;
import java.util.stream.Stream;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/// Runs test classes by JUnit, within this JVM or as a program of its own.
final class JUnitRun {
  static final Map<String, String> PARALLEL =
      Map.of(
          "junit.jupiter.execution.parallel.enabled", "true",
          "junit.jupiter.execution.parallel.mode.default", "concurrent",
          "junit.jupiter.execution.parallel.config.strategy", "fixed",
          "junit.jupiter.execution.parallel.config.fixed.parallelism", "8",
          "junit.jupiter.execution.parallel.config.fixed.max-pool-size", "8");

  private JUnitRun() {}

  /// Exits with 0 when all tests of these classes succeed.
  public static void main(String[] classes) throws Exception {
    Class<?>[] types = new Class<?>[classes.length];
    for (int i = 0; i < classes.length; i++) {
      types[i] = Class.forName(classes[i]);
    }
    TestExecutionSummary summary = of(Map.of(), types);
    summary.getFailures().forEach(failure -> failure.getException().printStackTrace());
    System.out.println(summary.getTestsSucceededCount() + " tests succeeded");
    System.exit(summary.getFailures().isEmpty() ? 0 : 1);
  }

  static TestExecutionSummary of(Map<String, String> configuration, Class<?>... classes) {
    SummaryGeneratingListener listener = new SummaryGeneratingListener();
    LauncherDiscoveryRequest request =
        LauncherDiscoveryRequestBuilder.request()
            .selectors(Stream.of(classes).map(type -> selectClass(type)).toList())
            .configurationParameters(configuration)
            .build();
    LauncherFactory.create().execute(request, listener);
    return listener.getSummary();
  }
}
