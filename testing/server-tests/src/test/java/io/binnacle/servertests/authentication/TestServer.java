package io.binnacle.servertests.authentication;

import io.binnacle.httpserver.HttpServer;
import io.binnacle.httpserver.HttpSettings;
import io.binnacle.httpserver.HttpTimeouts;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.tls.Pki;
import io.binnacle.tls.ServingCertificates;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.function.Function;

/// An HTTPS server on 127.0.0.1 with an authority of its own.
///
/// @param authority the certificate of the authority, as PEM
record TestServer(HttpServer server, String authority) implements AutoCloseable {
  /// @param handler returns the JSON that answers a request
  static TestServer start(Path directory, Function<RawRequest, String> handler) throws Exception {
    Pki pki = Pki.open(directory, List.of("127.0.0.1"), Clock.systemUTC());
    HttpServer server =
        HttpServer.start(
            new HttpSettings(
                "127.0.0.1",
                0,
                ServingCertificates.of(pki.readServing()),
                () -> List.of(pki.clientCa()),
                HttpSettings.LARGEST_BODY,
                HttpTimeouts.defaults()),
            request ->
                new Response.Content(
                    200,
                    "application/json",
                    handler.apply(request).getBytes(StandardCharsets.UTF_8)));
    return new TestServer(server, pki.clientCaPem());
  }

  String url() {
    return "https://127.0.0.1:" + server.address().getPort();
  }

  @Override
  public void close() {
    server.close();
  }
}
