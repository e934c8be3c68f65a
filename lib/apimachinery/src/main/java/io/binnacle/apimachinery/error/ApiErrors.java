package io.binnacle.apimachinery.error;

import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.Status;
import java.util.List;
import java.util.Optional;

/// Makes the errors of the API, each with the code, reason, message and details of apimachinery's
/// `api/errors`.
public final class ApiErrors {
  /// The value of `retryAfterSeconds` for a response without a `Retry-After` header.
  public static final int NO_RETRY_AFTER = 0;

  private ApiErrors() {}

  public static ApiException notFound(GroupVersionResource resource, String name) {
    return aboutResource(404, "NotFound", describe(resource, name) + " not found", resource, name);
  }

  /// A path or a resource that is not served.
  public static ApiException resourceNotServed() {
    return withEmptyDetails(404, "NotFound", "the server could not find the requested resource");
  }

  public static ApiException alreadyExists(GroupVersionResource resource, String name) {
    return aboutResource(
        409, "AlreadyExists", describe(resource, name) + " already exists", resource, name);
  }

  /// Every name that was generated from `generateName` is taken, or an object with both `name` and
  /// `generateName` has a name that is taken.
  public static ApiException nameNotGenerated(GroupVersionResource resource, String name) {
    return new ApiException(
        new Status(
            409,
            "AlreadyExists",
            describe(resource, name)
                + " already exists, the server was not able to generate a unique name for the"
                + " object",
            Optional.of(
                new Status.Details(
                    name, resource.group(), resource.resource(), "", List.of(), 1))));
  }

  /// The object was modified since the client read it.
  public static ApiException modified(GroupVersionResource resource, String name) {
    return conflict(
        resource,
        name,
        "the object has been modified; please apply your changes to the latest version and try"
            + " again");
  }

  public static ApiException conflict(GroupVersionResource resource, String name, String why) {
    return aboutResource(
        409,
        "Conflict",
        "Operation cannot be fulfilled on " + describe(resource, name) + ": " + why,
        resource,
        name);
  }

  public static ApiException forbidden(GroupVersionResource resource, String name, String why) {
    String what = name.isEmpty() ? resource.qualifiedResource() : describe(resource, name);
    return aboutResource(403, "Forbidden", what + " is forbidden: " + why, resource, name);
  }

  public static ApiException unauthorized() {
    return withoutDetails(401, "Unauthorized", "Unauthorized");
  }

  public static ApiException badRequest(String message) {
    return withoutDetails(400, "BadRequest", message);
  }

  public static ApiException invalid(GroupVersionKind kind, String name, List<FieldError> found) {
    FieldErrorList limited = new FieldErrorList();
    limited.addAll(found);
    List<FieldError> errors = limited.toList();
    String what = kind.qualifiedKind() + " " + FieldError.quote(name) + " is invalid";
    return new ApiException(
        new Status(
            422,
            "Invalid",
            errors.isEmpty() ? what : what + ": " + FieldError.aggregate(errors),
            Optional.of(
                new Status.Details(
                    name,
                    kind.group(),
                    kind.kind(),
                    "",
                    errors.stream().map(FieldError::toCause).toList(),
                    0))));
  }

  public static ApiException methodNotSupported(GroupVersionResource resource, String verb) {
    return aboutResource(
        405,
        "MethodNotAllowed",
        verb + " is not supported on resources of kind \"" + resource.qualifiedResource() + "\"",
        resource,
        "");
  }

  /// The path is served, but not with this method.
  public static ApiException methodNotAllowed() {
    return withEmptyDetails(
        405, "MethodNotAllowed", "the server does not allow this method on the requested resource");
  }

  public static ApiException notAcceptable(List<String> accepted) {
    return notAcceptable(
        "only the following media types are accepted: " + String.join(", ", accepted));
  }

  /// The requested representation cannot be produced.
  public static ApiException notAcceptable(String message) {
    return withoutDetails(406, "NotAcceptable", message);
  }

