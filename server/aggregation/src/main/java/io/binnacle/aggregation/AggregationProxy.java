package io.binnacle.aggregation;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.clients.http.OutboundException;
import io.binnacle.clients.http.PersistentProxy;
import io.binnacle.clients.webhook.WebhookException;
import io.binnacle.kernel.exchange.Header;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.request.AggregatedApiFinder;
import io.binnacle.kernel.trace.OutgoingCall;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Deadline;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Passes requests for aggregated APIs on to their servers. Errors are plain text, as upstream.
/// Thread-safe.
final class AggregationProxy implements AggregatedApiFinder {
  private static final Logger LOG = LoggerFactory.getLogger(AggregationProxy.class);

  /// The timeout for the list of an API's resources. It is short, since every client requests the
  /// lists of all servers.
  private static final Duration DISCOVERY_TIMEOUT = Duration.ofSeconds(5);

  private static final String AUDIT_ID = "Audit-Id";
  private static final String APIS = "/apis/";
  private static final String OPENAPI = "/openapi/v3";

  private final ApiServiceInformer apiServices;
  private final ServerConnections connections;
  private final Predicate<String> isBuiltIn;

  /// @param isBuiltIn whether this server has resources of its own in a group
  AggregationProxy(
      ApiServiceInformer apiServices, ServerConnections connections, Predicate<String> isBuiltIn) {
    this.apiServices = apiServices;
    this.connections = connections;
    this.isBuiltIn = isBuiltIn;
  }

  @Override
  public Optional<ApiServer> find(String path) {
    if (path.startsWith(OPENAPI + APIS)) {
      return Optional.ofNullable(apiServices.remote().get(path.substring(OPENAPI.length())))
          .map(apiService -> call -> answer(apiService, call));
    }
    int endOfGroup = path.startsWith(APIS) ? path.indexOf('/', APIS.length()) : -1;
    if (endOfGroup < 0) {
      return Optional.empty();
    }
    if (!apiServices.isComplete() && !isBuiltIn.test(path.substring(APIS.length(), endOfGroup))) {
      throw ApiErrors.unavailable("the server is starting: the APIServices are not loaded yet", 1);
    }
    int endOfVersion = path.indexOf('/', endOfGroup + 1);
    String apiPath = endOfVersion < 0 ? path : path.substring(0, endOfVersion);
    return Optional.ofNullable(apiServices.remote().get(apiPath))
        .map(apiService -> call -> answer(apiService, call));
  }

  private Response answer(RemoteApiService apiService, AuthorizedCall call) {
    if (!apiService.isAvailable()) {
      return error(503, "service unavailable");
    }
    PersistentProxy server;
    try {
      server = connections.of(apiService);
    } catch (SpiException e) {
      return error(500, String.valueOf(e.getMessage()));
    }
    InetSocketAddress address;
    try {
      address = connections.address(apiService.service());
    } catch (WebhookException e) {
      LOG.atWarn()
          .addKeyValue("apiservice", apiService.name())
          .addKeyValue("reason", e.message())
          .log("cannot find an endpoint for an APIService; responding with 503");
      return error(503, "service unavailable");
    }
    RawRequest request = request(call.raw());
    return request.headers().requestUpgrade()
        ? upgrade(server, request, address, call)
        : forward(server, request, address, apiService, call);
  }

  /// Returns the request as the server gets it. Its query is the one that was authorized:
  /// parameters that cannot be decoded are left out.
  private static RawRequest request(RawRequest raw) {
    return new RawRequest(
        raw.method(),
        raw.path(),
        new Query(new TreeMap<>(raw.query().byName())),
        RemoteUserHeaders.removeFrom(raw.headers()),
        raw.body(),
        raw.remoteAddress(),
        raw.clientCertificates(),
        raw.client());
  }

  private static List<Header> addedHeaders(AuthorizedCall call) {
    List<Header> headers = new ArrayList<>(RemoteUserHeaders.of(call.user()));
    headers.add(new Header(AUDIT_ID, call.auditId()));
    return headers;
  }

  private static Response forward(
      PersistentProxy server,
      RawRequest request,
      InetSocketAddress address,
      RemoteApiService apiService,
      AuthorizedCall call) {
    boolean isDiscovery =
        request.path().equals(apiService.path()) || request.path().equals(apiService.path() + "/");
    boolean endsEarlier =
        call.deadline().filter(end -> end.remaining().compareTo(DISCOVERY_TIMEOUT) < 0).isPresent();
    Optional<Deadline> deadline =
        isDiscovery && !endsEarlier
            ? Optional.of(Deadline.after(DISCOVERY_TIMEOUT))
            : call.deadline();
    List<Header> added = new ArrayList<>(addedHeaders(call));
    Response.Proxied response;
    try (OutgoingCall outgoing =
        new OutgoingCall(() -> "call the APIService " + apiService.name())) {
      added.addAll(outgoing.headers());
      response = server.forward(request, added, address, deadline);
    } catch (OutboundException e) {
      if (call.deadline().filter(Deadline::passed).isPresent()) {
        throw ApiErrors.requestTimedOut();
      }
      return unreachable(e.message());
    }
    boolean isRedirect =
        response.status() / 100 == 3
            && response.headers().stream()
                .anyMatch(header -> header.name().equalsIgnoreCase("Location"));
    if (isRedirect) {
      response.body().close();
      return text(
          502, List.of(), "the backend attempted to redirect this request, which is not permitted");
    }
    // The response gets the audit ID of the request from this server.
    List<Header> headers =
        response.headers().stream()
            .filter(header -> !header.name().equalsIgnoreCase(AUDIT_ID))
            .toList();
    return new Response.Proxied(
        response.status(), response.contentType(), headers, response.body());
  }

  private static Response upgrade(
      PersistentProxy server, RawRequest request, InetSocketAddress address, AuthorizedCall call) {
    try {
      return server.upgrade(request, addedHeaders(call), address);
    } catch (OutboundException e) {
      return error(503, e.message());
    }
  }

  private static Response unreachable(String reason) {
    return error(503, "error trying to reach service: " + reason);
  }

  private static Response error(int status, String message) {
    return text(status, List.of(new Header("X-Content-Type-Options", "nosniff")), message + "\n");
  }

  private static Response text(int status, List<Header> headers, String text) {
    return new Response.Content(
        status,
        "text/plain; charset=utf-8",
        headers,
        List.of(text.getBytes(StandardCharsets.UTF_8)));
  }
}
