package io.binnacle.clients.http;

import io.binnacle.kernel.exchange.ClientConnection;
import io.binnacle.kernel.exchange.Header;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Deadline;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/// Sends requests to one server over connections that stay open for later requests. Idle
/// connections are closed after a while, so that a client need not be closed. Thread-safe; blocks.
public final class PersistentClient {
  private final String authority;
  private final Optional<TlsParameters> tls;
  private final AddressResolver addresses;
  private final Optional<ProxyRoute> route;
  private final Dialer dialer;
  private final boolean resolvesEachRequest;
  private final ConnectionPool pool = new ConnectionPool();
  private final Http2Pool http2 = new Http2Pool();

  /// Finds the address to connect to.
  @FunctionalInterface
  public interface AddressResolver {
    /// Returns a host, unresolved, and a port.
    ///
    /// @throws SpiException with the message for the client
    InetSocketAddress resolve() throws SpiException;
  }

  /// Creates a client that uses no HTTP proxy.
  public PersistentClient(
      String authority, Optional<TlsParameters> tls, AddressResolver addresses) {
    this(authority, tls, addresses, Optional.empty());
  }

  /// @param authority host and port as they stand in URLs
  /// @param tls how the connections are secured; empty for a server without TLS
  /// @param route the HTTP proxy, which finds the server's address itself; empty for none
  public PersistentClient(
      String authority,
      Optional<TlsParameters> tls,
      AddressResolver addresses,
      Optional<ProxyRoute> route) {
    this(authority, tls, addresses, route, Dialer.DIRECT, /* resolvesEachRequest= */ false);
  }

  private PersistentClient(
      String authority,
      Optional<TlsParameters> tls,
      AddressResolver addresses,
      Optional<ProxyRoute> route,
      Dialer dialer,
      boolean resolvesEachRequest) {
    this.dialer = dialer;
    this.resolvesEachRequest = resolvesEachRequest;
    this.route = route;
    this.authority = authority;
    this.tls = tls;
    this.addresses = addresses;
  }

  /// Returns a client that finds an address for each request, not only for each new connection, and
  /// so distributes the requests among the server's addresses.
  public PersistentClient resolvingEachRequest() {
    return new PersistentClient(
        authority, tls, addresses, route, dialer, /* resolvesEachRequest= */ true);
  }

  /// Returns a client that opens its connections with another dialer.
  public PersistentClient through(Dialer other) {
    return new PersistentClient(authority, tls, addresses, route, other, resolvesEachRequest);
  }

  /// Sends a POST and reads the whole response. If the server closes a connection that was kept
  /// open, sends the request again: it may then arrive twice.
  ///
  /// @param target path and query, escaped
  /// @param headers all headers but `Host` and those about the body's length
  /// @param maxResponseBytes the maximum length of the response's body
  /// @throws OutboundException with the message of client-go, which names the URL
  public CompleteResponse post(
      String target, List<Header> headers, byte[] body, long maxResponseBytes, Deadline deadline)
      throws OutboundException {
    return send("POST", target, headers, body, maxResponseBytes, deadline);
  }

  /// Sends a GET and reads the whole response. See [#post].
  public CompleteResponse get(
      String target, List<Header> headers, long maxResponseBytes, Deadline deadline)
      throws OutboundException {
    return send("GET", target, headers, new byte[0], maxResponseBytes, deadline);
  }

  /// Sends any request and reads the whole response. See [#post].
  public CompleteResponse send(
      String method,
      String target,
      List<Header> headers,
      byte[] body,
      long maxResponseBytes,
      Deadline deadline)
      throws OutboundException {
    Supplier<RequestMessage> message = message(method, target, headers, body);
    try {
      return tls.filter(TlsParameters::offersHttp2).isPresent()
          ? exchangeOfferingHttp2(message, maxResponseBytes, deadline)
          : exchangeHttp1(message, Optional.empty(), maxResponseBytes, deadline);
    } catch (OutboundException e) {
      throw failure(describe(method, target), e, deadline);
    } catch (IOException e) {
      throw failure(
          "unexpected error when reading response body. Please retry. Original error: ",
          GoNetworkErrors.bodyError(e),
          deadline);
    }
  }

  /// As [#send], but over HTTP/1.1, and returns when the response's headers have arrived. The
  /// deadline does not apply to its body.
  public StreamedResponse stream(
      String method, String target, List<Header> headers, byte[] body, Deadline deadline)
      throws OutboundException {
    RequestCancellation cancellation = cancellationAt(deadline);
    try {
      OutboundResponse response = send(message(method, target, headers, body), cancellation);
      // If the deadline has just closed the connection, reading the body fails.
      cancellation.tryComplete();
      return new StreamedResponse(response, pool);
    } catch (OutboundException e) {
      throw failure(describe(method, target), e, deadline);
    } finally {
      cancellation.cancel();
    }
  }

