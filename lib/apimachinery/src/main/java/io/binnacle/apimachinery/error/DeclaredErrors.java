package io.binnacle.apimachinery.error;

import io.binnacle.apimachinery.hash.SeededHash;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// Combines the errors of upstream's declarative validation with those of its other rules. Pure.
public final class DeclaredErrors {
  private DeclaredErrors() {}

  /// Returns all errors of an object. Those of declared rules come last, and replace the other
  /// errors that report the same problem. One whose words no other error has is a reworded rule,
  /// and replaces all other errors of its type on its field.
  ///
  /// @param servedPath gives declared errors the paths of the version that the client has used
  public static List<FieldError> merge(
      List<FieldError> others, List<FieldError> declared, UnaryOperator<String> servedPath) {
    if (declared.isEmpty()) {
      return others;
    }
    Set<Problem> known = others.stream().map(Problem::of).collect(Collectors.toSet());
    Set<Problem> replaced =
        declared.stream()
            .map(Problem::of)
            .map(problem -> known.contains(problem) ? problem : problem.ofAnyRule())
            .collect(Collectors.toSet());
    List<FieldError> errors = new ArrayList<>(others);
    errors.removeIf(
        error ->
            replaced.contains(Problem.of(error))
                || replaced.contains(Problem.of(error).ofAnyRule()));
    for (FieldError error : declared) {
      errors.add(new FieldError(error.type(), servedPath.apply(error.path()), error.body()));
    }
    return errors;
  }

  /// @param rule tells apart the ways in which one value is invalid or unsupported; empty for other
  ///   types
  private record Problem(FieldError.Type type, String path, String rule) {
    static Problem of(FieldError error) {
      String body = error.body();
      // Declared rules give lengths in bytes.
      String rule =
          error.type() == FieldError.Type.INVALID || error.type() == FieldError.Type.NOT_SUPPORTED
              ? body.substring(body.lastIndexOf(": ") + 1).replace(" characters", " bytes")
              : "";
      return new Problem(error.type(), error.path(), rule);
    }

    Problem ofAnyRule() {
      return new Problem(type, path, "");
    }

    @Override
    public int hashCode() {
      return SeededHash.of(type, path, rule);
    }
  }
}
