package io.binnacle.admissionpolicy;

import java.time.Duration;
import java.util.List;

/// The result of evaluating a ValidatingAdmissionPolicy for a request.
///
/// @param denials the validations that the request does not meet
/// @param annotations the annotations for the audit event
/// @param failures why annotations could not be evaluated. They deny the request, whatever the
///   `validationActions` are
record ValidatingResult(
    List<Denial> denials, List<AuditAnnotation> annotations, List<Denial> failures) {
  static final ValidatingResult ALLOWED = new ValidatingResult(List.of(), List.of(), List.of());

  /// A validation that the request does not meet.
  ///
  /// @param index the position of the validation
  /// @param reason the reason in the response, such as `Forbidden`
  /// @param duration how long its evaluation took
  record Denial(int index, String message, String reason, Duration duration) {}

  record AuditAnnotation(String key, String value) {}
}
