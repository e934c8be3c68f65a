package io.binnacle.controllermanager.client;

import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;

/// Decodes the `Status` in the response to a failed request.
final class StatusDecoder {
  private StatusDecoder() {}

  static Status decode(int code, ObjectValue body) {
    Optional<Status.Details> details = body.object("details").map(StatusDecoder::details);
    return new Status(
        code,
        body.text("reason").orElse(""),
        body.text("message").orElse("the server responded with status " + code),
        details);
  }

  private static Status.Details details(ObjectValue details) {
    List<Status.Cause> causes =
        details.objects("causes").stream().map(StatusDecoder::cause).toList();
    return new Status.Details(
        details.text("name").orElse(""),
        details.text("group").orElse(""),
        details.text("kind").orElse(""),
        details.text("uid").orElse(""),
        causes,
        details.integer("retryAfterSeconds").orElse(0L).intValue());
  }

  private static Status.Cause cause(ObjectValue cause) {
    return new Status.Cause(
        cause.text("reason").orElse(""),
        cause.text("message").orElse(""),
        cause.text("field").orElse(""));
  }

  /// Returns the kind of error, by which plugins decide whether to retry.
  static ErrorKind errorKind(Status status) {
    return switch (status.code()) {
      case 409 -> ErrorKind.CONFLICT;
      case 429, 503 -> ErrorKind.UNAVAILABLE;
      case 504 -> ErrorKind.INDETERMINATE;
      case 507 -> ErrorKind.EXHAUSTED;
      default -> status.code() < 500 ? ErrorKind.CALLER : ErrorKind.INTERNAL;
    };
  }
}
