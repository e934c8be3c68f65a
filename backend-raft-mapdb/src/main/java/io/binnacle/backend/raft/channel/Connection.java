package io.binnacle.backend.raft.channel;

import io.binnacle.spi.value.Bytes;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// A connection between two members, over which both ends can make many calls at a time.
///
/// Each end sends something at least once a second, so that the other can distinguish an idle
/// connection from a dead one: a machine that has lost its network closes no connections.
/// Thread-safe.
final class Connection {
  /// The maximum size of a frame's body. Even a message with the largest log entry stays below it.
  private static final int MAX_BODY_BYTES = 32 << 20;

  private static final long PING_MILLIS = 500;
  static final int READ_TIMEOUT_MILLIS = 2000;
  private static final int BUFFER_BYTES = 64 << 10;

  /// The types of frames. They must never change, since members of different versions connect to
  /// each other.
  private static final byte CALL = 1;

  private static final byte ANSWER = 2;
  private static final byte FAILURE = 3;
  private static final byte PING = 4;

  private static final byte NO_KIND = 0;
  private static final Frame PING_FRAME = new Frame(PING, 0, NO_KIND, Bytes.empty());

  private final Socket socket;

  /// The socket below TLS. It is closed before the TLS socket, whose `close` waits for a thread
  /// that writes. That thread may hang on a dead connection.
  private final Socket plainSocket;

  private final String peer;
  private final CallHandler handler;
  private final PeerTraffic traffic;
  private final Runnable whenClosed;
  private final AtomicLong lastCallId = new AtomicLong();
  private final Map<Long, CompletableFuture<byte[]>> pendingCalls = new ConcurrentHashMap<>();
  private final ConcurrentLinkedQueue<Frame> outgoing = new ConcurrentLinkedQueue<>();

  /// Held by the thread that is writing.
  private final ReentrantLock writeLock = new ReentrantLock();

  private final DataOutputStream out;
  private volatile boolean wroteSincePing;
  private volatile @Nullable IOException closeCause;

  /// A message on the connection.
  ///
  /// @param callId the number of the call that the frame makes or answers; 0 for a ping
  /// @param kind the kind of a call; 0 for all other frames
  private record Frame(byte type, long callId, byte kind, Bytes body) {}

  /// Takes over a socket after the handshake.
  ///
  /// @param plainSocket the socket below TLS
  /// @param peer the other end's id
  /// @param whenClosed called once, when the connection can no longer be used
  Connection(
      Socket socket,
      Socket plainSocket,
      String peer,
      CallHandler handler,
      PeerTraffic traffic,
      Runnable whenClosed)
      throws IOException {
    this.out =
        new DataOutputStream(new BufferedOutputStream(socket.getOutputStream(), BUFFER_BYTES));
    this.socket = socket;
    this.plainSocket = plainSocket;
    this.peer = peer;
    this.handler = handler;
    this.traffic = traffic;
    this.whenClosed = whenClosed;
  }

  String peer() {
    return peer;
  }

  void start(String name) throws IOException {
    socket.setSoTimeout(READ_TIMEOUT_MILLIS);
    socket.setTcpNoDelay(true);
    // On a busy server, a virtual thread may wait for a carrier until the other end has given up.
    // The handshakes of the new connections would then keep the carriers even busier.
    Thread.ofPlatform().daemon().name(name + "-ping").start(this::ping);
    Thread.ofPlatform().daemon().name(name + "-read").start(this::read);
  }

  /// Calls the other end. The future fails with a [CallFailedException] when the other end reports
  /// a failure, and with any other [IOException] when the call may or may not have arrived.
  CompletableFuture<byte[]> call(byte kind, byte[] body) {
    long callId = lastCallId.incrementAndGet();
    CompletableFuture<byte[]> answer = new CompletableFuture<>();
    pendingCalls.put(callId, answer);
    sendFrame(new Frame(CALL, callId, kind, Bytes.wrap(body)));
    IOException cause = closeCause;
    if (cause != null && pendingCalls.remove(callId) != null) {
      answer.completeExceptionally(cause);
    }
    return answer;
  }

  boolean isOpen() {
    return closeCause == null;
  }

  void close() {
    close(new IOException("the connection was closed"));
  }

