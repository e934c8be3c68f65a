package io.binnacle.connections;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.RejectedExecutionException;
import org.eclipse.jetty.http.HttpParser;
import org.eclipse.jetty.io.AbstractEndPoint;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.Callback;

/// Detects that an HTTP/1.1 client leaves while its request is handled. Only a read reveals that,
/// and Jetty does not read then. Thread-safe.
///
/// If a byte arrives instead, it begins the next request. The monitor then stops reading, as Go's
/// server does, and returns the byte to Jetty when it is closed.
public final class Http1DisconnectMonitor implements AutoCloseable {
  private final BudgetedHttpConnection connection;
  private final AbstractEndPoint endPoint;

  // Guarded by this.
  private final ByteBuffer nextRequest = BufferUtil.allocate(1);
  private boolean isStarted;
  private boolean isClosed;

  /// The request's thread must close the monitor before it returns to Jetty.
  public Http1DisconnectMonitor(BudgetedHttpConnection connection) {
    this.connection = connection;
    this.endPoint = (AbstractEndPoint) connection.getEndPoint();
  }

  /// Whether the client has left, as far as that can be told without reading the request's body.
  /// Does not block.
  public synchronized boolean hasLeft() {
    try {
      return !endPoint.isOpen() || (mayRead() && endPoint.fill(nextRequest) < 0);
    } catch (IOException broken) {
      return true;
    }
  }

  /// Closes the connection and runs an action when the client leaves. Does nothing if the monitor
  /// has started already, or if a part of the request's body is unread.
  public synchronized void start(Runnable onLeft) {
    if (!isStarted && mayRead()) {
      isStarted = true;
      checkLater(onLeft);
    }
  }

  private boolean mayRead() {
    if (isClosed || nextRequest.hasRemaining()) {
      return false;
    }
    HttpParser parser = connection.getParser();
    return !parser.hasContent()
        || parser.isComplete()
        || (!parser.isChunking() && parser.getContentRead() == parser.getContentLength());
  }

  /// Jetty may hold its own locks when it calls back, so the check gets a thread.
  private void checkLater(Runnable onLeft) {
    try {
      connection.getConnector().getExecutor().execute(() -> check(onLeft));
    } catch (RejectedExecutionException serverStopped) {
      onLeft.run();
    }
  }

  private void check(Runnable onLeft) {
    synchronized (this) {
      if (isClosed) {
        return;
      }
      if (!hasLeft()) {
        if (mayRead()) {
          endPoint.tryFillInterested(Callback.from(() -> checkLater(onLeft)));
        }
        // A connection that has closed just now does not call back.
        if (endPoint.isOpen()) {
          return;
        }
      }
    }
    endPoint.close();
    onLeft.run();
  }

  /// Returns the input to Jetty, which can then serve the next request.
  @Override
  public synchronized void close() {
    isClosed = true;
    if (isStarted) {
      // Jetty would close a connection on which a read is pending.
      endPoint.getFillInterest().fillable();
    }
    if (nextRequest.hasRemaining()) {
      connection.onUpgradeTo(nextRequest);
    }
  }
}
