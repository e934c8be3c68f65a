package io.binnacle.server;

import io.binnacle.controllermanager.ControllerManager;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.request.RequestPipeline;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.spi.model.UserInfo;
import java.util.Optional;
import java.util.function.Supplier;

/// Passes the requests of clients to the pipeline, and reports their successful reads to the
/// controllers. Thread-safe.
///
/// @param controllers returns the manager of the controllers; empty while none runs
/// @param time does not stand by during a request
record ApiRequestHandler(
    RequestPipeline pipeline, Supplier<Optional<ControllerManager>> controllers, ServerTime time)
    implements Frontend.Requests {

  /// The user for requests of the program that runs the server.
  private static final UserInfo ADMIN =
      UserInfo.of("kubernetes-admin", UserInfo.MASTERS, UserInfo.ALL_AUTHENTICATED);

  @Override
  public Response handle(RawRequest request) {
    try (ServerTime.Work _ = time.beginUse()) {
      return reportRead(request, pipeline.handle(request));
    }
  }

  @Override
  public Response handleAsAdmin(RawRequest request) {
    try (ServerTime.Work _ = time.beginUse()) {
      return reportRead(request, pipeline.handleFromProgram(ADMIN, request));
    }
  }

  private Response reportRead(RawRequest request, Response response) {
    Optional<ControllerManager> manager = controllers.get();
    if (manager.isPresent() && response.status() == 200 && request.method().equals("GET")) {
      manager.get().observeRead(request.path(), request.headers().first("user-agent").orElse(""));
    }
    return response;
  }
}
