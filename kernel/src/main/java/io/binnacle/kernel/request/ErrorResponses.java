package io.binnacle.kernel.request;

import io.binnacle.apimachinery.error.FailureSource;
import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.kernel.audit.AuditTrail;
import io.binnacle.kernel.exchange.Header;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.plugin.PluginFailureLog;
import io.binnacle.kernel.rendering.StatusRendering;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Converts exceptions to error responses; no other class does. Thread-safe.
final class ErrorResponses {
  private static final Logger LOG = LoggerFactory.getLogger(ErrorResponses.class);
  private static final List<Header> NO_SNIFFING =
      List.of(new Header("X-Content-Type-Options", "nosniff"));

  private final StatusRendering rendering;
  private final FailedRequestLog failedRequests = new FailedRequestLog(System::nanoTime);

  ErrorResponses(StatusRendering rendering) {
    this.rendering = rendering;
  }

  /// @param audit is told of unexpected errors
  Response of(Throwable failure, RawRequest request, String auditId, AuditTrail audit) {
    if (failure instanceof ApiException apiException) {
      failedRequests.log(apiException, "auditId", auditId);
      return of(apiException, request);
    }
    audit.panicked();
    if (failure instanceof OutOfMemoryError) {
      LOG.atError()
          .setCause(failure)
          .addKeyValue("auditId", auditId)
          .addKeyValue("path", request.path())
          .log("out of memory while handling a request");
      return of(
          ApiErrors.internal("the server ran out of memory while handling the request"), request);
    }
    if (PluginFailureLog.hasReported(failure)) {
      return of(ApiErrors.internal("a plugin failed; see the server log"), request);
    }
    LOG.atError()
        .setCause(failure)
        .addKeyValue("auditId", auditId)
        .log("request failed with an unexpected error");
    return of(
        ApiErrors.internal("internal error; see the server log for audit ID " + auditId), request);
  }

  /// The response to a request that is not authorized, with upstream's header against content
  /// sniffing.
  Response ofRefusal(ApiException refusal, RawRequest request) {
    return refusal.source() == FailureSource.FILTER
        ? notEvaluated(refusal.status().message(), request)
        : of(refusal, request).withHeaders(NO_SNIFFING);
  }

  private Response of(ApiException failure, RawRequest request) {
    return rendering.failure(failure, request.headers(), request.query());
  }

  /// The response of upstream's limit on requests in flight, which is not a Status.
  static Response tooManyRequests(int retrySeconds) {
    return new Response.Content(
        429,
        "text/plain; charset=utf-8",
        List.of(new Header("Retry-After", Integer.toString(retrySeconds)), NO_SNIFFING.getFirst()),
        List.of("Too many requests, please try again later.\n".getBytes(StandardCharsets.UTF_8)));
  }

  /// The response of upstream's filter when an authorizer could not evaluate the request, which is
  /// not a Status.
  static Response notEvaluated(String why, RawRequest request) {
    String query = request.query().text();
    String target = request.path() + (query.isEmpty() ? "" : "?" + query);
    String text = "Internal Server Error: " + FieldError.quote(target) + ": " + why + "\n";
    return new Response.Content(
        500,
        "text/plain; charset=utf-8",
        NO_SNIFFING,
        List.of(ApiErrors.escapeHtml(text).getBytes(StandardCharsets.UTF_8)));
  }
}
