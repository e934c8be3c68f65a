package io.binnacle.validate;

import io.binnacle.manifests.ManifestObject;
import io.binnacle.manifests.ManifestProblem;
import io.binnacle.manifests.ManifestProblem.Severity;

/// What a request was about: an object of the manifests, or something that a controller creates for
/// it.
///
/// @param template the path from which the dependent's fields come; empty for the object's root
/// @param dependents such as `Pods`; empty for the object itself
/// @param condition when the dependents are created, such as `once it is resumed`; empty for now
record Subject(ManifestObject object, String template, String dependents, String condition) {
  static Subject of(ManifestObject object) {
    return new Subject(object, "", "", "");
  }

  /// @param path below the template of this subject
  Subject dependent(String kinds, String path) {
    return new Subject(object, below(path), kinds, condition);
  }

  Subject postponedIf(boolean isPostponed, String until) {
    return isPostponed && condition.isEmpty()
        ? new Subject(object, template, dependents, until)
        : this;
  }

  boolean isDependent() {
    return !dependents.isEmpty();
  }

  /// What is not created yet fails no installation, so its errors are warnings.
  ManifestProblem problem(Severity severity, String field, String message) {
    if (!isDependent()) {
      return object.problem(severity, field, message);
    }
    boolean isPostponed = severity == Severity.ERROR && !condition.isEmpty();
    return object.problem(
        isPostponed ? Severity.WARNING : severity,
        below(field),
        "its " + dependents + (isPostponed ? ", " + condition : "") + ": " + message);
  }

  private String below(String path) {
    return template.isEmpty() || path.isEmpty() ? template + path : template + "." + path;
  }
}
