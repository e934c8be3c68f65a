package io.binnacle.test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.TestAbortedException;

/// The file with the requests and events of a failed test, and its cluster if that is to be kept.
/// Not thread-safe.
final class FailureReport {
  private static final String NAME = "binnacle-test";
  private static final Pattern INVOCATION = Pattern.compile("-invocation:#(\\d+)");
  private static final String CONTENT = "requests and events of this test: ";

  private static final String KEEP_VARIABLE = "BINNACLE_KEEP_FAILED";

  private final ExtensionContext test;
  private boolean isKept;
  private Optional<Path> file = Optional.empty();

  /// The suppressed exception by which a printed failure names the file.
  private static final class Location extends Exception {
    private static final long serialVersionUID = 1;

    Location(String message) {
      super(message, null, false, false);
    }
  }

  FailureReport(ExtensionContext test) {
    this.test = test;
  }

  /// Returns a copy of a failed assertion whose message names the file, since Maven's summary shows
  /// nothing but the message. Returns other failures as they are: they cannot be copied faithfully.
  Throwable nameInMessage(Throwable failure) {
    if (failure.getClass() != AssertionError.class
        && failure.getClass() != AssertionFailedError.class) {
      return failure;
    }
    String message;
    try {
      message = Objects.toString(failure.getMessage(), "") + "\n" + CONTENT + file();
    } catch (IOException e) {
      // [#add] reports this.
      return failure;
    }
    Throwable copy = withMessage(failure, message);
    copy.setStackTrace(failure.getStackTrace());
    Stream.of(failure.getSuppressed()).forEach(copy::addSuppressed);
    return copy;
  }

  private static Throwable withMessage(Throwable failure, String message) {
    if (!(failure instanceof AssertionFailedError failed)) {
      return new AssertionError(message, failure.getCause());
    }
    return failed.isExpectedDefined() && failed.isActualDefined()
        ? new AssertionFailedError(
            message, failed.getExpected(), failed.getActual(), failed.getCause())
        : new AssertionFailedError(message, failed.getCause());
  }

  /// Writes the file, and adds its name to a failure.
  void add(Throwable failure, ControlPlane controlPlane) {
    if (failure instanceof TestAbortedException) {
      return;
    }
    try {
      Files.createDirectories(file().getParent());
      Files.writeString(file(), controlPlane.report());
      failure.addSuppressed(new Location(CONTENT + file()));
    } catch (IOException | RuntimeException e) {
      failure.addSuppressed(new Location("cannot write the " + CONTENT + e));
    }
  }

  /// If the environment asks for it, saves the cluster and prints how to open it. Only the first
  /// call does so, which is the closest to the failure.
  void keepCluster(Throwable failure, ControlPlane controlPlane) {
    boolean isWanted = System.getenv().getOrDefault(KEEP_VARIABLE, "").matches("1|true");
    if (!isWanted || isKept || failure instanceof TestAbortedException) {
      return;
    }
    isKept = true;
    try {
      Path folder = Files.createDirectories(file().getParent());
      Path directory = Files.createTempDirectory(folder, name(test) + "-");
      System.err.print(controlPlane.keep(directory));
    } catch (IOException | RuntimeException e) {
      failure.addSuppressed(new Location("cannot keep the cluster: " + e));
    }
  }

  private Path file() throws IOException {
    if (file.isEmpty()) {
      file = Optional.of(folder().resolve(name(test) + ".txt").toAbsolutePath());
    }
    return file.get();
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

  /// Returns the name for files: the test's class and method, with the numbers of the invocations
  /// if the class or the method has several.
  private static String name(ExtensionContext test) {
    String numbers =
        INVOCATION
            .matcher(test.getUniqueId())
            .results()
            .map(found -> "-" + found.group(1))
            .collect(Collectors.joining());
    return test.getRequiredTestClass().getName()
        + "."
        + test.getRequiredTestMethod().getName()
        + numbers;
  }
}
