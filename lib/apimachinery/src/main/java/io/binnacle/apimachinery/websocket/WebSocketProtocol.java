package io.binnacle.apimachinery.websocket;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.BiFunction;

/// The handshake and the frames of RFC 6455, for a server that sends messages and ignores those of
/// the client.
public final class WebSocketProtocol {
  public static final String KEY = "Sec-WebSocket-Key";
  public static final String PROTOCOL = "Sec-WebSocket-Protocol";

  /// Appended to the client's key before it is hashed.
  private static final String ACCEPT_SUFFIX = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";

  private static final int TEXT = 1;
  private static final int BINARY = 2;
  private static final int CLOSE = 8;
  private static final int PING = 9;
  private static final int PONG = 10;

  private static final int FINAL = 0x80;
  private static final int MASKED = 0x80;

  /// The status code 1000, of a normal end, which a close message contains.
  private static final byte[] NORMAL_END = {0x03, (byte) 0xe8};

  /// The longest header of a message to the client.
  private static final int MAX_HEADER_BYTES = 10;

  private static final int LARGEST_CONTROL = 125;

  /// These values in place of a length announce that it follows in two or eight bytes.
  private static final int LENGTH_IN_TWO_BYTES = 126;

  private static final int LENGTH_IN_EIGHT_BYTES = 127;

  private WebSocketProtocol() {}

  /// Receives the payload of each ping from the client.
  @FunctionalInterface
  public interface PingHandler {
    void onPing(byte[] payload) throws IOException;
  }

  /// Returns the headers of the response that switches protocols.
  ///
  /// @param protocol the selected subprotocol; empty for none
  /// @param header creates a header from its name and value
  public static <H> List<H> acceptHeaders(
      String key, String protocol, BiFunction<String, String, H> header) {
    List<H> headers = new ArrayList<>();
    headers.add(header.apply("Upgrade", "websocket"));
    headers.add(header.apply("Connection", "Upgrade"));
    headers.add(header.apply("Sec-WebSocket-Accept", acceptKey(key)));
    if (!protocol.isEmpty()) {
      headers.add(header.apply(PROTOCOL, protocol));
    }
    return headers;
  }

  private static String acceptKey(String key) {
    try {
      byte[] digest =
          MessageDigest.getInstance("SHA-1")
              .digest((key.strip() + ACCEPT_SUFFIX).getBytes(StandardCharsets.US_ASCII));
      return Base64.getEncoder().encodeToString(digest);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-1", e);
    }
  }

  public static void writeText(OutputStream out, byte[] utf8) throws IOException {
    write(out, TEXT, utf8);
  }

  public static void writeBinary(OutputStream out, byte[] payload) throws IOException {
    write(out, BINARY, payload);
  }

  public static void writePong(OutputStream out, byte[] payload) throws IOException {
    write(out, PONG, payload);
  }

  public static void writeClose(OutputStream out) throws IOException {
    write(out, CLOSE, NORMAL_END);
  }

  private static void write(OutputStream out, int opcode, byte[] payload) throws IOException {
    ByteBuffer message = ByteBuffer.allocate(payload.length + MAX_HEADER_BYTES);
    message.put((byte) (FINAL | opcode));
    if (payload.length <= LARGEST_CONTROL) {
      message.put((byte) payload.length);
    } else if (payload.length <= 0xffff) {
      message.put((byte) LENGTH_IN_TWO_BYTES).putShort((short) payload.length);
    } else {
      message.put((byte) LENGTH_IN_EIGHT_BYTES).putLong(payload.length);
    }
    message.put(payload);
    out.write(message.array(), 0, message.position());
  }

  /// Reads the client's frames up to its close frame, and discards all except pings.
  public static void readUntilClose(InputStream fromClient, PingHandler pings) throws IOException {
    DataInputStream in = new DataInputStream(fromClient);
    int opcode = 0;
    while (opcode != CLOSE) {
      opcode = in.readByte() & 0x0f;
      byte[] payload = payload(in);
      if (opcode == PING) {
        pings.onPing(payload);
      }
    }
  }

  /// Reads a payload. Returns it if it is short enough for a ping, which is answered with the same
  /// payload; otherwise discards it.
  private static byte[] payload(DataInputStream in) throws IOException {
    int second = in.readByte();
    long length = second & 0x7f;
    if (length == LENGTH_IN_TWO_BYTES) {
      length = in.readUnsignedShort();
    } else if (length == LENGTH_IN_EIGHT_BYTES) {
      length = in.readLong();
      if (length < 0) {
        throw new ProtocolException("a WebSocket message of 2^63 bytes or more");
      }
    }
    byte[] mask = (second & MASKED) != 0 ? in.readNBytes(4) : new byte[4];
    if (length > LARGEST_CONTROL) {
      in.skipNBytes(length);
      return new byte[0];
    }
    byte[] payload = in.readNBytes((int) length);
    for (int i = 0; i < payload.length; i++) {
      payload[i] ^= mask[i % mask.length];
    }
    return payload;
  }
}
