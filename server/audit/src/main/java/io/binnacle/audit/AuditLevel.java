package io.binnacle.audit;

import java.util.Optional;
import java.util.stream.Stream;

/// How much of a request is recorded. Each level includes those before it.
enum AuditLevel {
  NONE("None"),
  METADATA("Metadata"),
  REQUEST("Request"),
  REQUEST_RESPONSE("RequestResponse");

  private final String word;

  AuditLevel(String word) {
    this.word = word;
  }

  /// The level as the audit policy and the events name it.
  String word() {
    return word;
  }

  boolean includes(AuditLevel other) {
    return compareTo(other) >= 0;
  }

  static Optional<AuditLevel> of(String word) {
    return Stream.of(values()).filter(level -> level.word.equals(word)).findFirst();
  }
}
