package io.binnacle.clients.http;

import java.util.function.Consumer;
import io.binnacle.tls.TlsClient;
import io.binnacle.apimachinery.cache.BoundedCache;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.kernel.exchange.ClientConnection;
import io.binnacle.kernel.exchange.Header;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.spi.model.Status;
import io.binnacle.tls.OutboundTls;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Proxies requests to kubelets, pods and services as kube-apiserver does. A client's own requests
/// each get a new connection. Thread-safe; blocks.
public final class Proxy {
  private static final Duration UPGRADE_TIMEOUT = Duration.ofSeconds(60);

  /// How long a backend may send nothing in the middle of a body: the kubelet's idle timeout for
  /// streams.
  public static final Duration IDLE_TIMEOUT = Duration.ofHours(4);

  private final OutboundTls tls;
  private final Dialer dialer;

  /// A connection serves only requests that would verify the kubelet in the same way.
  private final BoundedCache<TlsClient, ConnectionPool> pools = BoundedCache.whileKeyReferenced();

  public Proxy(OutboundTls tls, Dialer dialer) {
    this.dialer = dialer;
    this.tls = tls;
  }

  /// Proxies a request to upgrade the connection, and then the bytes of the upgraded connection.
  ///
  /// @param path the path at the backend, decoded
  public Response tunnel(RawRequest request, Destination destination, String path, String query) {
    RequestMessage message =
        new RequestMessage(
            request.method(),
            RequestMessage.target(UrlPath.escape(path), query),
            ProxyHeaders.replace(
                ProxyHeaders.forUpgrade(request, request.client().host()), destination.headers()));
    OutboundResponse response;
    try {
      response = send(destination, message, UPGRADE_TIMEOUT, request.client());
    } catch (OutboundException e) {
      throw internalError(
          e.failedToConnect() ? "error dialing backend: " + e.message() : e.message());
    }
    if (response.status() == 101) {
      return new Response.Upgrade(response.headers(), response.tunnel());
    }
    if (response.status() < 400) {
      response.close();
      throw internalError("invalid upgrade response: status code " + response.status());
    }
    return proxied(response, ProxyHeaders.forResponse(response.headers()));
  }

  private static ApiException internalError(String message) {
    return new ApiException(Status.failure(500, "", message));
  }

  /// Proxies a request that does not upgrade the connection.
  ///
  /// @param path the path at the backend, decoded; not empty for GET and HEAD, which the caller
  ///   redirects to add a `/`
  public Response forward(RawRequest request, Destination destination, String path) {
    String prefix = prefix(request.path(), path);
    String escaped = UrlPath.escape(path);
    Header forwardedUri = new Header("X-Forwarded-Uri", UrlPath.clean(prefix + "/" + escaped));
    RequestMessage message =
        new RequestMessage(
            request.method(),
            RequestMessage.target(escaped, request.query().text()),
            ProxyHeaders.replace(
                ProxyHeaders.forRequest(request, request.client().host()),
                Stream.concat(Stream.of(forwardedUri), destination.headers().stream()).toList()),
            request.body().stream(),
            length(request));
    OutboundResponse response;
    try {
      response = send(destination, message, IDLE_TIMEOUT, request.client());
    } catch (OutboundException e) {
      throw new ApiException(
          Status.failure(
              503, "ServiceUnavailable", "error trying to reach service: " + e.message()));
    }
    LinkRewriter links =
        new LinkRewriter(UrlPath.escape(prefix), destination.authority(), request.client().host());
    List<Header> responseHeaders =
        ProxyHeaders.forResponse(response.headers()).stream()
            .map(
                header ->
                    header.name().equalsIgnoreCase("Location")
                        ? new Header(header.name(), links.rewrite(header.value()))
                        : header)
            .toList();
    return HtmlBody.isRewritable(response)
        ? rewritten(response, responseHeaders, links)
        : proxied(response, responseHeaders);
  }

