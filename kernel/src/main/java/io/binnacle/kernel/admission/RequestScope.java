package io.binnacle.kernel.admission;

import io.binnacle.spi.storage.Deadline;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// Collects the warnings and audit annotations of a request during admission, and has the request's
/// deadline.
///
/// @param warnings collects warnings for the client
/// @param auditAnnotations collects annotations for the audit event, by key and value
/// @param deadline when the client stops waiting
public record RequestScope(
    Consumer<String> warnings,
    BiConsumer<String, String> auditAnnotations,
    Deadline deadline,
    AdmissionPatchContext patchContext) {

  public RequestScope(
      Consumer<String> warnings, BiConsumer<String, String> auditAnnotations, Deadline deadline) {
    this(warnings, auditAnnotations, deadline, AdmissionPatchContext.NONE);
  }
}