  /// Closes the connections that no request uses, without waiting for their idle timeout.
  public void closeIdle() {
    pool.closeIdle();
    http2.retireAll();
  }

  private Supplier<RequestMessage> message(
      String method, String target, List<Header> headers, byte[] body) {
    List<Header> headersWithHost = new ArrayList<>(headers);
    headersWithHost.addFirst(new Header("Host", authority));
    return () ->
        new RequestMessage(
            method, target, headersWithHost, new ByteArrayInputStream(body), body.length);
  }

  /// Returns the start of Go's errors, such as `Get "https://host/path": `.
  private String describe(String method, String target) {
    String url = (tls.isPresent() ? "https://" : "http://") + authority + target;
    return method.charAt(0) + method.substring(1).toLowerCase(Locale.ROOT) + " \"" + url + "\": ";
  }

  /// @param opened a new connection for this request
  /// @throws IOException if the response's body cannot be read
  private CompleteResponse exchangeHttp1(
      Supplier<RequestMessage> message,
      Optional<OutboundConnection> opened,
      long maxResponseBytes,
      Deadline deadline)
      throws OutboundException, IOException {
    RequestCancellation cancellation = cancellationAt(deadline);
    try {
      opened.ifPresent(connection -> cancellation.setCloseAction(connection::close));
      OutboundResponse response =
          opened.isPresent()
              ? HttpExchange.sendWithoutReadTimeout(message.get(), opened.get())
              : send(message, cancellation);
      CompleteResponse complete = CompleteResponse.read(response, maxResponseBytes);
      pool.release(response, cancellation);
      return complete;
    } finally {
      cancellation.cancel();
    }
  }

  /// @throws IOException if the response's body cannot be read
  private CompleteResponse exchangeOfferingHttp2(
      Supplier<RequestMessage> message, long maxResponseBytes, Deadline deadline)
      throws OutboundException, IOException {
    for (boolean isFirst = true; ; isFirst = false) {
      switch (http2.take(() -> openOfferingHttp2(deadline), deadline)) {
        case Http2Pool.Http1(Optional<OutboundConnection> opened) -> {
          return exchangeHttp1(message, opened, maxResponseBytes, deadline);
        }
        case Http2Pool.Stream(Http2Connection connection, boolean isNew) -> {
          Http2Stream response = new Http2Stream(maxResponseBytes);
          try {
            return connection.send(message.get(), response, deadline);
          } catch (IOException e) {
            if (response.hasStatus()) {
              throw e;
            }
            boolean isFinal = e instanceof ProtocolException || e instanceof InterruptedIOException;
            if (isFinal || isNew || !isFirst) {
              throw GoNetworkErrors.exchangeError(e);
            }
          }
        }
      }
    }
  }

  /// The deadline ends only the opening, because other requests will share the connection.
  private OutboundConnection openOfferingHttp2(Deadline deadline) throws OutboundException {
    RequestCancellation cancellation = cancellationAt(deadline);
    try {
      return OutboundConnection.open(
          address(), dialer, route, tls, cancellation.dialTimeout(), cancellation::setCloseAction);
    } finally {
      cancellation.tryComplete();
    }
  }

  private static RequestCancellation cancellationAt(Deadline deadline) {
    return new RequestCancellation(ClientConnection.permanent(), Optional.of(deadline));
  }

  private static OutboundException failure(
      String prefix, OutboundException cause, Deadline deadline) {
    String message = deadline.passed() ? "context deadline exceeded" : cause.message();
    return new OutboundException(prefix + message, cause, cause.failedToConnect());
  }

  private OutboundResponse send(Supplier<RequestMessage> message, RequestCancellation cancellation)
      throws OutboundException {
    if (!resolvesEachRequest) {
      return pool.send(message, _ -> true, () -> open(address(), cancellation), cancellation);
    }
    InetSocketAddress address = address();
    return pool.send(
        message,
        connection -> connection.isConnectedTo(address),
        () -> open(address, cancellation),
        cancellation);
  }

  private InetSocketAddress address() throws OutboundException {
    try {
      return route.isPresent() ? route.get().server() : addresses.resolve();
    } catch (SpiException e) {
      throw OutboundException.whileConnecting(String.valueOf(e.getMessage()), e);
    }
  }

  private OutboundConnection open(InetSocketAddress address, RequestCancellation cancellation)
      throws OutboundException {
    return OutboundConnection.open(
        address,
        dialer,
        route,
        tls.map(parameters -> parameters.withHttp2(false)),
        cancellation.dialTimeout(),
        cancellation::setCloseAction);
  }
}
