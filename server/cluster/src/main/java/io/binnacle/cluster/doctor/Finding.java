package io.binnacle.cluster.doctor;

import java.util.Optional;

/// A problem, and what to do about it.
///
/// @param check the ID of a [Check]; text, because a later release may report others
/// @param subject tells apart the findings of one check, such as the name of a setting or file
/// @param server the server that has the problem; empty if the cluster as a whole has it
/// @param object the cluster-scoped API object that has the problem
/// @param cause the error that the server got, such as that of a call to a webhook
public record Finding(
    String check,
    Severity severity,
    String message,
    String remedy,
    Optional<String> subject,
    Optional<String> server,
    Optional<ObjectReference> object,
    Optional<String> cause) {

  /// An API object, with the field names of Kubernetes' references.
  public record ObjectReference(String apiVersion, String kind, String name) {}

  public Finding about(String newSubject) {
    return new Finding(
        check, severity, message, remedy, Optional.of(newSubject), server, object, cause);
  }

  public Finding onServer(String name) {
    return new Finding(check, severity, message, remedy, subject, Optional.of(name), object, cause);
  }

  public Finding onObject(ObjectReference reference) {
    return new Finding(
        check, severity, message, remedy, subject, server, Optional.of(reference), cause);
  }

  /// @param error empty if it is unknown
  public Finding causedBy(String error) {
    Optional<String> known = Optional.of(error).filter(text -> !text.isEmpty());
    return new Finding(check, severity, message, remedy, subject, server, object, known);
  }

  Finding withoutCause() {
    return causedBy("");
  }

  /// Whether an administrator should act.
  public boolean isProblem() {
    return severity != Severity.INFO;
  }

  /// What stays the same while a problem lasts. Its message may have changing numbers.
  record Identity(
      String check,
      Optional<String> subject,
      Optional<String> server,
      Optional<ObjectReference> object) {}

  Identity identity() {
    return new Identity(check, subject, server, object);
  }
}
