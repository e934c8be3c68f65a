package io.binnacle.admission.eventrate;

import static io.binnacle.admission.AdmissionRequests.object;

import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.views.core.v1.Event;
import io.binnacle.views.core.v1.ObjectReference;
import java.util.Arrays;
import java.util.Optional;

/// What the Events that share a limit have in common.
enum BucketKey {
  SERVER("Server"),
  NAMESPACE("Namespace"),
  USER("User"),
  SOURCE_AND_OBJECT("SourceAndObject");

  private final String type;

  BucketKey(String type) {
    this.type = type;
  }

  /// Returns the key that a configuration names.
  static Optional<BucketKey> of(String type) {
    return Arrays.stream(values()).filter(key -> key.type.equals(type)).findFirst();
  }

  /// The name in configurations and error messages.
  String type() {
    return type;
  }

  /// Returns the bucket of the Event in a request.
  String of(AdmissionRequest request) {
    return switch (this) {
      case SERVER -> "";
      case NAMESPACE -> request.key().namespace();
      case USER -> request.user().name();
      case SOURCE_AND_OBJECT -> sourceAndObject(request);
    };
  }

  /// The parts follow each other without a separator, as in upstream's messages.
  private static String sourceAndObject(AdmissionRequest request) {
    Event event = object(request, Event.TYPE);
    ObjectReference involved = event.involvedObject();
    return String.join(
        "",
        event.source().component(),
        event.source().host(),
        involved.kind(),
        involved.namespace(),
        involved.name(),
        involved.uid(),
        involved.apiVersion());
  }
}
