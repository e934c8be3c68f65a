package io.binnacle.test;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Reports the fault rules of a test that matched no request, or only built-in controllers.
final class FaultRuleChecks {
  /// The JUnit configuration parameter or system property that lets all tests have unmatched rules.
  private static final String FAIL = "binnacle.test.failOnUnmatchedRules";

  private FaultRuleChecks() {}

  /// Fails, or prints a warning if the test asks for that.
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
            && !owner.getConfigurationParameter(FAIL).orElse("").equals("false");
    // A test that has failed or was skipped may not have reached its requests.
    if (fails && owner.getExecutionException().isEmpty()) {
      throw new AssertionError(
          message.get()
              + "\nTo allow that, call matched() on the rule, or set @BinnacleTest(failOnUnmatchedRules = false).");
    }
    warn(source, message.get());
  }

  /// Checks a control plane that the test has started itself.
  static void check(ControlPlane controlPlane) {
    controlPlane.ruleWarnings().forEach(warning -> warn("ControlPlane", warning));
    Optional<String> message = message(controlPlane.unmatchedRules());
    if (message.isPresent() && !System.getProperty(FAIL, "").equals("false")) {
      throw new AssertionError(
          message.get()
              + "\nTo allow that, call matched() on the rule, or set -D"
              + FAIL
              + "=false.");
    }
    message.ifPresent(text -> warn("ControlPlane", text));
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
