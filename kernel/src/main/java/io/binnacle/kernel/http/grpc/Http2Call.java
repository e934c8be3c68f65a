package io.binnacle.kernel.http.grpc;

import io.binnacle.spi.value.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.MetaData;
import org.eclipse.jetty.http2.hpack.HpackDecoder;
import org.eclipse.jetty.http2.hpack.HpackException;

/// The only request of an HTTP/2 connection. The response is smaller than the window that a
/// connection begins with. Confined to one thread.
final class Http2Call {
  private static final byte[] PREFACE =
      "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII);

  private static final int DATA = 0;
  private static final int HEADERS = 1;
  private static final int RST_STREAM = 3;
  private static final int SETTINGS = 4;
  private static final int PING = 6;
  private static final int GOAWAY = 7;
  private static final int WINDOW_UPDATE = 8;
  private static final int CONTINUATION = 9;

  /// The setting for the window that streams begin with.
  private static final int INITIAL_WINDOW_SIZE = 4;

  private static final int DEFAULT_WINDOW = 65_535;

  private static final int ACK = 1;
  private static final int END_STREAM = 1;
  private static final int END_HEADERS = 4;
  private static final int PADDED = 8;
  private static final int PRIORITY = 32;

  private static final int FRAME_HEAD = 9;
  private static final int PRIORITY_BYTES = 5;
  private static final int SETTING_BYTES = 6;
  private static final int STREAM = 1;

  /// What both sides accept until they agree on more.
  private static final int LARGEST_FRAME = 16 << 10;

  private static final int LARGEST_HEADERS = 64 << 10;

  private final ByteChannel channel;
  private final HpackDecoder decoder = new HpackDecoder(LARGEST_HEADERS, System::nanoTime);
  private final ByteArrayOutputStream headers = new ByteArrayOutputStream();
  private final ByteArrayOutputStream body = new ByteArrayOutputStream();

  /// The service takes so many bytes in all on the connection.
  private long connectionWindow = DEFAULT_WINDOW;

  /// The service takes the sum of these in all on the stream.
  private long initialStreamWindow = DEFAULT_WINDOW;

  private long addedStreamWindow;
  private boolean isAnswered;
  private int status;
  private String grpcStatus = "";
  private String grpcMessage = "";

  /// @param status the HTTP status
  /// @param grpcStatus the header or trailer `grpc-status`; empty if there is none
  record Response(int status, String grpcStatus, String grpcMessage, Bytes body) {}

  private record Frame(int type, int flags, int stream, Bytes payload) {
    boolean has(int flag) {
      return (flags & flag) != 0;
    }

    boolean hasValidLength() {
      return switch (type) {
        case SETTINGS -> payload.length() % SETTING_BYTES == 0;
        case WINDOW_UPDATE -> payload.length() == Integer.BYTES;
        case DATA, HEADERS -> !has(PADDED) || payload.length() > 0;
        default -> true;
      };
    }
  }

  Http2Call(ByteChannel channel) {
    this.channel = channel;
  }

  /// Sends the request, or as much of it as the service takes before it answers.
  void send(String authority, String path, Duration timeout, byte[] content) throws IOException {
    write(ByteBuffer.wrap(PREFACE));
    write(SETTINGS, 0, 0, new byte[0]);
    ByteArrayOutputStream fields = new ByteArrayOutputStream();
    putField(fields, ":method", "POST");
    putField(fields, ":scheme", "http");
    putField(fields, ":path", path);
    putField(fields, ":authority", authority);
    putField(fields, "content-type", "application/grpc");
    putField(fields, "te", "trailers");
    putField(fields, "grpc-timeout", Math.min(timeout.toMillis(), 99_999_999) + "m");
    write(HEADERS, END_HEADERS, STREAM, fields.toByteArray());
    int sent = 0;
    while (sent < content.length && !isAnswered) {
      long window = Math.min(connectionWindow, initialStreamWindow + addedStreamWindow);
      int end = (int) Math.min(Math.min(content.length, sent + LARGEST_FRAME), window);
      if (end > sent) {
        byte[] part = Arrays.copyOfRange(content, sent, end);
        write(DATA, end == content.length ? END_STREAM : 0, STREAM, part);
        sent = end;
      } else {
        isAnswered = receive(readFrame());
      }
    }
  }

  /// Writes a header field as HPACK's literal without indexing and without Huffman's code.
  private static void putField(ByteArrayOutputStream fields, String name, String value) {
    fields.write(0);
    for (String text : new String[] {name, value}) {
      byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
      putLength(fields, bytes.length);
      fields.writeBytes(bytes);
    }
  }

  /// Writes HPACK's integer with a prefix of seven bits.
  private static void putLength(ByteArrayOutputStream fields, int length) {
    fields.write(Math.min(length, 0x7f));
    if (length >= 0x7f) {
      int rest = length - 0x7f;
      for (; rest > 0x7f; rest >>= 7) {
        fields.write((rest & 0x7f) | 0x80);
      }
      fields.write(rest);
    }
  }

