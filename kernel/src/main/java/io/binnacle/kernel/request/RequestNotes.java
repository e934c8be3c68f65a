package io.binnacle.kernel.request;

import io.binnacle.kernel.access.AuthenticationContext;
import io.binnacle.kernel.audit.AuditTrail;
import io.binnacle.kernel.operation.Warnings;

/// The warnings, and what the audit log records, that are collected while a request is processed.
///
/// @param warnings the `Warning` headers of the response
/// @param audit records the request in the audit log
public record RequestNotes(Warnings warnings, AuditTrail audit) implements AuthenticationContext {
  public RequestNotes() {
    this(new Warnings(), AuditTrail.NONE);
  }

  @Override
  public void warn(String text) {
    warnings.add(text);
  }

  @Override
  public void annotateAudit(String key, String value) {
    audit.annotate(key, value);
  }
}
