package io.binnacle.clients.http;

import io.binnacle.spi.storage.Deadline;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ProtocolException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.eclipse.jetty.http2.ErrorCode;
import org.eclipse.jetty.http2.FlowControlStrategy;
import org.eclipse.jetty.http2.frames.DataFrame;
import org.eclipse.jetty.http2.frames.Frame;
import org.eclipse.jetty.http2.frames.GoAwayFrame;
import org.eclipse.jetty.http2.frames.HeadersFrame;
import org.eclipse.jetty.http2.frames.PingFrame;
import org.eclipse.jetty.http2.frames.PrefaceFrame;
import org.eclipse.jetty.http2.frames.PushPromiseFrame;
import org.eclipse.jetty.http2.frames.ResetFrame;
import org.eclipse.jetty.http2.frames.SettingsFrame;
import org.eclipse.jetty.http2.frames.WindowUpdateFrame;
import org.eclipse.jetty.http2.parser.Parser;
import org.eclipse.jetty.io.ByteBufferPool;

/// An HTTP/2 connection for requests whose bodies and responses are in memory. Each caller writes
/// its own request, and one thread reads all responses. The connection closes itself when it is
/// idle or broken. Thread-safe; blocks.
final class Http2Connection {
  private static final int MAX_HEADER_BYTES = 64 << 10;
  private static final int MAX_STREAMS = 250;
  private static final int LAST_STREAM = Integer.MAX_VALUE - 2 * MAX_STREAMS;

  /// The size of each response is limited, so flow control need not limit it.
  private static final int RECEIVE_WINDOW = 1 << 30;

  private final OutboundConnection connection;

  /// Guards the writer and all fields below.
  private final ReentrantLock lock = new ReentrantLock();

  private final Condition changed = lock.newCondition();
  private final Http2Writer writer;
  private final Map<Integer, Exchange> exchanges = new HashMap<>();
  private int nextStream = 1;
  private int reservations;
  private int maxStreams = MAX_STREAMS;
  private long window = FlowControlStrategy.DEFAULT_WINDOW_SIZE;
  private long initialWindow = FlowControlStrategy.DEFAULT_WINDOW_SIZE;
  private long reads;
  private int unacknowledgedBytes;
  private boolean isRetired;

  private static final class Exchange {
    final Http2Stream response;

    /// The window of the stream, less the initial one, which the server can change.
    long credit;

    Exchange(Http2Stream response) {
      this.response = response;
    }
  }

  private Http2Connection(OutboundConnection connection) {
    this.connection = connection;
    this.writer = new Http2Writer(connection);
  }

  /// Returns a connection with one reservation.
  static Http2Connection start(OutboundConnection connection) throws IOException {
    Http2Connection started = new Http2Connection(connection);
    started.reservations = 1;
    Map<Integer, Integer> settings =
        Map.of(
            SettingsFrame.ENABLE_PUSH,
            0,
            SettingsFrame.INITIAL_WINDOW_SIZE,
            RECEIVE_WINDOW,
            SettingsFrame.MAX_HEADER_LIST_SIZE,
            MAX_HEADER_BYTES);
    started.writer.write(
        new PrefaceFrame(),
        new SettingsFrame(settings, /* reply= */ false),
        new WindowUpdateFrame(0, RECEIVE_WINDOW));
    connection.setReadTimeout(ConnectionPool.IDLE_TIMEOUT);
    Thread.ofVirtual().name("http2-responses").start(started::read);
    return started;
  }

  /// Reserves a stream, unless none is free. The caller must then call [#send] once.
  boolean tryReserve() {
    lock.lock();
    try {
      boolean isFree = !isRetired && reservations < maxStreams;
      reservations += isFree ? 1 : 0;
      return isFree;
    } finally {
      lock.unlock();
    }
  }

  /// Takes no more requests, and closes the connection after the last response.
  void retire() {
    lock.lock();
    try {
      isRetired = true;
      closeIfUnused();
    } finally {
      lock.unlock();
    }
  }

  /// Whether the connection takes no more requests.
  boolean isRetired() {
    lock.lock();
    try {
      return isRetired;
    } finally {
      lock.unlock();
    }
  }

  /// Sends a request on a reserved stream, and waits for the whole response.
  CompleteResponse send(RequestMessage request, Http2Stream response, Deadline deadline)
      throws IOException {
    lock.lock();
    int stream = nextStream;
    nextStream += 2;
    isRetired |= nextStream > LAST_STREAM;
    long readsBefore = reads;
    boolean isSent = false;
    try {
      try {
        isSent = write(stream, request, new Exchange(response), deadline);
      } finally {
        lock.unlock();
      }
      CompleteResponse complete = response.await(deadline);
      connection.reportCertificate();
      return complete;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("context canceled");
    } finally {
      release(stream, isSent && response.hasEnded() && !response.hasFailed(), readsBefore);
    }
  }

  /// Returns false if the response or the deadline came before the end of the body.
  private boolean write(int stream, RequestMessage request, Exchange exchange, Deadline deadline)
      throws IOException, InterruptedException {
    HeadersFrame head = Http2Writer.head(stream, request);
    exchanges.put(stream, exchange);
    writer.write(head);
    for (long left = request.length(); left > 0; ) {
      if (exchange.response.hasEnded() || deadline.passed()) {
        return false;
      }
      int size =
          (int)
              Math.min(
                  Math.min(left, Http2Writer.MAX_DATA_BYTES),
                  Math.min(window, initialWindow + exchange.credit));
      if (size <= 0) {
        changed.awaitNanos(deadline.remaining().toNanos());
        continue;
      }
      left -= size;
      window -= size;
      exchange.credit -= size;
      writer.write(
          new DataFrame(
              stream,
              ByteBuffer.wrap(request.body().readNBytes(size)),
              /* endStream= */ left == 0));
    }
    return true;
  }

