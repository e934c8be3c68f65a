package io.binnacle.audit;

/// An event with its JSON, which is encoded once for all backends.
final class EncodedEvent {
  private final AuditEvent event;
  private final byte[] json;

  private EncodedEvent(AuditEvent event, byte[] json) {
    this.event = event;
    this.json = json;
  }

  static EncodedEvent of(AuditEvent event) {
    return new EncodedEvent(event.withoutObjects(), event.json());
  }

  /// The event without the objects, which are in its JSON.
  AuditEvent event() {
    return event;
  }

  /// The event in JSON, which must not be modified.
  byte[] json() {
    return json;
  }
}
