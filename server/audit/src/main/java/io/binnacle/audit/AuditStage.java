package io.binnacle.audit;

import java.util.Optional;
import java.util.stream.Stream;

/// The stages of a request, each of which has an event of its own.
enum AuditStage {
  REQUEST_RECEIVED("RequestReceived"),
  /// The headers of the response are about to be sent. Only for watches and other long-running
  /// requests, and for those that are refused before authentication ends.
  RESPONSE_STARTED("ResponseStarted"),
  RESPONSE_COMPLETE("ResponseComplete"),
  PANIC("Panic");

  private final String word;

  AuditStage(String word) {
    this.word = word;
  }

  /// The stage as the audit policy and the events name it.
  String word() {
    return word;
  }

  static Optional<AuditStage> of(String word) {
    return Stream.of(values()).filter(stage -> stage.word.equals(word)).findFirst();
  }
}