  private void release(int stream, boolean isClosed, long readsBefore) {
    lock.lock();
    try {
      reservations--;
      if (exchanges.remove(stream) != null && !isClosed) {
        // A server that has sent nothing at all may be gone, and later requests should not wait for
        // it.
        isRetired |= reads == readsBefore;
        writer.write(new ResetFrame(stream, ErrorCode.CANCEL_STREAM_ERROR.code));
      }
    } catch (IOException closed) {
      isRetired = true;
    } finally {
      closeIfUnused();
      lock.unlock();
    }
  }

  private void closeIfUnused() {
    if (isRetired && reservations == 0) {
      connection.close();
    }
  }

  private void read() {
    Parser parser = new Parser(ByteBufferPool.NON_POOLING, MAX_HEADER_BYTES);
    parser.init(new Receiver());
    byte[] buffer = new byte[Http2Writer.MAX_DATA_BYTES];
    try {
      for (int count; (count = connection.in().read(buffer)) >= 0; ) {
        lock.lock();
        try {
          reads++;
          parser.parse(ByteBuffer.wrap(buffer, 0, count));
          changed.signalAll();
        } finally {
          lock.unlock();
        }
      }
      close(new EOFException());
    } catch (SocketTimeoutException idle) {
      close(new IOException("http2: client connection lost", idle));
    } catch (IOException e) {
      close(e);
    }
  }

  private void close(IOException cause) {
    connection.close();
    lock.lock();
    try {
      isRetired = true;
      exchanges.values().forEach(exchange -> exchange.response.fail(cause));
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /// Called with the lock.
  private final class Receiver implements Parser.Listener {
    @Override
    public void onHeaders(HeadersFrame frame) {
      responseOf(frame.getStreamId()).ifPresent(response -> response.receive(frame));
    }

    @Override
    public void onData(DataFrame frame) {
      unacknowledgedBytes += frame.flowControlLength();
      responseOf(frame.getStreamId()).ifPresent(response -> response.receive(frame));
      if (unacknowledgedBytes > RECEIVE_WINDOW / 2) {
        reply(new WindowUpdateFrame(0, unacknowledgedBytes));
        unacknowledgedBytes = 0;
      }
    }

    @Override
    public void onWindowUpdate(WindowUpdateFrame frame) {
      Exchange exchange = exchanges.get(frame.getStreamId());
      if (frame.getStreamId() == 0) {
        window += frame.getWindowDelta();
      } else if (exchange != null) {
        exchange.credit += frame.getWindowDelta();
      }
    }

    @Override
    public void onSettings(SettingsFrame frame) {
      if (frame.isReply()) {
        return;
      }
      Map<Integer, Integer> settings = frame.getSettings();
      maxStreams =
          Math.min(
              MAX_STREAMS, settings.getOrDefault(SettingsFrame.MAX_CONCURRENT_STREAMS, maxStreams));
      initialWindow = settings.getOrDefault(SettingsFrame.INITIAL_WINDOW_SIZE, (int) initialWindow);
      reply(new SettingsFrame(Map.of(), /* reply= */ true));
    }

    @Override
    public void onPing(PingFrame frame) {
      if (!frame.isReply()) {
        reply(new PingFrame(frame.getPayload(), /* reply= */ true));
      }
    }

    @Override
    public void onReset(ResetFrame frame) {
      Exchange exchange = exchanges.remove(frame.getStreamId());
      if (exchange == null) {
        return;
      }
      String message =
          "stream error: stream ID %d; %s; received from peer"
              .formatted(frame.getStreamId(), nameOf(frame.getError()));
      // Only a request that the server has not processed is worth sending again.
      exchange.response.fail(
          frame.getError() == ErrorCode.REFUSED_STREAM_ERROR.code
              ? new IOException(message)
              : new ProtocolException(message));
    }

    @Override
    public void onGoAway(GoAwayFrame frame) {
      isRetired = true;
      IOException refused =
          new IOException("http2: Transport received Server's graceful shutdown GOAWAY");
      exchanges.forEach(
          (stream, exchange) -> {
            if (stream > frame.getLastStreamId()) {
              exchange.response.fail(refused);
            }
          });
      closeIfUnused();
    }

    @Override
    public void onPushPromise(PushPromiseFrame frame) {
      onConnectionFailure(ErrorCode.PROTOCOL_ERROR.code, "unexpected push");
    }

    @Override
    public void onStreamFailure(int stream, int error, String reason) {
      responseOf(stream)
          .ifPresent(
              response ->
                  response.fail(
                      new ProtocolException(
                          "stream error: stream ID %d; %s".formatted(stream, nameOf(error)))));
    }

    @Override
    public void onConnectionFailure(int error, String reason) {
      close(new ProtocolException("connection error: " + nameOf(error)));
    }

    private Optional<Http2Stream> responseOf(int stream) {
      return Optional.ofNullable(exchanges.get(stream))
          .map(exchange -> exchange.response)
          .filter(response -> !response.hasEnded());
    }

    private void reply(Frame frame) {
      try {
        writer.write(frame);
      } catch (IOException e) {
        close(e);
      }
    }
  }

  /// Returns the name of an error code in RFC 9113, which Go's messages use.
  private static String nameOf(int error) {
    return ErrorCode.toString(error, "unknown_error")
        .toUpperCase(Locale.ROOT)
        .replace("CANCEL_STREAM_ERROR", "CANCEL")
        .replace("REFUSED_STREAM_ERROR", "REFUSED_STREAM");
  }
}
