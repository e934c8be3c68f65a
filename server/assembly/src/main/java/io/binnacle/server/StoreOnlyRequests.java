package io.binnacle.server;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.apis.BuiltInApis;
import io.binnacle.cluster.join.JoinHandler;
import io.binnacle.httpserver.RequestHandler;
import io.binnacle.kernel.access.CertificateVerifier;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.health.HealthEndpoint;
import io.binnacle.kernel.rendering.StatusRendering;
import io.binnacle.kernel.request.FailedRequestLog;
import io.binnacle.kernel.request.PathHandler;
import io.binnacle.server.storage.StartupErrors;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.tls.ClientCertificates;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Answers the HTTPS requests of a store-only node. Health checks and the join need no credentials,
/// all else needs a client certificate in the group `system:masters`. Thread-safe.
final class StoreOnlyRequests implements RequestHandler {
  private static final Logger LOG = LoggerFactory.getLogger(StoreOnlyRequests.class);

  private final FailedRequestLog failedRequests = new FailedRequestLog(System::nanoTime);
  private final ClientCertificates certificates;
  private final PathHandler healthAndMetrics;
  private final PathHandler processPaths;
  private final StartupErrors startupErrors;
  private final StatusRendering statuses = new StatusRendering(BuiltInApis.catalog().schemas());
  private volatile List<PathHandler> storeHandlers = List.of();

  StoreOnlyRequests(
      ClientCertificates certificates,
      PathHandler healthAndMetrics,
      PathHandler processPaths,
      StartupErrors startupErrors) {
    this.certificates = certificates;
    this.healthAndMetrics = healthAndMetrics;
    this.processPaths = processPaths;
    this.startupErrors = startupErrors;
  }

  /// Sets the handlers that need the started store.
  void open(List<PathHandler> handlers) {
    storeHandlers = List.copyOf(handlers);
  }

  @Override
  public Response handle(RawRequest request) {
    Optional<ApiException> refusal = refusal(request);
    Response response =
        refusal.isPresent() && !isPublic(request.path())
            ? failure(refusal.get(), request)
            : answerOrFailure(request);
    // As in the API server, clients that are not authenticated cannot keep HTTP/2 connections.
    return refusal.isPresent()
        ? response.withHeaders(List.of(Response.END_HTTP2_CONNECTION))
        : response;
  }

  private static boolean isPublic(String path) {
    return path.equals(JoinHandler.PATH)
        || HealthEndpoint.ALL.stream().anyMatch(endpoint -> path.equals("/" + endpoint.segment()));
  }

  /// Returns the error for a client that is no administrator.
  private Optional<ApiException> refusal(RawRequest request) {
    return switch (certificates.verify(request.clientCertificates())) {
      case CertificateVerifier.Refused(String reason) -> {
        LOG.atInfo().addKeyValue("reason", reason).log("credentials rejected");
        yield Optional.of(ApiErrors.unauthorized());
      }
      case CertificateVerifier.Verified verified when verified.chain().isEmpty() ->
          Optional.of(ApiErrors.unauthorized());
      case CertificateVerifier.Verified verified ->
          verified.organizations().contains(UserInfo.MASTERS)
              ? Optional.empty()
              : Optional.of(
                  new ApiException(
                      Status.failure(
                          403,
                          "Forbidden",
                          "a store-only server accepts requests only from " + UserInfo.MASTERS)));
    };
  }

  private Response answerOrFailure(RawRequest request) {
    try {
      return healthAndMetrics
          .answer(request)
          .or(() -> processPaths.answer(request))
          .orElseGet(() -> answerByStore(request));
    } catch (ApiException e) {
      failedRequests.log(e, "path", request.path());
      return failure(e, request);
    } catch (RuntimeException e) {
      LOG.atError().setCause(e).log("request failed with an unexpected error");
      return failure(ApiErrors.internal("internal error; see the server log"), request);
    }
  }

  private Response answerByStore(RawRequest request) {
    List<PathHandler> handlers = storeHandlers;
    if (handlers.isEmpty() && request.path().startsWith("/binnacle/")) {
      throw startupErrors.error();
    }
    for (PathHandler handler : handlers) {
      Optional<Response> answer = handler.answer(request);
      if (answer.isPresent()) {
        return answer.get();
      }
    }
    throw new ApiException(
        Status.failure(
            404, "NotFound", "this server runs with --store-only and does not serve this path"));
  }

  private Response failure(ApiException error, RawRequest request) {
    return statuses.failure(error, request.headers(), request.query());
  }
}
