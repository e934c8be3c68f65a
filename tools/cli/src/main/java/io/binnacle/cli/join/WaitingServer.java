package io.binnacle.cli.join;

import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.cluster.join.FormationEndpoint;
import io.binnacle.httpserver.DrainSettings;
import io.binnacle.httpserver.HttpServer;
import io.binnacle.httpserver.HttpSettings;
import io.binnacle.httpserver.HttpTimeouts;
import io.binnacle.httpserver.RequestHandler;
import io.binnacle.kernel.audit.AuditTrail;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.spi.SpiException;
import io.binnacle.tls.ServingCertificates;
import io.binnacle.tls.ServingIdentity;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/// Serves the API port while a server cannot start its store: it is alive but not ready, and tells
/// the other servers its state. Thread-safe.
final class WaitingServer implements RequestHandler {
  private final Optional<FormationEndpoint> endpoint;

  private WaitingServer(Optional<FormationEndpoint> endpoint) {
    this.endpoint = endpoint;
  }

  /// @param endpoint empty for a server without the cluster secret
  /// @throws SpiException if the port is in use
  static HttpServer start(
      Optional<FormationEndpoint> endpoint, Configuration configuration, Clock clock)
      throws SpiException {
    ServingIdentity identity = ServingIdentity.temporary(clock);
    return HttpServer.start(
        new HttpSettings(
            configuration.text(Setting.BIND_ADDRESS),
            configuration.number(Setting.SECURE_PORT),
            new ServingCertificates(() -> identity, List.of(), () -> identity),
            List::of,
            HttpSettings.LARGEST_BODY,
            HttpTimeouts.defaults(),
            Setting.TLS.policy(configuration),
            DrainSettings.QUICK),
        new WaitingServer(endpoint));
  }

  @Override
  public Response handle(RawRequest request) {
    Response response;
    try {
      response =
          endpoint
              .flatMap(own -> own.answer(request, AuditTrail.NONE))
              .orElseGet(
                  () ->
                      switch (request.path()) {
                        case "/livez" -> text(200, "ok");
                        case FormationEndpoint.PATH -> text(401, "Unauthorized");
                        default -> text(503, "this server waits for the others; see its log");
                      });
    } catch (ApiException refusal) {
      response = text(refusal.status().code(), refusal.status().message());
    }
    return response.withHeaders(List.of(Response.END_HTTP2_CONNECTION));
  }

  private static Response text(int status, String text) {
    return new Response.Content(
        status, "text/plain; charset=utf-8", text.getBytes(StandardCharsets.UTF_8));
  }
}
