package io.binnacle.test;

import io.binnacle.embedded.AnalysisReport;
import io.binnacle.embedded.ControlPlaneException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Analyzes the control plane of each test, if `BINNACLE_ANALYZE` or the JUnit configuration
/// parameter `binnacle.test.analyze` is `warn` or `fail`.
final class TestAnalysis {
  private static final String VARIABLE = "BINNACLE_ANALYZE";
  private static final String PARAMETER = "binnacle.test.analyze";

  private TestAnalysis() {}

  static boolean isEnabled(ExtensionContext owner) {
    return !mode(owner).isEmpty();
  }

  /// Prints the findings, or fails.
  ///
  /// @param owner the test or class at whose end the control plane is closed
  static void check(ControlPlane controlPlane, ExtensionContext owner) {
    if (!isEnabled(owner)) {
      return;
    }
    AnalysisReport report = controlPlane.analysis();
    String message = "the analysis found:\n" + report.text();
    if (report.problems() > 0 && mode(owner).equals("fail")) {
      throw new AssertionError(message);
    }
    if (!report.text().isEmpty()) {
      FaultRuleChecks.warn(FaultRuleChecks.nameOf(owner), message);
    }
  }

  private static String mode(ExtensionContext owner) {
    Optional<String> parameter = owner.getConfigurationParameter(PARAMETER);
    String mode = parameter.orElse(System.getenv().getOrDefault(VARIABLE, ""));
    if (!List.of("", "warn", "fail").contains(mode)) {
      throw new ControlPlaneException(
          (parameter.isPresent() ? PARAMETER : VARIABLE)
              + ": \""
              + mode
              + "\" is not warn or fail");
    }
    return mode;
  }
}
