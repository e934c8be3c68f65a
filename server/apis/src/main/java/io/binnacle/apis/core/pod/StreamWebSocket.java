package io.binnacle.apis.core.pod;

import io.binnacle.apimachinery.websocket.WebSocketProtocol;
import io.binnacle.kernel.exchange.ByteTunnel;
import io.binnacle.kernel.exchange.Header;
import io.binnacle.kernel.exchange.Headers;
import io.binnacle.kernel.exchange.ProxiedBody;
import io.binnacle.kernel.exchange.Response;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/// Sends a stream of bytes, such as a container's log, over a WebSocket, as kube-apiserver's
/// `wsstream.Reader` does. Thread-safe.
final class StreamWebSocket implements ByteTunnel {
  private static final String BASE64_PROTOCOL = "base64.binary.k8s.io";
  private static final Set<String> PROTOCOLS = Set.of("", "binary.k8s.io", BASE64_PROTOCOL);
  private static final Header VERSION = new Header("Sec-WebSocket-Version", "13");

  private final ProxiedBody body;
  private final boolean base64;

  /// The reading thread writes too, since the other one may wait for the backend for hours.
  private final CompletableFuture<OutputStream> client = new CompletableFuture<>();

  private boolean closeSent;

  private StreamWebSocket(ProxiedBody body, boolean base64) {
    this.body = body;
    this.base64 = base64;
  }

  static boolean isRequested(Headers request) {
    return request.requestUpgrade()
        && request.first("Upgrade").orElse("").equalsIgnoreCase("websocket");
  }

  /// Returns the response to a WebSocket handshake. Closes the body if the handshake is rejected.
  static Response respond(Headers request, ProxiedBody body) {
    String key = request.first(WebSocketProtocol.KEY).orElse("");
    if (key.isEmpty()) {
      return reject(body, 400, List.of(), "mismatch challenge/response");
    }
    if (!request.first(VERSION.name()).orElse("").equals(VERSION.value())) {
      return reject(body, 400, List.of(VERSION), "missing or bad WebSocket Version");
    }
    Optional<String> protocol = selectProtocol(request);
    if (protocol.isEmpty()) {
      return reject(body, 403, List.of(), "");
    }
    return new Response.Upgrade(
        WebSocketProtocol.acceptHeaders(key, protocol.get(), Header::new),
        new StreamWebSocket(body, protocol.get().equals(BASE64_PROTOCOL)));
  }

  /// Returns the first supported subprotocol, which is the empty string if the client offers none.
  private static Optional<String> selectProtocol(Headers request) {
    String offered = String.join(",", request.all(WebSocketProtocol.PROTOCOL));
    return Arrays.stream(offered.split(",", -1))
        .map(String::strip)
        .filter(PROTOCOLS::contains)
        .findFirst();
  }

  private static Response reject(ProxiedBody body, int status, List<Header> headers, String text) {
    body.close();
    return new Response.Content(
        status, "", headers, List.of(text.getBytes(StandardCharsets.US_ASCII)));
  }

  @Override
  public void copyToClient(OutputStream toClient) throws IOException {
    client.complete(toClient);
    try {
      // As upstream, an empty message shows the client that the stream is open.
      send(new byte[0]);
      for (List<byte[]> batch = body.next(); !batch.isEmpty(); batch = body.next()) {
        for (byte[] bytes : batch) {
          send(bytes);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      body.close();
      sendClose();
    }
  }

  @Override
  public void copyFromClient(InputStream fromClient) throws IOException {
    WebSocketProtocol.readUntilClose(fromClient, this::sendPong);
    body.close();
    sendClose();
  }

  private synchronized void send(byte[] bytes) throws IOException {
    if (closeSent) {
      return;
    }
    if (base64) {
      WebSocketProtocol.writeText(client.join(), Base64.getEncoder().encode(bytes));
    } else {
      WebSocketProtocol.writeBinary(client.join(), bytes);
    }
  }

  private synchronized void sendPong(byte[] payload) throws IOException {
    if (!closeSent) {
      WebSocketProtocol.writePong(client.join(), payload);
    }
  }

  private synchronized void sendClose() throws IOException {
    if (!closeSent) {
      closeSent = true;
      WebSocketProtocol.writeClose(client.join());
    }
  }

  @Override
  public void close() {
    body.close();
  }
}
