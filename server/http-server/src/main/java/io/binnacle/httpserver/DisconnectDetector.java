package io.binnacle.httpserver;

import static org.eclipse.jetty.ee10.servlet.ServletContextRequest.getServletContextRequest;

import io.binnacle.httpserver.GracefulShutdown.LongRunningRequest;
import io.binnacle.kernel.exchange.ClientConnection;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.eclipse.jetty.ee10.servlet.ServletContextRequest;
import org.eclipse.jetty.http2.HTTP2Connection;
import org.eclipse.jetty.http2.api.Stream;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.thread.Invocable;
import org.jspecify.annotations.Nullable;

/// Detects when the client of a request disconnects. Starts with the first call of [#onDisconnect].
/// Thread-safe.
///
/// Over HTTP/2, Jetty reports disconnects. Over HTTP/1.1, only reading from the connection reveals
/// them, and Jetty does not read while a request is handled. So this class reads, and the
/// connection serves no further request.
final class DisconnectDetector implements ClientConnection {
  private final HttpServletRequest request;
  private final HttpServletResponse response;
  private final GracefulShutdown shutdown;
  private List<Runnable> actions = new ArrayList<>();

  /// Used by the thread of the request alone.
  private final List<Runnable> endActions = new ArrayList<>(1);

  private boolean detecting;
  private boolean disconnected;
  private volatile @Nullable LongRunningRequest registration;
  private volatile boolean responseEnded;

  /// @param shutdown the server's shutdown, which is reported as a disconnect when it begins
  DisconnectDetector(
      HttpServletRequest request, HttpServletResponse response, GracefulShutdown shutdown) {
    this.request = request;
    this.response = response;
    this.shutdown = shutdown;
  }

  @Override
  public String host() {
    String ca = getServletContextRequest(request).getHttpURI().getAuthority();
    return ca == null ? "" : ca;
  }

  @Override
  public String escapedPath() {
    return request.getRequestURI();
  }

  @Override
  public void onDisconnect(Runnable action) {
    boolean first;
    boolean alreadyDisconnected;
    synchronized (this) {
      first = !detecting;
      detecting = true;
      alreadyDisconnected = disconnected;
      if (!alreadyDisconnected) {
        actions.add(action);
      }
    }
    if (first) {
      registration = shutdown.register(this::reportDisconnect);
      detect();
    }
    if (alreadyDisconnected) {
      action.run();
    }
  }

  @Override
  public boolean hasLeft() {
    Connection connection =
        getServletContextRequest(request).getConnectionMetaData().getConnection();
    if (connection instanceof HTTP2Connection http2) {
      Stream stream =
          http2.getSession().getStream(Integer.parseInt(request.getProtocolRequestId()));
      return stream == null || stream.isReset();
    }
    return isInputUnused() && hasInputEnded(connection.getEndPoint());
  }

  /// Whether nothing that an HTTP/1.1 client sends from now on belongs to this request.
  private boolean isInputUnused() {
    return RequestReader.hasNoBody(request) && request.getHeader("Upgrade") == null;
  }

  private boolean hasInputEnded(EndPoint endPoint) {
    try {
      int read = endPoint.fill(emptyBuffer());
      if (read > 0) {
        // The beginning of a further request is lost.
        response.setHeader("Connection", "close");
      }
      return read < 0;
    } catch (IOException broken) {
      return true;
    }
  }

  /// For Jetty a buffer is empty when its limit is zero.
  private static ByteBuffer emptyBuffer() {
    return ByteBuffer.allocate(4 << 10).limit(0);
  }

  @Override
  public void onResponseEnd(Runnable action) {
    endActions.add(action);
  }

  /// Stops the detection, since the response has ended.
  void responseEnded() {
    responseEnded = true;
    endActions.forEach(Runnable::run);
    LongRunningRequest ended = registration;
    if (ended != null) {
      ended.close();
    }
  }

  /// Runs the actions for a disconnect.
  private void reportDisconnect() {
    List<Runnable> pendingActions;
    synchronized (this) {
      disconnected = true;
      pendingActions = actions;
      actions = new ArrayList<>();
    }
    pendingActions.forEach(Runnable::run);
  }

  private void detect() {
    ServletContextRequest jettyRequest = getServletContextRequest(request);
    jettyRequest.addFailureListener(_ -> reportDisconnect());
    if (!RequestReader.isMultiplexed(request) && isInputUnused()) {
      response.setHeader("Connection", "close");
      awaitInput(jettyRequest.getConnectionMetaData().getConnection().getEndPoint());
    }
  }

  private void awaitInput(EndPoint endPoint) {
    boolean waiting =
        endPoint.tryFillInterested(
            new Callback() {
              @Override
              public void succeeded() {
                discardInput(endPoint);
              }

              @Override
              public void failed(Throwable cause) {
                if (cause instanceof TimeoutException && endPoint.isOpen()) {
                  awaitInput(endPoint);
                } else if (!responseEnded) {
                  reportDisconnect();
                }
              }

              @Override
              public Invocable.InvocationType getInvocationType() {
                return Invocable.InvocationType.NON_BLOCKING;
              }
            });
    if (!waiting && !endPoint.isOpen()) {
      reportDisconnect();
    }
  }

  /// Discards what the client sends: it belongs to a further request, which this connection does
  /// not serve.
  private void discardInput(EndPoint endPoint) {
    if (responseEnded) {
      return;
    }
    try {
      if (endPoint.fill(emptyBuffer()) >= 0) {
        awaitInput(endPoint);
      } else {
        reportDisconnect();
      }
    } catch (IOException broken) {
      reportDisconnect();
    }
  }
}
