package io.binnacle.controllers.hollownode.kubelet;

import io.binnacle.controllers.hollownode.https.WebSocket;
import io.binnacle.controllers.hollownode.kubelet.PodConnections.Sink;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// The server of a SPDY/3.1 connection in a WebSocket, for port forwarding. For each connection,
/// the client opens an error stream and then a data stream; an error stream that ends empty means
/// success. Kubernetes uses no flow control. Confined to one thread.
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

  /// The ID of an associated stream and the priority, which precede the headers of a new stream.
  private static final int UNUSED_BYTES = 6;

  private static final int MAX_CHUNK_BYTES = 32 << 10;
  private static final byte[] NOTHING = {};

  private final WebSocket socket;
  private final PodConnections connections;

  /// The error streams that wait for their data stream, by request ID.
  private final Map<String, Integer> errorStreams = new HashMap<>();

  /// By the ID of their data stream, until the pod or the client has closed them.
  private final Map<Integer, Connection> open = new HashMap<>();

  private ByteBuffer unread = ByteBuffer.allocate(0);

  private record Connection(Sink pod, DataStream client) {}

  private final class DataStream implements Sink {
    private final int id;
    private volatile boolean hasEnded;

    DataStream(int id) {
      this.id = id;
    }

    @Override
    public void write(byte[] data) throws IOException {
      send(id, 0, data);
    }

    @Override
    public void end() throws IOException {
      hasEnded = true;
      send(id, FIN, NOTHING);
    }
  }

  SpdyResponder(WebSocket socket, PodConnections connections) {
    this.socket = socket;
    this.connections = connections;
  }

  /// Returns when the client has closed the connection.
  ///
  /// @throws IOException if a frame is malformed, or the client opens too many streams
  void run() throws IOException {
    try (SpdyHeaders headers = new SpdyHeaders()) {
      while (hasInput()) {
        int type = readInt();
        int flagsAndLength = readInt();
        int length = flagsAndLength & LENGTH_MASK;
        switch (type) {
          case SYN_STREAM -> accept(length, headers);
          case PING ->
              send(PING, 0, ByteBuffer.allocate(Integer.BYTES).putInt(readId(length)).array());
          case RST_STREAM -> reset(readId(length));
          default -> forward(type, length, (flagsAndLength & FIN) != 0);
        }
      }
    }
  }

  private void accept(int length, SpdyHeaders headers) throws IOException {
    int headerBytes = length - Integer.BYTES - UNUSED_BYTES;
    if (headerBytes < 0 || headerBytes > SpdyHeaders.MAX_BYTES) {
      throw new IOException("the first frame of a SPDY stream has " + length + " bytes");
    }
    int stream = readId(length - headerBytes) & Integer.MAX_VALUE;
    Map<String, String> fields = headers.decode(read(headerBytes));
    open.values().removeIf(connection -> connection.client().hasEnded);
    if (open.containsKey(stream) || open.size() + errorStreams.size() >= MAX_OPEN_STREAMS) {
      throw new IOException(
          "the client reuses a stream, or has more than " + MAX_OPEN_STREAMS + " open streams");
    }
    byte[] block = headers.encodeNone();
    send(
        SYN_REPLY,
        0,
        ByteBuffer.allocate(Integer.BYTES + block.length).putInt(stream).put(block).array());
    String request = fields.getOrDefault("requestid", "");
    if (fields.getOrDefault("streamtype", "").equals("error")) {
      errorStreams.put(request, stream);
      return;
    }
    String error = connect(new DataStream(stream), fields.getOrDefault("port", ""));
    Integer errorStream = errorStreams.remove(request);
    if (errorStream != null) {
      send(errorStream, FIN, error.getBytes(StandardCharsets.UTF_8));
    }
  }

  /// Returns the error for the client; empty if there is none.
  private String connect(DataStream client, String port) throws IOException {
    if (!PortForwardRequest.isPort(port)) {
      throw new IOException("a SPDY stream has no valid port");
    }
    try {
      open.put(client.id, new Connection(connections.open(Integer.parseInt(port), client), client));
      return "";
    } catch (ConnectException e) {
      client.end();
      return String.valueOf(e.getMessage());
    }
  }

  private void reset(int stream) throws IOException {
    Connection connection = open.remove(stream);
    if (connection != null) {
      connection.pod().abort();
    }
  }

  /// Passes a frame of an open data stream on, and skips any other.
  private void forward(int stream, int length, boolean isLast) throws IOException {
    Connection connection = open.get(stream);
    if (connection == null) {
      skip(length);
      return;
    }
    for (int left = length; left > 0; left -= MAX_CHUNK_BYTES) {
      connection.pod().write(read(Math.min(left, MAX_CHUNK_BYTES)));
    }
    if (isLast) {
      connection.pod().end();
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
    return ByteBuffer.wrap(read(Integer.BYTES)).getInt();
  }

  private void skip(int length) throws IOException {
    for (int left = length; left > 0; left -= MAX_CHUNK_BYTES) {
      read(Math.min(left, MAX_CHUNK_BYTES));
    }
  }

  private byte[] read(int length) throws IOException {
    byte[] bytes = new byte[length];
    for (int filled = 0; filled < length; ) {
      ByteBuffer input = input();
      int step = Math.min(length - filled, input.remaining());
      input.get(bytes, filled, step);
      filled += step;
    }
    return bytes;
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
