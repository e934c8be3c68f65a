package io.binnacle.apimachinery.metadata;

import io.binnacle.apimachinery.error.DeclaredErrors;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.spi.model.KubernetesVersion;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/// The declarative validation of the types that many kinds contain: metadata, conditions and
/// tolerations. Each of its rules repeats another one, so it rewords the errors of those.
public final class SharedDeclaredRules {
  private static final String CONDITION = "status\\.(.+\\.)?conditions\\[\\d+]\\.";

  /// @param problem how the other rule's error ends; empty for any
  /// @param reworded returns the declared rule's error
  private record Rule(
      Pattern path, FieldError.Type type, String problem, UnaryOperator<FieldError> reworded) {
    Rule(String path, FieldError.Type type, String problem, UnaryOperator<FieldError> reworded) {
      this(Pattern.compile(path), type, problem, reworded);
    }

    boolean repeats(FieldError error) {
      return error.type() == type
          && error.body().endsWith(problem)
          && path.matcher(error.path()).matches();
    }
  }

  /// In the order of the fields in the Go type.
  private static final List<Rule> OF_METADATA =
      List.of(
          new Rule(
              "metadata\\.(uid|creationTimestamp|deletionTimestamp|deletionGracePeriodSeconds)",
              FieldError.Type.INVALID,
              "field is immutable",
              error -> FieldError.invalid(error.path(), "null", "field is immutable")),
          new Rule(
              "metadata\\.generation",
              FieldError.Type.INVALID,
              "greater than or equal to 0",
              error -> error),
          new Rule(
              "metadata\\.ownerReferences\\[\\d+]\\.(apiVersion|kind|name|uid)",
              FieldError.Type.REQUIRED,
              "",
              SharedDeclaredRules::withoutDetail),
          new Rule(
              "metadata\\.managedFields\\[\\d+]\\.operation",
              FieldError.Type.REQUIRED,
              "",
              SharedDeclaredRules::withoutDetail),
          new Rule(
              "metadata\\.managedFields\\[\\d+]\\.operation",
              FieldError.Type.NOT_SUPPORTED,
              "",
              error -> error));

  private static final List<Rule> OF_CONTENT =
      List.of(
          new Rule(
              "(.+\\.)?spec\\.tolerations\\[\\d+]\\.key",
              FieldError.Type.INVALID,
              "",
              error -> error),
          new Rule(
              CONDITION + "(type|status|lastTransitionTime|reason)",
              FieldError.Type.REQUIRED,
              "",
              SharedDeclaredRules::withoutDetail),
          new Rule(
              CONDITION + "status",
              FieldError.Type.NOT_SUPPORTED,
              "\"False\", \"True\", \"Unknown\"",
              error -> error),
          new Rule(
              CONDITION + "observedGeneration",
              FieldError.Type.INVALID,
              "equal to zero",
              error ->
                  new FieldError(error.type(), error.path(), error.body().replace("zero", "0"))));

  private SharedDeclaredRules() {}

  /// Returns the declared errors of an object's metadata, which come before those of its kind.
  public static List<FieldError> ofMetadata(List<FieldError> errors) {
    return OF_METADATA.stream()
        .flatMap(rule -> errors.stream().filter(rule::repeats).map(rule.reworded()))
        .distinct()
        .toList();
  }

  /// Returns the errors of one check of metadata that applies the declared rules itself.
  public static List<FieldError> appliedToMetadata(
      KubernetesVersion version, List<FieldError> errors) {
    return errors.isEmpty() || !VersionChange.DECLARED_METADATA_RULES.isIn(version)
        ? errors
        : DeclaredErrors.merge(errors, ofMetadata(errors), UnaryOperator.identity());
  }

  /// Returns the declared errors of an object's tolerations and conditions.
  public static List<FieldError> ofContent(List<FieldError> errors) {
    return errors.stream()
        .flatMap(
            error ->
                OF_CONTENT.stream()
                    .filter(rule -> rule.repeats(error))
                    .map(rule -> rule.reworded().apply(error)))
        .distinct()
        .toList();
  }

  private static FieldError withoutDetail(FieldError error) {
    return FieldError.required(error.path(), "");
  }
}
