package io.binnacle.benchmarks.sweep;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// Sends gRPC calls to an etcd port without TLS, one at a time. The JDK's client cannot speak
/// HTTP/2 to such a port. Not thread-safe.
final class EtcdConnection implements AutoCloseable {
  private static final int DATA = 0;
  private static final int HEADERS = 1;
  private static final int RST_STREAM = 3;
  private static final int SETTINGS = 4;
  private static final int PING = 6;
  private static final int GOAWAY = 7;
  private static final int WINDOW_UPDATE = 8;
  private static final int END_STREAM = 1;
  private static final int ACK = 1;
  private static final int END_HEADERS = 4;
  private static final short INITIAL_WINDOW_SIZE = 4;

  /// More than a task receives, so that the windows need no updates.
  private static final int WINDOW = 1 << 30;

  private static final int TIMEOUT_MILLIS = 60_000;

  private final Socket socket;
  private final DataInputStream in;
  private final DataOutputStream out;
  private int stream = -1;

  EtcdConnection(int port) throws IOException {
    socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setTcpNoDelay(true);
    socket.setSoTimeout(TIMEOUT_MILLIS);
    in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
    out.writeBytes("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");
    write(
        SETTINGS,
        0,
        0,
        ByteBuffer.allocate(6).putShort(INITIAL_WINDOW_SIZE).putInt(WINDOW).array());
    write(WINDOW_UPDATE, 0, 0, ByteBuffer.allocate(4).putInt(WINDOW).array());
  }

  /// Returns a protobuf field of bytes or of a message.
  static byte[] field(int number, byte[]... parts) {
    byte[] content = join(parts);
    ByteArrayOutputStream field = new ByteArrayOutputStream();
    field.write(number << 3 | 2);
    int length = content.length;
    for (; length >= 0x80; length >>>= 7) {
      field.write(length | 0x80);
    }
    field.write(length);
    field.writeBytes(content);
    return field.toByteArray();
  }

  static byte[] field(int number, String text) {
    return field(number, text.getBytes(StandardCharsets.UTF_8));
  }

  /// Returns a protobuf field of a number below 128.
  static byte[] field(int number, int value) {
    return new byte[] {(byte) (number << 3), (byte) value};
  }

  private static byte[] join(byte[]... parts) {
    ByteArrayOutputStream joined = new ByteArrayOutputStream();
    List.of(parts).forEach(joined::writeBytes);
    return joined.toByteArray();
  }

  /// @param method such as `KV/Put`
  /// @param fields of the request, which must fit into one frame
  /// @throws IOException also if the call ends without a response
  void call(String method, byte[]... fields) throws IOException {
    stream += 2;
    byte[] headers =
        join(
            header(":method", "POST"),
            header(":scheme", "http"),
            header(":path", "/etcdserverpb." + method),
            header(":authority", "127.0.0.1"),
            header("content-type", "application/grpc"),
            header("te", "trailers"));
    write(HEADERS, END_HEADERS, stream, headers);
    byte[] message = join(fields);
    write(
        DATA,
        END_STREAM,
        stream,
        ByteBuffer.allocate(5 + message.length)
            .position(1)
            .putInt(message.length)
            .put(message)
            .array());
    out.flush();
    if (readResponse() == 0) {
      throw new IOException(method + " failed");
    }
  }

  /// Returns the size of the response.
  private long readResponse() throws IOException {
    long size = 0;
    while (true) {
      int head = in.readInt();
      int type = head & 0xff;
      int flags = in.readUnsignedByte();
      boolean isCurrent = in.readInt() == stream;
      byte[] payload = in.readNBytes(head >>> 8);
      if (type == GOAWAY || (type == RST_STREAM && isCurrent)) {
        throw new IOException("the server ended the call");
      } else if ((type == SETTINGS || type == PING) && (flags & ACK) == 0) {
        write(type, ACK, 0, type == PING ? payload : new byte[0]);
        out.flush();
      } else if (type == DATA) {
        size += payload.length;
      } else if (type == HEADERS && (flags & END_STREAM) != 0) {
        return size;
      }
    }
  }

  /// Returns HPACK's literal form of a short header.
  private static byte[] header(String name, String value) {
    return ("\0" + (char) name.length() + name + (char) value.length() + value)
        .getBytes(StandardCharsets.US_ASCII);
  }

  private void write(int type, int flags, int id, byte[] payload) throws IOException {
    out.writeInt(payload.length << 8 | type);
    out.writeByte(flags);
    out.writeInt(id);
    out.write(payload);
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
