package io.binnacle.test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Writes the requests and events of a failed test to a file. An instance is the suppressed
/// exception by which the printed failure names that file.
final class FailureReport extends Exception {
  private static final long serialVersionUID = 1;

  private static final String NAME = "binnacle-test";

  /// The exception by which a running test tells JUnit that it is skipped.
  private static final String ABORTED = "org.opentest4j.TestAbortedException";

  private FailureReport(String message) {
    super(message, null, false, false);
  }

  static void add(Throwable failure, ExtensionContext test, ControlPlane controlPlane) {
    if (failure.getClass().getName().equals(ABORTED)) {
      return;
    }
    FailureReport report;
    try {
      Path file = folder().resolve(name(test));
      Files.createDirectories(file.getParent());
      Files.writeString(file, controlPlane.timeline());
      report = new FailureReport("requests and events of this test: " + file.toAbsolutePath());
    } catch (IOException | RuntimeException e) {
      report = new FailureReport("cannot write the requests and events of this test: " + e);
    }
    failure.addSuppressed(report);
  }

  /// Returns a folder in the build's output, which CI jobs keep and `clean` deletes. If there is
  /// none, creates a temporary folder with a random name: in a directory that all users can write,
  /// another user could have prepared one with a fixed name.
  private static Path folder() throws IOException {
    for (String build : List.of("target", "build")) {
      if (Files.isDirectory(Path.of(build))) {
        return Path.of(build, NAME);
      }
    }
    return Files.createTempDirectory(NAME + "-");
  }

  /// Returns the name of the file: the test's class and method, with the number of the invocation
  /// if there are several.
  private static String name(ExtensionContext test) {
    String id = test.getUniqueId();
    int number = id.lastIndexOf("-invocation:#");
    return test.getRequiredTestClass().getName()
        + "."
        + test.getRequiredTestMethod().getName()
        + (number < 0 ? "" : "-" + id.substring(number).replaceAll("\\D", ""))
        + ".txt";
  }
}
