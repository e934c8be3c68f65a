package io.binnacle.apimachinery.error;

import io.binnacle.spi.model.Status;

/// Makes the Status for an error response of another server that does not contain one, as
/// apimachinery's `NewGenericServerResponse`.
public final class ServerResponseErrors {
  private ServerResponseErrors() {}

  /// @param method the method of the request
  /// @param text the body of the response, or `unknown` if it is not text
  public static Status of(int code, String method, String text) {
    return switch (code) {
      case 400 ->
          Status.failure(
              code, "BadRequest", "the server rejected our request for an unknown reason");
      case 401 ->
          Status.failure(
              code, "Unauthorized", "the server has asked for the client to provide credentials");
      case 403 -> Status.failure(code, "Forbidden", text);
      case 404 ->
          Status.failure(code, "NotFound", "the server could not find the requested resource");
      case 405 ->
          Status.failure(
              code,
              "MethodNotAllowed",
              "the server does not allow this method on the requested resource");
      case 406 ->
          Status.failure(
              code,
              "NotAcceptable",
              text.isEmpty() || text.equals("unknown")
                  ? "the server was unable to respond with a content type that the client supports"
                  : text);
      case 409 ->
          Status.failure(
              code,
              method.equals("POST") ? "AlreadyExists" : "Conflict",
              "the server reported a conflict");
      case 415 -> Status.failure(code, "UnsupportedMediaType", text);
      case 422 ->
          Status.failure(
              code, "Invalid", "the server rejected our request due to an error in our request");
      case 429 ->
          Status.failure(
              code,
              "TooManyRequests",
              "the server has received too many requests and has asked us to try again later");
      case 503 ->
          Status.failure(
              code, "ServiceUnavailable", "the server is currently unable to handle the request");
      case 504 ->
          Status.failure(
              code,
              "Timeout",
              "the server was unable to return a response in the time allotted, but may still be"
                  + " processing the request");
      default ->
          code >= 500
              ? Status.failure(
                  code,
                  "InternalError",
                  "an error on the server ("
                      + FieldError.quote(text)
                      + ") has prevented the request from succeeding")
              : Status.failure(
                  code,
                  "",
                  "the server responded with the status code "
                      + code
                      + " but did not return more information");
    };
  }
}
