package io.binnacle.server;

import io.binnacle.controllermanager.ControllerManager;
import io.binnacle.kernel.exchange.Headers;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.RequestBody;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.request.RequestPipeline;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ObjectValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/// Passes the requests of clients to the pipeline, and reports their successful reads to the
/// controllers. Thread-safe.
final class ApiRequestHandler implements Frontend.Requests {

  /// The user for requests of the program that runs the server.
  private static final UserInfo ADMIN =
      UserInfo.of("kubernetes-admin", UserInfo.MASTERS, UserInfo.ALL_AUTHENTICATED);

  private final RequestPipeline pipeline;
  private final Supplier<Optional<ControllerManager>> controllers;
  private final ServerTime time;

  /// @param controllers returns the manager of the controllers; empty while none runs
  /// @param time does not stand by during a request
  ApiRequestHandler(
      RequestPipeline pipeline,
      Supplier<Optional<ControllerManager>> controllers,
      ServerTime time) {
    this.pipeline = pipeline;
    this.controllers = controllers;
    this.time = time;
  }

  @Override
  public Response handle(RawRequest request) {
    return handleWith(pipeline::handle, request);
  }

  @Override
  public Response handleAsAdmin(RawRequest request) {
    return handleWith(raw -> pipeline.handleFromProgram(ADMIN, raw), request);
  }

  private Response handleWith(Function<RawRequest, Response> handler, RawRequest request) {
    try (ServerTime.Work _ = time.beginUse()) {
      Response response = handler.apply(request);
      if (response.status() == 200 && request.method().equals("GET")) {
        controllers.get().ifPresent(manager -> reportRead(manager, request, handler));
      }
      return response;
    }
  }

  private static void reportRead(
      ControllerManager manager, RawRequest read, Function<RawRequest, Response> handler) {
    manager.observeRead(
        read.path(),
        read.headers().first("user-agent").orElse(""),
        object -> {
          // After a conflict, the client's next read tries again.
          var _ = handler.apply(asUpdate(read, object));
        });
  }

  private static RawRequest asUpdate(RawRequest read, ObjectValue object) {
    Map<String, List<String>> headers = new HashMap<>(read.headers().byName());
    headers.put("content-type", List.of("application/json"));
    return new RawRequest(
        "PUT",
        read.path(),
        Query.none(),
        new Headers(headers),
        RequestBody.json(object),
        read.remoteAddress(),
        read.clientCertificates());
  }
}
