package io.binnacle.clients.http;

import io.binnacle.apimachinery.address.HostAndPort;
import io.binnacle.kernel.exchange.ClientConnection;
import io.binnacle.kernel.exchange.Header;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.spi.storage.Deadline;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Proxies requests to one HTTPS server, which may have several addresses. Only requests that read
/// are sent over connections that were kept open: another request could not safely be sent again if
/// the server closed the connection at the same moment. Thread-safe; blocks.
public final class PersistentProxy {
  private static final Duration UPGRADE_TIMEOUT = Duration.ofSeconds(60);

  private final TlsParameters tls;
  private final Dialer dialer;
  private final ConnectionPool pool = new ConnectionPool();

  public PersistentProxy(TlsParameters tls, Dialer dialer) {
    this.dialer = dialer;
    this.tls = tls;
  }

  /// Passes a request on, and its response while it arrives.
  ///
  /// @param ownHeaders headers of this server, which replace those of the client
  /// @param address a host, unresolved, and a port
  /// @param deadline when the response must have ended; empty for long-running requests
  /// @throws OutboundException when the server cannot be reached or its response is not valid HTTP
  public Response.Proxied forward(
      RawRequest request,
      List<Header> ownHeaders,
      InetSocketAddress address,
      Optional<Deadline> deadline)
      throws OutboundException {
    String authority = HostAndPort.join(address.getHostString(), address.getPort());
    String path = UrlPath.escape(request.path());
    List<Header> added = new ArrayList<>(ownHeaders);
    added.add(new Header("X-Forwarded-Uri", UrlPath.clean(path)));
    added.add(new Header("X-Forwarded-Host", authority));
    added.add(new Header("X-Forwarded-Proto", "https"));
    boolean reads = onlyReads(request);
    RequestMessage message =
        new RequestMessage(
            request.method(),
            RequestMessage.target(path, request.query().text()),
            ProxyHeaders.replace(ProxyHeaders.forRequest(request, authority), added),
            reads ? InputStream.nullInputStream() : request.body().stream(),
            reads ? 0 : Proxy.length(request));
    RequestCancellation cancellation = new RequestCancellation(request.client(), deadline);
    return proxied(send(message, reads, address, cancellation), cancellation);
  }

  private Response.Proxied proxied(OutboundResponse response, RequestCancellation cancellation) {
    return new Response.Proxied(
        response.status(),
        response.header("Content-Type").orElse(""),
        ProxyHeaders.forResponse(response.headers()),
        new PooledResponse(response, pool, cancellation));
  }

  private static boolean onlyReads(RawRequest request) {
    boolean hasBody =
        request.headers().first("Transfer-Encoding").isPresent()
            || request.headers().first("Content-Length").filter(l -> !l.equals("0")).isPresent();
    return !hasBody && (request.method().equals("GET") || request.method().equals("HEAD"));
  }

  /// Passes on a request to upgrade the connection, and then the bytes of the upgraded connection.
  ///
  /// @param ownHeaders headers of this server, which replace those of the client
  /// @param address a host, unresolved, and a port
  public Response upgrade(RawRequest request, List<Header> ownHeaders, InetSocketAddress address)
      throws OutboundException {
    String authority = HostAndPort.join(address.getHostString(), address.getPort());
    RequestMessage message =
        new RequestMessage(
            request.method(),
            RequestMessage.target(UrlPath.escape(request.path()), request.query().text()),
            ProxyHeaders.replace(ProxyHeaders.forUpgrade(request, authority), ownHeaders));
    RequestCancellation cancellation =
        new RequestCancellation(request.client(), Optional.of(Deadline.after(UPGRADE_TIMEOUT)));
    OutboundResponse response = send(message, /* repeatable= */ false, address, cancellation);
    if (response.status() == 101 && cancellation.tryComplete()) {
      request.client().onDisconnect(response::close);
      return new Response.Upgrade(response.headers(), response.tunnel());
    }
    if (response.status() < 400) {
      cancellation.cancel();
      throw new OutboundException(
          "invalid upgrade response: status code " + response.status(),
          new ProtocolException(),
          /* failedToConnect= */ false);
    }
    return proxied(response, cancellation);
  }

  /// Sends a GET of this server itself and reads the whole response.
  ///
  /// @param target path and query, escaped
  /// @param headers all headers but `Host`
  /// @param address a host, unresolved, and a port
  /// @param maxResponseBytes the maximum length of the response's body
  public CompleteResponse get(
      String target,
      List<Header> headers,
      InetSocketAddress address,
      long maxResponseBytes,
      Duration timeout)
      throws OutboundException {
    return get(target, headers, /* repeatable= */ true, address, maxResponseBytes, timeout);
  }

  /// Sends a GET of this server itself over a new connection, to check that the other server
  /// accepts connections, and reads the whole response.
  public CompleteResponse probe(
      String target,
      List<Header> headers,
      InetSocketAddress address,
      long maxResponseBytes,
      Duration timeout)
      throws OutboundException {
    return get(target, headers, /* repeatable= */ false, address, maxResponseBytes, timeout);
  }

  private CompleteResponse get(
      String target,
      List<Header> headers,
      boolean repeatable,
      InetSocketAddress address,
      long maxResponseBytes,
      Duration timeout)
      throws OutboundException {
    List<Header> headersWithHost = new ArrayList<>(headers);
    headersWithHost.addFirst(
        new Header("Host", HostAndPort.join(address.getHostString(), address.getPort())));
    RequestCancellation cancellation =
        new RequestCancellation(ClientConnection.permanent(), Optional.of(Deadline.after(timeout)));
    RequestMessage message = new RequestMessage("GET", target, headersWithHost);
    OutboundResponse response = send(message, repeatable, address, cancellation);
    try {
      CompleteResponse complete = CompleteResponse.read(response, maxResponseBytes);
      pool.release(response, cancellation);
      return complete;
    } catch (IOException e) {
      throw failure(GoNetworkErrors.bodyError(e), cancellation);
    }
  }

  /// @param repeatable whether the request can be sent again if a connection turns out to be closed
  private OutboundResponse send(
      RequestMessage message,
      boolean repeatable,
      InetSocketAddress address,
      RequestCancellation cancellation)
      throws OutboundException {
    try {
      return pool.send(
          () -> message,
          connection -> repeatable && connection.isConnectedTo(address),
          () ->
              OutboundConnection.open(
                  address,
                  dialer,
                  HttpProxies.OF_PROCESS
                      .route(/* secure= */ true, address)
                      .filter(_ -> !message.isUpgrade()),
                  Optional.of(tls),
                  cancellation.dialTimeout(),
                  cancellation::setCloseAction),
          cancellation);
    } catch (OutboundException e) {
      throw failure(e, cancellation);
    }
  }

  /// Ends a request that failed.
  private static OutboundException failure(
      OutboundException cause, RequestCancellation cancellation) {
    boolean cancelled = cancellation.isCancelled();
    cancellation.cancel();
    return cancelled
        ? new OutboundException("context deadline exceeded", cause, cause.failedToConnect())
        : cause;
  }
}
