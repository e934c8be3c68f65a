package io.binnacle.httpserver;

import io.binnacle.apimachinery.websocket.WebSocketProtocol;
import io.binnacle.kernel.exchange.ByteTunnel;
import io.binnacle.kernel.exchange.Header;
import io.binnacle.kernel.exchange.WatchBody;
import io.binnacle.kernel.exchange.WatchBody.Batch;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Arrays;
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
        && request.getHeader(WebSocketProtocol.KEY) != null
        && lowercase(request.getHeader("Upgrade")).equals("websocket")
        && lowercase(request.getHeader("Connection")).contains("upgrade");
  }

  private static String lowercase(@Nullable String header) {
    return header == null ? "" : header.strip().toLowerCase(Locale.ROOT);
  }

  /// The headers of the response that switches protocols.
  static List<Header> headers(HttpServletRequest request) {
    List<String> protocols = Collections.list(request.getHeaders(WebSocketProtocol.PROTOCOL));
    boolean offersOne = protocols.size() == 1 && protocols.getFirst().indexOf(',') < 0;
    return WebSocketProtocol.acceptHeaders(
        request.getHeader(WebSocketProtocol.KEY),
        offersOne ? protocols.getFirst() : "",
        Header::new);
  }

  @Override
  public void copyToClient(OutputStream toClient) throws IOException {
    try {
      body.onMore(wakeUp::release);
      boolean open = true;
      while (open) {
        byte[] unanswered = ping.getAndSet(null);
        if (unanswered != null) {
          WebSocketProtocol.writePong(toClient, unanswered);
        }
        Batch batch = body.take();
        for (byte[] frame : batch.frames()) {
          if (text) {
            WebSocketProtocol.writeText(toClient, frame);
          } else {
            WebSocketProtocol.writeBinary(toClient, withoutLength(frame));
          }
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
      WebSocketProtocol.writeClose(toClient);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      finished.countDown();
    }
  }

  private static byte[] withoutLength(byte[] frame) {
    return Arrays.copyOfRange(frame, Integer.BYTES, frame.length);
  }

  @Override
  public void copyFromClient(InputStream fromClient) throws IOException {
    WebSocketProtocol.readUntilClose(
        fromClient,
        payload -> {
          ping.set(payload);
          wakeUp.release();
        });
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

  @Override
  public void close() {
    body.close();
  }
}
