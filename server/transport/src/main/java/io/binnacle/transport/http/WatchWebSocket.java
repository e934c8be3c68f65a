package io.binnacle.transport.http;

import io.binnacle.kernel.exchange.ByteTunnel;
import io.binnacle.kernel.exchange.Header;
import io.binnacle.kernel.exchange.WatchBody;
import io.binnacle.kernel.exchange.WatchBody.Batch;
import jakarta.servlet.http.HttpServletRequest;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Sends a watch over a WebSocket, one message for each event, as kube-apiserver does when a client
/// requests it. Pings are answered and a close ends the watch; other messages of the client are
/// ignored.
final class WatchWebSocket implements ByteTunnel {
  private static final String KEY = "Sec-WebSocket-Key";
  private static final String PROTOCOL = "Sec-WebSocket-Protocol";

  /// Appended to the client's key before it is hashed (RFC 6455).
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

  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

  private final WatchBody body;
  private final boolean text;
  private final Semaphore wakeUp = new Semaphore(0);

  /// The last unanswered ping. Earlier ones need no answer, and a client that does not read could
  /// fill the memory with them.
  private final AtomicReference<byte @Nullable []> ping = new AtomicReference<>();

  private final CountDownLatch finished = new CountDownLatch(1);

  /// @param contentType the media type of the events. A protobuf event begins with its length,
  ///   which is left out of its message
  WatchWebSocket(WatchBody body, String contentType) {
    this.body = body;
    text = !contentType.contains("protobuf");
  }

  static boolean isRequested(HttpServletRequest request) {
    return request.getProtocol().equals("HTTP/1.1")
        && request.getHeader(KEY) != null
        && lowercase(request.getHeader("Upgrade")).equals("websocket")
        && lowercase(request.getHeader("Connection")).contains("upgrade");
  }

  private static String lowercase(@Nullable String header) {
    return header == null ? "" : header.strip().toLowerCase(Locale.ROOT);
  }

  /// The headers of the response that switches protocols.
  static List<Header> headers(HttpServletRequest request) {
    List<Header> headers = new ArrayList<>();
    headers.add(new Header("Upgrade", "websocket"));
    headers.add(new Header("Connection", "Upgrade"));
    headers.add(new Header("Sec-WebSocket-Accept", acceptKey(request.getHeader(KEY))));
    List<String> protocols = Collections.list(request.getHeaders(PROTOCOL));
    if (protocols.size() == 1 && protocols.getFirst().indexOf(',') < 0) {
      headers.add(new Header(PROTOCOL, protocols.getFirst()));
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

  @Override
  public void copyToClient(OutputStream toClient) throws IOException {
    try {
      body.onMore(wakeUp::release);
      boolean open = true;
      while (open) {
        byte[] unanswered = ping.getAndSet(null);
        if (unanswered != null) {
          write(toClient, PONG, unanswered);
        }
        Batch batch = body.take();
        for (byte[] frame : batch.frames()) {
          write(toClient, text ? TEXT : BINARY, text ? frame : withoutLength(frame));
        }
        switch (batch.next()) {
          case MORE -> {}
          case LATER -> {
            wakeUp.acquire();
            wakeUp.drainPermits();
          }
          case END -> open = false;
        }
      }
      write(toClient, CLOSE, NORMAL_END);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      finished.countDown();
    }
  }

  private static byte[] withoutLength(byte[] frame) {
    byte[] message = new byte[frame.length - Integer.BYTES];
    System.arraycopy(frame, Integer.BYTES, message, 0, message.length);
    return message;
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

  @Override
  public void copyFromClient(InputStream fromClient) throws IOException {
    DataInputStream in = new DataInputStream(fromClient);
    int opcode = 0;
    while (opcode != CLOSE) {
      opcode = in.readByte() & 0x0f;
      byte[] payload = payload(in);
      if (opcode == PING) {
        ping.set(payload);
        wakeUp.release();
      }
    }
    body.close();
    try {
      // The frames that are ready are sent before the answer to the close message.
      if (!finished.await(CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        throw new IOException("the client did not read the end of the watch");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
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

  @Override
  public void close() {
    body.close();
  }
}
