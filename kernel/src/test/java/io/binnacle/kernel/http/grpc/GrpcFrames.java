package io.binnacle.kernel.http.grpc;

import io.binnacle.spi.value.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// A service's side of a call by gRPC, in frames of HTTP/2.
public final class GrpcFrames {
  static final int DATA = 0;
  static final int HEADERS = 1;
  static final int SETTINGS = 4;
  static final int PING = 6;
  static final int WINDOW_UPDATE = 8;
  static final int END_STREAM = 1;
  static final int END_HEADERS = 4;

  /// `:status: 200` of HPACK's static table.
  static final byte STATUS_OK = (byte) 0x88;

  /// The bytes before a message: whether it is compressed, and its length.
  private static final int PREFIX = 5;

  private GrpcFrames() {}

  /// @param headers as they were sent, which shows those that are not compressed
  public record Request(String headers, Bytes message) {}

  /// Reads the first call of a connection.
  public static Request readRequest(DataInputStream in) throws IOException {
    in.skipNBytes("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".length());
    StringBuilder headers = new StringBuilder();
    ByteArrayOutputStream data = new ByteArrayOutputStream();
    boolean complete = false;
    while (!complete) {
      int length = in.readUnsignedShort() << 8 | in.readUnsignedByte();
      int type = in.readUnsignedByte();
      int flags = in.readUnsignedByte();
      in.skipNBytes(4);
      byte[] payload = in.readNBytes(length);
      if (type == HEADERS) {
        headers.append(new String(payload, StandardCharsets.ISO_8859_1));
      } else if (type == DATA) {
        data.writeBytes(payload);
        complete = (flags & END_STREAM) != 0;
      }
    }
    return new Request(
        headers.toString(),
        Bytes.wrap(Arrays.copyOfRange(data.toByteArray(), PREFIX, data.size())));
  }

  /// Writes the response to the first call of a connection.
  public static void respond(OutputStream out, byte[] message) throws IOException {
    ByteBuffer data = ByteBuffer.allocate(PREFIX + message.length);
    frame(out, HEADERS, END_HEADERS, 1, new byte[] {STATUS_OK});
    frame(out, DATA, 0, 1, data.put((byte) 0).putInt(message.length).put(message).array());
    frame(out, HEADERS, END_HEADERS | END_STREAM, 1, trailers("grpc-status", "0"));
  }

  static void frame(OutputStream out, int type, int flags, int stream, byte[] payload)
      throws IOException {
    out.write(
        new byte[] {
          0,
          (byte) (payload.length >> 8),
          (byte) payload.length,
          (byte) type,
          (byte) flags,
          0,
          0,
          0,
          (byte) stream
        });
    out.write(payload);
  }

  static byte[] trailers(String... fields) {
    ByteArrayOutputStream block = new ByteArrayOutputStream();
    for (int i = 0; i < fields.length; i++) {
      if (i % 2 == 0) {
        block.write(0);
      }
      byte[] text = fields[i].getBytes(StandardCharsets.US_ASCII);
      block.write(text.length);
      block.writeBytes(text);
    }
    return block.toByteArray();
  }
}