  /// Writes a frame, unless another thread is already writing; that thread then writes this frame
  /// as well. There is no dedicated thread for writing, since it would have to wake up for each
  /// frame.
  private void sendFrame(Frame frame) {
    outgoing.add(frame);
    while (!outgoing.isEmpty() && closeCause == null && writeLock.tryLock()) {
      try {
        // Frames that are queued meanwhile are sent together, before the flush.
        for (Frame next = outgoing.poll(); next != null; next = outgoing.poll()) {
          write(next, out);
          traffic.addSent(next.body().length());
        }
        out.flush();
        wroteSincePing = true;
      } catch (IOException e) {
        close(e);
      } finally {
        writeLock.unlock();
      }
    }
  }

  private void ping() {
    try {
      while (closeCause == null) {
        wroteSincePing = false;
        TimeUnit.MILLISECONDS.sleep(PING_MILLIS);
        if (!wroteSincePing) {
          sendFrame(PING_FRAME);
        }
      }
    } catch (InterruptedException e) {
      close(new IOException("the thread that sends pings was interrupted", e));
      Thread.currentThread().interrupt();
    }
  }

  private static void write(Frame frame, DataOutputStream out) throws IOException {
    out.writeInt(frame.body().length());
    out.writeByte(frame.type());
    out.writeLong(frame.callId());
    out.writeByte(frame.kind());
    out.write(frame.body().unsafeArray());
  }

  private static Frame readFrame(DataInputStream in) throws IOException {
    int length = in.readInt();
    if (length < 0 || length > MAX_BODY_BYTES) {
      throw new IOException("invalid frame length: " + length);
    }
    byte type = in.readByte();
    long callId = in.readLong();
    byte kind = in.readByte();
    // Takes memory as the bytes arrive, not as the length promises them.
    byte[] body = in.readNBytes(length);
    if (body.length < length) {
      throw new EOFException();
    }
    return new Frame(type, callId, kind, Bytes.wrap(body));
  }

  private void read() {
    try {
      DataInputStream in =
          new DataInputStream(new BufferedInputStream(socket.getInputStream(), BUFFER_BYTES));
      while (closeCause == null) {
        Frame frame = readFrame(in);
        traffic.addReceived(frame.body().length());
        receive(frame);
      }
    } catch (EOFException e) {
      close(new IOException("the other end closed the connection", e));
    } catch (IOException | RuntimeException e) {
      close(
          e instanceof IOException known
              ? known
              : new IOException("a call failed unexpectedly", e));
    }
  }

  private void receive(Frame frame) throws IOException {
    switch (frame.type()) {
      case CALL ->
          handler.handle(peer, frame.kind(), frame.body().unsafeArray(), answerTo(frame.callId()));
      case ANSWER -> {
        CompletableFuture<byte[]> pendingAnswer = pendingCalls.remove(frame.callId());
        if (pendingAnswer != null) {
          pendingAnswer.complete(frame.body().unsafeArray());
        }
      }
      case FAILURE -> {
        CompletableFuture<byte[]> pendingAnswer = pendingCalls.remove(frame.callId());
        if (pendingAnswer != null) {
          pendingAnswer.completeExceptionally(new CallFailedException(frame.body().utf8()));
        }
      }
      case PING -> {}
      default -> throw new IOException("unknown frame type " + frame.type());
    }
  }

  private CallHandler.Answer answerTo(long callId) {
    return new CallHandler.Answer() {
      @Override
      public void send(byte[] body) {
        sendFrame(new Frame(ANSWER, callId, NO_KIND, Bytes.wrap(body)));
      }

      @Override
      public void fail(String reason) {
        sendFrame(new Frame(FAILURE, callId, NO_KIND, Bytes.utf8(reason)));
      }
    };
  }

  /// Closes the connection, and fails all calls that were not answered.
  private void close(IOException cause) {
    synchronized (this) {
      if (closeCause != null) {
        return;
      }
      closeCause = cause;
    }
    try {
      plainSocket.close();
      socket.close();
    } catch (IOException e) {
      cause.addSuppressed(e);
    }
    for (Long callId : List.copyOf(pendingCalls.keySet())) {
      CompletableFuture<byte[]> pendingAnswer = pendingCalls.remove(callId);
      if (pendingAnswer != null) {
        pendingAnswer.completeExceptionally(
            new IOException(
                "the connection to " + peer + " was closed: " + cause.getMessage(), cause));
      }
    }
    whenClosed.run();
  }
}
