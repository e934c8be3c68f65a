package io.binnacle.validate;

import io.binnacle.manifests.ManifestLoader;
import io.binnacle.manifests.ManifestProblem;
import io.binnacle.manifests.ManifestProblem.Severity;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.model.Status;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Turns a server's responses into problems, each of which it keeps once. Confined to one thread.
final class ProblemCollector {
  private static final Pattern FIELD_OF_WARNING =
      Pattern.compile("((?:spec|metadata|data|template)[.\\[]\\S*): ");
  private static final Pattern FORBIDDEN = Pattern.compile("^\\S+ \"[^\"]*\" is forbidden: ");

  /// Rejections for lack of an object that the user's cluster may have.
  private static final Pattern DEPENDS_ON_CLUSTER =
      Pattern.compile(
          "failed to configure binding: no params found|failed to find resource referenced by paramKind|^only dynamically provisioned pvc can be resized");

  private final Set<ManifestProblem> problems = new LinkedHashSet<>();

  private final BiFunction<Subject, String, Optional<String>> whyInconclusive;

  /// Takes every rejection as an error.
  ProblemCollector() {
    this((_, _) -> Optional.empty());
  }

  /// @param whyInconclusive see [UnknownCluster#whyInconclusive]
  ProblemCollector(BiFunction<Subject, String, Optional<String>> whyInconclusive) {
    this.whyInconclusive = whyInconclusive;
  }

  List<ManifestProblem> problems() {
    return List.copyOf(problems);
  }

  void add(ManifestProblem problem) {
    problems.add(problem);
  }

  void addRejection(Subject subject, ApiFailure failure) {
    List<Status.Cause> causes =
        failure.status().details().map(Status.Details::causes).orElse(List.of());
    if (causes.isEmpty()) {
      // Without the name, which may be random.
      addError(
          subject,
          ManifestLoader.fieldAtFault(failure),
          FORBIDDEN.matcher(failure.status().message()).replaceFirst(""));
    }
    for (Status.Cause cause : causes.stream().limit(ManifestProblem.MAX_ERRORS).toList()) {
      String field = cause.field().equals("<nil>") ? "" : cause.field();
      addError(subject, field, field.isEmpty() ? cause.message() : field + ": " + cause.message());
    }
  }

  private void addError(Subject subject, String field, String message) {
    Optional<String> doubt = whyInconclusive.apply(subject, message);
    if (doubt.isPresent()) {
      add(subject.problem(Severity.INCOMPLETE, field, doubt.get() + ": " + message));
    } else if (DEPENDS_ON_CLUSTER.matcher(message).find()) {
      add(
          subject.problem(
              Severity.UNCHECKED, field, "depends on the cluster's other objects: " + message));
    } else if (message.contains("some validation rules were not checked")) {
      add(
          subject.problem(
              Severity.UNCHECKED, field, "its CEL rules run only when its other errors are fixed"));
    } else {
      add(subject.problem(Severity.ERROR, field, message));
    }
  }

  void addWarning(Subject subject, String warning) {
    Matcher field = FIELD_OF_WARNING.matcher(warning);
    AdmissionPolicies.denial(warning)
        .ifPresentOrElse(
            denial -> addError(subject, "", denial),
            () ->
                add(
                    subject.problem(
                        Severity.WARNING, field.lookingAt() ? field.group(1) : "", warning)));
  }
}