  public static ApiException unsupportedMediaType(List<String> accepted) {
    return withoutDetails(
        415,
        "UnsupportedMediaType",
        "the body of the request was in an unknown format - accepted media types include: "
            + String.join(", ", accepted));
  }

  public static ApiException tooLarge(String message) {
    return withoutDetails(413, "RequestEntityTooLarge", message);
  }

  /// The requested resourceVersion is compacted; the client must list again.
  public static ApiException expired(String message) {
    return withoutDetails(410, "Expired", message);
  }

  /// An error without a reason: upstream's response to a Go error that is no API error.
  public static ApiException withoutReason(String message) {
    return withoutDetails(500, "", message);
  }

  /// Escapes a message that contains input of the client, so that no browser interprets it as HTML.
  public static String escapeHtml(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
  }

  public static ApiException internal(String message) {
    List<Status.Cause> causes = List.of(new Status.Cause("", message, ""));
    return withCauses(
        500, "InternalError", "Internal error occurred: " + message, causes, NO_RETRY_AFTER);
  }

  public static ApiException internal(String message, Throwable cause) {
    return new ApiException(internal(message).status(), cause);
  }

  /// Returns the error for a stored object that cannot be decrypted.
  public static ApiException undecryptable(String message) {
    return new ApiException(internal(message).status(), FailureSource.ENCRYPTION);
  }

  /// Nothing was changed; the client may retry.
  public static ApiException unavailable(String message, int retryAfterSeconds) {
    return retryable(503, "ServiceUnavailable", message, retryAfterSeconds);
  }

  /// A timeout; nothing was changed.
  public static ApiException timeout(String message, int retryAfterSeconds) {
    return retryable(504, "Timeout", "Timeout: " + message, retryAfterSeconds);
  }

  /// It is unknown whether the request was carried out. The response has no `Retry-After`, since
  /// clients would repeat the request without checking its outcome.
  public static ApiException outcomeUnknown(String message) {
    return retryable(504, "Timeout", "Timeout: " + message, NO_RETRY_AFTER);
  }

  /// The timeout of the whole request has passed. Its outcome is unknown.
  public static ApiException requestTimedOut() {
    return outcomeUnknown("request did not complete within the allotted timeout");
  }

  public static ApiException tooManyRequests(String message, int retryAfterSeconds) {
    return retryable(429, "TooManyRequests", message, retryAfterSeconds);
  }

  private static ApiException retryable(
      int code, String reason, String message, int retryAfterSeconds) {
    return withCauses(code, reason, message, List.of(), retryAfterSeconds);
  }

  /// An error with causes in its details.
  ///
  /// @param retryAfterSeconds the seconds to wait before a retry, or [#NO_RETRY_AFTER]
  public static ApiException withCauses(
      int code, String reason, String message, List<Status.Cause> causes, int retryAfterSeconds) {
    return new ApiException(
        new Status(
            code,
            reason,
            message,
            Optional.of(new Status.Details("", "", "", "", causes, retryAfterSeconds))));
  }

  /// An error with `details: {}`, which upstream sends with some errors.
  public static ApiException withEmptyDetails(int code, String reason, String message) {
    return withCauses(code, reason, message, List.of(), NO_RETRY_AFTER);
  }

  private static ApiException withoutDetails(int code, String reason, String message) {
    return new ApiException(Status.failure(code, reason, message));
  }

  private static ApiException aboutResource(
      int code, String reason, String message, GroupVersionResource resource, String name) {
    return new ApiException(
        new Status(
            code,
            reason,
            message,
            Optional.of(Status.Details.of(name, resource.group(), resource.resource()))));
  }

  /// Returns the words for an object in messages, e.g. `pods "web"`.
  private static String describe(GroupVersionResource resource, String name) {
    return resource.qualifiedResource() + " " + FieldError.quote(name);
  }

  /// Returns the error for a path that nothing serves.
  public static ApiException pageNotFound() {
    return new ApiException(Status.failure(404, "NotFound", "404 page not found"));
  }
}
