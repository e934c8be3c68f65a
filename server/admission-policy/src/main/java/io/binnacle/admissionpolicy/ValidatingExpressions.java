package io.binnacle.admissionpolicy;

import io.binnacle.apimachinery.cache.BoundedCache;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The compiled expressions of a ValidatingAdmissionPolicy. Immutable and thread-safe.
record ValidatingExpressions(
    SharedExpressions shared, List<Validation> validations, List<Annotation> annotations) {

  /// A condition that requests must meet.
  ///
  /// @param message the message for clients whose request does not meet the condition; may be empty
  /// @param messageExpression makes the message for a request
  /// @param reason the reason in the response, such as `Invalid`
  record Validation(
      CompiledExpression condition,
      String message,
      Optional<CompiledExpression> messageExpression,
      String reason) {}

  /// An annotation for the audit event.
  record Annotation(String key, CompiledExpression value) {}

  private static final BoundedCache<CompiledPolicyKey, ValidatingExpressions> SHARED =
      BoundedCache.whileReferenced();

  /// Compiles the `spec` of a policy, unless the same one is in use in this process.
  static ValidatingExpressions of(KubernetesVersion version, ObjectValue spec) {
    return SHARED.getWithoutWaiting(
        CompiledPolicyKey.of(version, spec), () -> compile(version, spec));
  }

  private static ValidatingExpressions compile(KubernetesVersion version, ObjectValue spec) {
    ExpressionCompiler compiler = new ExpressionCompiler(version, spec);
    List<Validation> validations = new ArrayList<>();
    for (ObjectValue validation : spec.objects("validations")) {
      boolean hasMessageExpression = !validation.text("messageExpression").orElse("").isEmpty();
      validations.add(
          new Validation(
              compiler.compileValidation(validation),
              validation.text("message").orElse(""),
              hasMessageExpression
                  ? Optional.of(compiler.compileMessage(validation))
                  : Optional.empty(),
              validation.text("reason").orElse("Invalid")));
    }
    List<Annotation> annotations = new ArrayList<>();
    for (ObjectValue annotation : spec.objects("auditAnnotations")) {
      annotations.add(
          new Annotation(
              annotation.text("key").orElse(""), compiler.compileAnnotation(annotation)));
    }
    return new ValidatingExpressions(
        compiler.shared(), List.copyOf(validations), List.copyOf(annotations));
  }
}
