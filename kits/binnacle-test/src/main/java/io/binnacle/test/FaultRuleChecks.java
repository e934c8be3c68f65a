package io.binnacle.test;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Reports the fault rules of a test that matched no request, or only built-in controllers.
final class FaultRuleChecks {
  /// The JUnit configuration parameter that makes unmatched rules a failure in all tests.
  private static final String FAIL = "binnacle.test.failOnUnmatchedRules";

  private FaultRuleChecks() {}

  /// Prints a warning, or fails if the test asks for that.
  ///
  /// @param owner the test or class at whose end the control plane is closed
  static void check(ControlPlane controlPlane, ExtensionContext owner) {
    String source = nameOf(owner);
    controlPlane.ruleWarnings().forEach(warning -> warn(source, warning));
    Optional<String> message = message(controlPlane.unmatchedRules());
    if (message.isEmpty()) {
      return;
    }
    boolean fails =
        TestSettings.of(owner).annotation().failOnUnmatchedRules()
            || owner.getConfigurationParameter(FAIL, Boolean::parseBoolean).orElse(false);
    // A test that has failed or was skipped may not have reached its requests.
    if (fails && owner.getExecutionException().isEmpty()) {
      throw new AssertionError(message.get());
    }
    warn(source, message.get());
  }

  /// Prints a warning if there are such rules.
  static void warn(ControlPlane controlPlane) {
    controlPlane.ruleWarnings().forEach(warning -> warn("ControlPlane", warning));
    message(controlPlane.unmatchedRules()).ifPresent(message -> warn("ControlPlane", message));
  }

  static String nameOf(ExtensionContext owner) {
    return owner.getRequiredTestClass().getSimpleName()
        + owner.getTestMethod().map(method -> "." + method.getName()).orElse("");
  }

  static void warn(String source, String message) {
    System.err.println("WARNING: " + source + ": " + message);
  }

  private static Optional<String> message(List<String> rules) {
    return rules.isEmpty()
        ? Optional.empty()
        : Optional.of("no request matched the fault rule " + String.join("\nor the rule ", rules));
  }
}
