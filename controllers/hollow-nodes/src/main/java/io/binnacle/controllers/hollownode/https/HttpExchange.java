package io.binnacle.controllers.hollownode.https;

import io.binnacle.connections.BudgetedHttpConnection;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.websocket.server.ServerWebSocketContainer;

/// An HTTP request and its only response, with blocking methods. Confined to one thread.
public final class HttpExchange {
  private final HttpRequest parsed;
  private final Request request;
  private final Response response;
  private final EndPoint endPoint;

  /// Ends Jetty's request. Only the first result counts, since an upgrade ends the request early.
  private final Callback.Completable completion = new Callback.Completable();

  HttpExchange(Request request, Response response, Callback callback) {
    this.parsed = new HttpRequest(request);
    this.request = request;
    this.response = response;
    this.endPoint = request.getConnectionMetaData().getConnection().getEndPoint();
    callback.completeWith(completion);
  }

  public HttpRequest request() {
    return parsed;
  }

  /// Notes that the request has valid credentials, so that its connection is not closed to make
  /// room for new ones.
  public void markAuthenticated() {
    BudgetedHttpConnection.of(request).memory().markAuthenticated();
  }

  /// Returns the port at which the request came in.
  public int port() {
    return Request.getLocalPort(request);
  }

  public void respond(int status, String contentType, String body) throws IOException {
    response.setStatus(status);
    response.getHeaders().put(HttpHeader.CONTENT_TYPE, contentType);
    Content.Sink.write(response, /* last= */ true, StandardCharsets.UTF_8.encode(body));
  }

  public boolean hasResponded() {
    return response.isCommitted();
  }

  /// Begins a response of unknown length, which ends when the stream is closed.
  public OutputStream respondInParts(String contentType) {
    response.getHeaders().put(HttpHeader.CONTENT_TYPE, contentType);
    return new BufferedOutputStream(Content.Sink.asOutputStream(response));
  }

  /// Waits, and then returns whether the client is still connected.
  public boolean await(Duration time) throws IOException {
    try {
      Thread.sleep(time);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the server is shutting down");
    }
    // Jetty does not read while a request is handled, so it would notice only at the next write.
    int read = endPoint.fill(BufferUtil.allocate(1));
    if (read > 0) {
      endPoint.shutdownOutput(); // The byte belongs to a next request, which is now incomplete.
    }
    return read == 0;
  }

  /// Turns the connection into a WebSocket.
  ///
  /// @param protocol one of those that the client has offered
  public WebSocket upgrade(String protocol, Duration idleTimeout) throws IOException {
    WebSocket socket = new WebSocket(idleTimeout);
    boolean isHandled =
        webSockets()
            .upgrade(
                (_, handshake, _) -> {
                  handshake.setAcceptedSubProtocol(protocol);
                  handshake.setExtensions(List.of());
                  return socket;
                },
                request,
                response,
                completion);
    if (!isHandled) {
      respond(400, "text/plain", "the WebSocket handshake is invalid");
      throw new IOException("the WebSocket handshake is invalid");
    }
    socket.awaitOpen();
    return socket;
  }

  /// Starts Jetty's WebSocket support on first use, since it would delay each server's startup.
  private ServerWebSocketContainer webSockets() {
    Server server = request.getConnectionMetaData().getConnector().getServer();
    synchronized (server) {
      return ServerWebSocketContainer.ensure(server);
    }
  }

  void complete() {
    completion.succeeded();
  }

  void abort(Exception cause) {
    endPoint.close(cause);
    completion.failed(new EofException(cause)); // Jetty does not log this type.
  }
}
