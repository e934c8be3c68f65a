package io.binnacle.controllers.hollownode.https;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;

/// The server's side of a WebSocket (RFC 6455). One thread may read while others write.
public final class WebSocket implements AutoCloseable {
  private static final int BINARY = 2;
  private static final int CLOSE = 8;
  private static final int PING = 9;
  private static final int PONG = 10;
  private static final int FINAL = 0x80;
  private static final int MASKED = 0x80;
  private static final int MASK_BYTES = 4;
  private static final int NORMAL_CLOSURE = 1000;
  private static final int MAX_MESSAGE_BYTES = 1 << 20;

  private final Socket socket;
  private final DataInputStream input;
  private final DataOutputStream output;
  private final ReentrantLock writeLock = new ReentrantLock();
  private boolean closed;

  /// @param input supports `mark`
  WebSocket(Socket socket, InputStream input, OutputStream output) {
    this.socket = socket;
    this.input = new DataInputStream(input);
    this.output = new DataOutputStream(output);
  }

  /// The beginning of a frame; its content follows.
  private record FrameHead(boolean isFinal, int type, int length) {}

  /// Waits until the client sends a message or closes the connection, for at most the given time or
  /// 24 days.
  ///
  /// @return false if the time is over; otherwise [#read] returns immediately
  public boolean await(Duration time) throws IOException {
    int idleTimeout = socket.getSoTimeout();
    socket.setSoTimeout(Math.clamp(time.toMillis(), 1, Integer.MAX_VALUE));
    input.mark(1);
    try {
      var _ = input.read();
      input.reset();
      return true;
    } catch (SocketTimeoutException nothing) {
      return false;
    } finally {
      socket.setSoTimeout(idleTimeout);
    }
  }

  /// Reads the next message, text or binary.
  ///
  /// @return empty when the client has closed the connection
  public Optional<byte[]> read() throws IOException {
    ByteArrayOutputStream message = new ByteArrayOutputStream();
    while (true) {
      FrameHead frame = readHead();
      if (frame.type() == CLOSE) {
        return Optional.empty();
      }
      byte[] content = readContent(frame.length());
      switch (frame.type()) {
        case PING -> write(PONG, content);
        case PONG -> {}
        default -> {
          message.writeBytes(content);
          if (message.size() > MAX_MESSAGE_BYTES) {
            throw new IOException("the message is too long");
          }
          if (frame.isFinal()) {
            return Optional.of(message.toByteArray());
          }
        }
      }
    }
  }

  private FrameHead readHead() throws IOException {
    int first = input.read();
    if (first < 0) {
      return new FrameHead(/* isFinal= */ true, CLOSE, 0);
    }
    int second = input.readUnsignedByte();
    long length = second & 0x7f;
    if (length == 126) {
      length = input.readUnsignedShort();
    } else if (length == 127) {
      length = input.readLong();
    }
    if ((second & MASKED) == 0 || length < 0 || length > MAX_MESSAGE_BYTES) {
      throw new IOException("malformed frame");
    }
    return new FrameHead((first & FINAL) != 0, first & 0x0f, (int) length);
  }

  private byte[] readContent(int length) throws IOException {
    byte[] mask = input.readNBytes(MASK_BYTES);
    byte[] content = input.readNBytes(length);
    if (content.length < length) {
      throw new IOException("incomplete frame");
    }
    for (int i = 0; i < content.length; i++) {
      content[i] ^= mask[i % MASK_BYTES];
    }
    return content;
  }

  /// Sends a binary message.
  public void write(byte[] message) throws IOException {
    write(BINARY, message);
  }

  private void write(int type, byte[] content) throws IOException {
    writeLock.lock();
    try {
      if (closed) {
        return;
      }
      output.writeByte(FINAL | type);
      if (content.length < 126) {
        output.writeByte(content.length);
      } else if (content.length <= 0xffff) {
        output.writeByte(126);
        output.writeShort(content.length);
      } else {
        output.writeByte(127);
        output.writeLong(content.length);
      }
      output.write(content);
      output.flush();
      closed = type == CLOSE;
    } finally {
      writeLock.unlock();
    }
  }

  /// Sends a close frame with the status for a normal closure.
  @Override
  public void close() throws IOException {
    write(CLOSE, new byte[] {(byte) (NORMAL_CLOSURE >> 8), (byte) (NORMAL_CLOSURE & 0xff)});
  }
}