  private void write(int type, int flags, int stream, byte[] payload) throws IOException {
    write(
        ByteBuffer.allocate(FRAME_HEAD + payload.length)
            .put((byte) (payload.length >> 16))
            .putShort((short) payload.length)
            .put((byte) type)
            .put((byte) flags)
            .putInt(stream)
            .put(payload)
            .flip());
  }

  private void write(ByteBuffer bytes) throws IOException {
    while (bytes.hasRemaining()) {
      var _ = channel.write(bytes);
    }
  }

  Response receive() throws IOException {
    while (!isAnswered) {
      isAnswered = receive(readFrame());
    }
    return new Response(status, grpcStatus, grpcMessage, Bytes.wrap(body.toByteArray()));
  }

  /// @return whether the response is complete
  private boolean receive(Frame frame) throws IOException {
    switch (frame.type()) {
      case DATA -> {
        append(body, content(frame), DEFAULT_WINDOW);
        return frame.has(END_STREAM);
      }
      case HEADERS -> {
        append(headers, content(frame), LARGEST_HEADERS);
        Frame last = frame;
        while (!last.has(END_HEADERS)) {
          last = readFrame();
          if (last.type() != CONTINUATION) {
            throw new IOException("the response has incomplete headers");
          }
          append(headers, last.payload().unsafeArray(), LARGEST_HEADERS);
        }
        readHeaders();
        return frame.has(END_STREAM);
      }
      case SETTINGS -> {
        if (!frame.has(ACK)) {
          readSettings(ByteBuffer.wrap(frame.payload().unsafeArray()));
          write(SETTINGS, ACK, 0, new byte[0]);
        }
      }
      case WINDOW_UPDATE -> {
        int added = ByteBuffer.wrap(frame.payload().unsafeArray()).getInt() & Integer.MAX_VALUE;
        if (frame.stream() == STREAM) {
          addedStreamWindow += added;
        } else {
          connectionWindow += added;
        }
      }
      case PING -> {
        if (!frame.has(ACK)) {
          write(PING, ACK, 0, frame.payload().unsafeArray());
        }
      }
      case RST_STREAM, GOAWAY -> throw new IOException("the service ended the call");
      default -> {
        // Other frames only inform.
      }
    }
    return false;
  }

  private static void append(ByteArrayOutputStream received, byte[] more, int limit)
      throws IOException {
    if (received.size() + more.length > limit) {
      throw new IOException(
          "the headers or the body of the response have more than " + limit + " bytes");
    }
    received.writeBytes(more);
  }

  private void readSettings(ByteBuffer settings) {
    while (settings.hasRemaining()) {
      int setting = settings.getShort();
      int value = settings.getInt();
      if (setting == INITIAL_WINDOW_SIZE) {
        initialStreamWindow = value;
      }
    }
  }

  /// Returns the payload without padding and priority.
  private static byte[] content(Frame frame) throws IOException {
    byte[] payload = frame.payload().unsafeArray();
    int start = frame.has(PADDED) ? 1 : 0;
    int end = frame.has(PADDED) ? payload.length - (payload[0] & 0xff) : payload.length;
    if (frame.type() == HEADERS && frame.has(PRIORITY)) {
      start += PRIORITY_BYTES;
    }
    if (start > end) {
      throw new IOException("the response has invalid padding");
    }
    return Arrays.copyOfRange(payload, start, end);
  }

  private void readHeaders() throws IOException {
    try {
      MetaData decoded = decoder.decode(ByteBuffer.wrap(headers.toByteArray()));
      headers.reset();
      if (decoded instanceof MetaData.Response response) {
        status = response.getStatus();
      }
      for (HttpField field : decoded.getHttpFields()) {
        switch (field.getLowerCaseName()) {
          case "grpc-status" -> grpcStatus = field.getValue();
          case "grpc-message" -> grpcMessage = field.getValue();
          default -> {
            // Of no meaning here.
          }
        }
      }
    } catch (HpackException e) {
      throw new IOException("the response has invalid headers", e);
    }
  }

  private Frame readFrame() throws IOException {
    ByteBuffer head = ByteBuffer.allocate(FRAME_HEAD);
    read(head);
    head.flip();
    int length = (head.get() & 0xff) << 16 | (head.getShort() & 0xffff);
    if (length > LARGEST_FRAME) {
      throw new IOException("the response has a frame of " + length + " bytes");
    }
    int type = head.get();
    int flags = head.get();
    int stream = head.getInt() & Integer.MAX_VALUE;
    byte[] payload = new byte[length];
    read(ByteBuffer.wrap(payload));
    Frame frame = new Frame(type, flags, stream, Bytes.wrap(payload));
    if (!frame.hasValidLength()) {
      throw new IOException(
          "the response has a frame of type " + type + " with " + length + " bytes");
    }
    return frame;
  }

  private void read(ByteBuffer bytes) throws IOException {
    while (bytes.hasRemaining()) {
      if (channel.read(bytes) < 0) {
        throw new EOFException("the service closed the connection");
      }
    }
  }
}
