package io.binnacle.embeddedserver.control;

/// Why a request to the control API fails: its HTTP status and the message for the client.
final class ControlError extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final int status;

  ControlError(int status, String message) {
    super(message, null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
    this.status = status;
  }

  static ControlError badRequest(String message) {
    return new ControlError(400, message);
  }

  static ControlError notFound(String message) {
    return new ControlError(404, message);
  }

  Reply reply() {
    return Reply.error(status, String.valueOf(getMessage()));
  }
}
