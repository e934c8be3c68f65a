package io.binnacle.httpserver;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.eclipse.jetty.http2.HTTP2Connection;
import org.eclipse.jetty.http2.HTTP2Session;
import org.eclipse.jetty.http2.HTTP2Stream;
import org.eclipse.jetty.http2.frames.ResetFrame;
import org.eclipse.jetty.http2.frames.WindowUpdateFrame;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.RateControl;

/// Closes an HTTP/2 connection that causes work without using the results, as in a rapid reset
/// attack (CVE-2023-44487) or a flood of pings. Thread-safe.
///
/// The limits are relative to the connection's traffic. A limit per second, such as Jetty's own,
/// does not protect an overloaded server, because that server reads too slowly to reach it.
final class Http2FloodGuard implements RateControl {
  /// Enough for a client to cancel all its streams at once, with a ping for each.
  static final int BURST = 2 * HttpServer.STREAMS_PER_CONNECTION;

  /// For connections without new requests, such as those that only watch and ping.
  private static final double FRAMES_PER_SECOND = 10;

  private static final double EARLY_RESETS_PER_REQUEST = 0.5;

  /// Enough for the largest headers, or for a window of data that follows a rejected request.
  private static final double FRAMES_PER_REQUEST = 100;

  /// For clients that estimate the bandwidth with a ping after each event of a watch. Far more than
  /// the acknowledgement of a ping, so that a flood cannot pay for itself.
  private static final double BYTES_SENT_PER_FRAME = 128;

  private final LongSupplier nanoTime;
  private final Streams streams;
  private final Allowance frames = new Allowance();
  private final Allowance earlyResets = new Allowance();
  private long lastNanos;
  private long lastOpened;
  private long lastSent;

  /// The streams of a connection.
  interface Streams {
    /// Returns how many streams the client has opened so far.
    long opened();

    /// Returns how many bytes the server has sent so far.
    long bytesSent();

    /// Returns whether the stream is open and its response has not started.
    boolean awaitsResponse(int id);
  }

  Http2FloodGuard(Streams streams, LongSupplier nanoTime) {
    this.streams = streams;
    this.nanoTime = nanoTime;
    this.lastNanos = nanoTime.getAsLong();
  }

  static Http2FloodGuard of(EndPoint endPoint) {
    return new Http2FloodGuard(new JettyStreams(endPoint), System::nanoTime);
  }

  /// Counts a frame that neither starts a request nor carries its data. Jetty also reports the
  /// resets that it sends, which a client can provoke.
  ///
  /// @return false to close the connection
  @Override
  public synchronized boolean onEvent(Object frame) {
    // Jetty reports window updates for streams that have ended. client-go sends one for each 4 KiB
    // that it reads of a buffered response. They cost no more than those for open streams.
    if (frame instanceof WindowUpdateFrame update && update.getWindowDelta() > 0) {
      return true;
    }
    replenish();
    boolean isEarlyReset =
        frame instanceof ResetFrame reset && streams.awaitsResponse(reset.getStreamId());
    return frames.tryTake() && (!isEarlyReset || earlyResets.tryTake());
  }

  private void replenish() {
    long now = nanoTime.getAsLong();
    long opened = streams.opened();
    long sent = streams.bytesSent();
    double seconds = (double) (now - lastNanos) / TimeUnit.SECONDS.toNanos(1);
    long requests = opened - lastOpened;
    double forTime = seconds * FRAMES_PER_SECOND;
    frames.add(forTime + requests * FRAMES_PER_REQUEST + (sent - lastSent) / BYTES_SENT_PER_FRAME);
    earlyResets.add(forTime + requests * EARLY_RESETS_PER_REQUEST);
    lastNanos = now;
    lastOpened = opened;
    lastSent = sent;
  }

  /// A token bucket.
  private static final class Allowance {
    private double tokens = BURST;

    void add(double earned) {
      tokens = Math.min(BURST, tokens + earned);
    }

    boolean tryTake() {
      if (tokens < 1) {
        return false;
      }
      tokens--;
      return true;
    }
  }

  /// Jetty creates the guard before the session, so each call looks up the session.
  private record JettyStreams(EndPoint endPoint) implements Streams {
    @Override
    public long opened() {
      return session().getStreamsOpened();
    }

    @Override
    public long bytesSent() {
      return session().getBytesWritten();
    }

    @Override
    public boolean awaitsResponse(int id) {
      HTTP2Stream stream = session().getStream(id);
      return stream != null && !stream.isCommitted();
    }

    private HTTP2Session session() {
      return ((HTTP2Connection) endPoint.getConnection()).getSession();
    }
  }
}