  private static Response rewritten(
      OutboundResponse response, List<Header> headers, LinkRewriter links) {
    return new Response.Proxied(
        response.status(),
        response.header("Content-Type").orElse(""),
        headers.stream()
            .filter(header -> !header.name().equalsIgnoreCase("Content-Length"))
            .toList(),
        new HtmlBody(response, links));
  }

  /// The path under which the proxy serves the backend's root.
  private static String prefix(String requestPath, String backendPath) {
    return requestPath.endsWith(backendPath)
        ? requestPath.substring(0, requestPath.length() - backendPath.length())
        : requestPath;
  }

  /// The length of a request's body; -1 when it is unknown.
  static long length(RawRequest request) {
    if (request.headers().first("Transfer-Encoding").isPresent()) {
      return RequestMessage.UNKNOWN_LENGTH;
    }
    Optional<String> length = request.headers().first("Content-Length");
    return length
        .filter(text -> text.matches("\\d{1,18}"))
        .map(Long::parseLong)
        .orElse(RequestMessage.UNKNOWN_LENGTH);
  }

  private static Response proxied(OutboundResponse response, List<Header> headers) {
    return new Response.Proxied(
        response.status(),
        response.header("Content-Type").orElse(""),
        headers,
        response.proxiedBody());
  }

  /// Sends a GET of the server itself to a kubelet, for example for a pod's logs, over a connection
  /// that stays open for the next.
  ///
  /// @param timeout how long the headers of the response may take
  public PooledResponse get(
      RawRequest request, Destination destination, String path, String query, Duration timeout)
      throws OutboundException {
    RequestMessage message =
        new RequestMessage(
            "GET",
            RequestMessage.target(UrlPath.escape(path), query),
            List.of(
                new Header("Host", destination.authority()),
                new Header("User-Agent", "Go-http-client/1.1")));
    TlsClient client = tls.client(destination.type());
    ConnectionPool pool = pools.get(client, _ -> new ConnectionPool());
    RequestCancellation cancellation = new RequestCancellation(request.client(), Optional.empty());
    OutboundResponse response =
        pool.exchange(
            connection -> HttpExchange.send(message, connection, timeout, IDLE_TIMEOUT),
            connection -> connection.isConnectedTo(addressOf(destination)),
            () -> open(destination, client, message, cancellation::setCloseAction),
            cancellation);
    return new PooledResponse(response, pool, cancellation);
  }

  /// Sends a request and waits for the headers of the response.
  ///
  /// @param timeout how long the headers of the response may take
  /// @param client the client; when it disconnects, the connection to the backend is closed
  /// @throws OutboundException when the backend cannot be reached or its response is not valid HTTP
  private OutboundResponse send(
      Destination destination, RequestMessage request, Duration timeout, ClientConnection client)
      throws OutboundException {
    OutboundConnection connection =
        open(destination, tls.client(destination.type()), request, client::onDisconnect);
    return HttpExchange.send(request, connection, timeout, IDLE_TIMEOUT);
  }

  private static InetSocketAddress addressOf(Destination destination) {
    return InetSocketAddress.createUnresolved(destination.host(), destination.port());
  }

  private OutboundConnection open(
      Destination destination,
      TlsClient client,
      RequestMessage request,
      Consumer<Runnable> cancellation)
      throws OutboundException {
    InetSocketAddress address = addressOf(destination);
    Optional<TlsParameters> parameters =
        destination.secure()
            ? Optional.of(new TlsParameters(client, destination.host()))
            : Optional.empty();
    try {
      return OutboundConnection.open(
          address,
          dialer,
          HttpProxies.OF_PROCESS
              .route(destination.secure(), address)
              .filter(_ -> !request.isUpgrade()),
          parameters,
          OutboundConnection.DIAL_TIMEOUT,
          cancellation);
    } catch (OutboundException e) {
      if (destination.type() != OutboundTls.Backend.KUBELET || !e.isCertificateRejection()) {
        throw e;
      }
      throw OutboundException.whileConnecting(
          e.message()
              + "; give the kubelet a certificate from the cluster CA (serverTLSBootstrap: true), or"
              + " start the server with --kubelet-certificate-authority or --kubelet-insecure-tls",
          e);
    }
  }
}
