package io.binnacle.controllers.hollownode.kubelet;

import io.binnacle.controllers.hollownode.https.WebSocket;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.zip.Deflater;

/// The server of a SPDY/3.1 connection in a WebSocket, which answers the first data of each stream
/// with a fixed response and ends the stream. A stream that the client ends without data ends
/// empty: for the error stream of a forwarded connection, that means success. So the headers of the
/// streams need not be read. Confined to one thread.
final class SpdyResponder {
  /// The control bit and the version 3, with which each control frame begins.
  private static final int CONTROL = 0x8003_0000;

  private static final int SYN_STREAM = CONTROL | 1;
  private static final int SYN_REPLY = CONTROL | 2;
  private static final int RST_STREAM = CONTROL | 3;
  private static final int PING = CONTROL | 6;

  /// In the word that has the flags and the length of a frame.
  private static final int FIN = 1 << 24;

  private static final int LENGTH_MASK = FIN - 1;
  private static final int MAX_OPEN_STREAMS = 1_000;

  /// Enough for a stream ID and a compressed header block without headers.
  private static final int MAX_REPLY_BYTES = 64;

  private static final byte[] NOTHING = {};

  private final WebSocket socket;
  private final byte[] response;
  private final Set<Integer> openStreams = new HashSet<>();
  private ByteBuffer unread = ByteBuffer.allocate(0);

  SpdyResponder(WebSocket socket, byte[] response) {
    this.socket = socket;
    this.response = response.clone();
  }

  /// Returns when the client has closed the connection.
  ///
  /// @throws IOException if a frame is malformed, or the client opens too many streams
  void run() throws IOException {
    // All header blocks of a connection are one zlib stream.
    try (Deflater headers = new Deflater()) {
      while (hasInput()) {
        int type = readInt();
        int flagsAndLength = readInt();
        int length = flagsAndLength & LENGTH_MASK;
        boolean isLast = (flagsAndLength & FIN) != 0;
        if (type >= 0) {
          skip(length);
          onData(type, length > 0, isLast);
        } else if (type == SYN_STREAM || type == RST_STREAM || type == PING) {
          onControl(type, readId(length), isLast, headers);
        } else {
          skip(length);
        }
      }
    }
  }

  private void onControl(int type, int id, boolean isLast, Deflater headers) throws IOException {
    switch (type) {
      case SYN_STREAM -> {
        accept(id & Integer.MAX_VALUE, headers);
        onData(id & Integer.MAX_VALUE, /* hasData= */ false, isLast);
      }
      case PING -> send(PING, 0, ByteBuffer.allocate(Integer.BYTES).putInt(id).array());
      default -> openStreams.remove(id);
    }
  }

  private void accept(int stream, Deflater headers) throws IOException {
    if (openStreams.add(stream) && openStreams.size() > MAX_OPEN_STREAMS) {
      throw new IOException("the client has more than " + MAX_OPEN_STREAMS + " open streams");
    }
    ByteBuffer reply = ByteBuffer.allocate(MAX_REPLY_BYTES).putInt(stream);
    headers.setInput(new byte[Integer.BYTES]); // The number of headers.
    int _ = headers.deflate(reply, Deflater.SYNC_FLUSH);
    send(SYN_REPLY, 0, Arrays.copyOf(reply.array(), reply.position()));
  }

  private void onData(int stream, boolean hasData, boolean isLast) throws IOException {
    if ((hasData || isLast) && openStreams.remove(stream)) {
      send(stream, FIN, hasData ? response : NOTHING);
    }
  }

  /// @param type that of a control frame, or the stream of a data frame
  private void send(int type, int flags, byte[] payload) throws IOException {
    socket.write(
        ByteBuffer.allocate(2 * Integer.BYTES + payload.length)
            .putInt(type)
            .putInt(flags | payload.length)
            .put(payload)
            .array());
  }

  /// Returns the ID at the beginning of a control frame's payload, and skips the rest.
  private int readId(int length) throws IOException {
    if (length < Integer.BYTES) {
      throw new IOException("a SPDY control frame has no ID");
    }
    int id = readInt();
    skip(length - Integer.BYTES);
    return id;
  }

  private int readInt() throws IOException {
    int value = 0;
    for (int i = 0; i < Integer.BYTES; i++) {
      value = (value << Byte.SIZE) | Byte.toUnsignedInt(input().get());
    }
    return value;
  }

  private void skip(int length) throws IOException {
    for (int left = length; left > 0; ) {
      ByteBuffer input = input();
      int step = Math.min(left, input.remaining());
      input.position(input.position() + step);
      left -= step;
    }
  }

  /// Returns at least one byte of a frame, which may span several messages.
  private ByteBuffer input() throws IOException {
    if (!hasInput()) {
      throw new EOFException("the connection ended within a SPDY frame");
    }
    return unread;
  }

  private boolean hasInput() throws IOException {
    while (!unread.hasRemaining()) {
      Optional<byte[]> message = socket.read();
      if (message.isEmpty()) {
        return false;
      }
      unread = ByteBuffer.wrap(message.get());
    }
    return true;
  }
}
