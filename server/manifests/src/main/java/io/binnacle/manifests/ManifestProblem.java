package io.binnacle.manifests;

import io.binnacle.spi.ErrorKind;
import java.nio.file.Path;
import java.util.function.Consumer;

/// An error, a warning, or something that could not be checked in a manifest.
///
/// @param object such as `Pod "web"`; empty if the problem is not about one object
/// @param field such as `spec.ports[0].name`; empty if the problem is not about one field
public record ManifestProblem(
    Severity severity, Place place, String object, String field, String message) {
  /// The limit for the syntax of a file, and for each check of an object. Finding the line of an
  /// error can take time in proportion to the file's length.
  public static final int MAX_ERRORS = 100;

  public enum Severity {
    ERROR,
    WARNING,
    /// A part of an object was not checked, or only under an assumption.
    UNCHECKED,
    /// There is no verdict on an object.
    INCOMPLETE
  }

  /// @param line counted from 1; 0 for the whole file
  /// @param template the file from which Helm rendered the document; empty if that is unknown
  public record Place(String file, int line, String template) {
    static Place of(String file) {
      return new Place(file, 0, "");
    }

    @Override
    public String toString() {
      return line == 0 ? file : file + ":" + line;
    }
  }

  /// Receives the problems of a reader, which continues with the next document unless this throws.
  @FunctionalInterface
  public interface Handler {
    void report(ManifestProblem problem) throws ManifestException;

    /// Receives the error for a document that does not even look like a manifest.
    default void reportForeign(ManifestProblem problem) throws ManifestException {
      report(problem);
    }

    static Handler failingAtFirstError(Consumer<String> warnings) {
      return problem -> {
        if (problem.isError()) {
          throw new ManifestException(ErrorKind.CALLER, problem);
        }
        warnings.accept(problem.toString());
      };
    }
  }

  static ManifestProblem error(Place place, String message) {
    return new ManifestProblem(Severity.ERROR, place, "", "", message);
  }

  static ManifestProblem warning(Place place, String message) {
    return new ManifestProblem(Severity.WARNING, place, "", "", message);
  }

  public static ManifestProblem warning(Path path, String message) {
    return warning(Place.of(path.toString()), message);
  }

  public boolean isError() {
    return severity == Severity.ERROR;
  }

  /// Returns the object and the message.
  public String description() {
    return object.isEmpty() ? message : object + ": " + message;
  }

  @Override
  public String toString() {
    return place + ": " + description();
  }
}
