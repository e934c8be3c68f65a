package io.binnacle.controllers.hollownode.https;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;

/// An HTTP request and its only response. Confined to one thread.
public final class HttpExchange {
  private static final String WEB_SOCKET_ID = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";

  private static final Map<Integer, String> REASONS =
      Map.of(
          101, "Switching Protocols",
          200, "OK",
          400, "Bad Request",
          401, "Unauthorized",
          403, "Forbidden",
          404, "Not Found",
          405, "Method Not Allowed",
          500, "Internal Server Error");

  private final HttpRequest request;
  private final Socket socket;
  private final InputStream input;
  private final OutputStream output;
  private boolean isReusable = true;

  HttpExchange(HttpRequest request, Socket socket, InputStream input, OutputStream output) {
    this.request = request;
    this.socket = socket;
    this.input = input;
    this.output = output;
  }

  public HttpRequest request() {
    return request;
  }

  /// Returns the port at which the request came in.
  public int port() {
    return socket.getLocalPort();
  }

  /// Whether the connection can serve another request. It cannot after a request with a body, since
  /// the body is not read.
  boolean isReusable() {
    return isReusable
        && request.header("transfer-encoding").isEmpty()
        && request.header("content-length").filter(length -> !length.equals("0")).isEmpty()
        && request.header("connection").filter("close"::equalsIgnoreCase).isEmpty();
  }

  public void respond(int status, String contentType, String body) throws IOException {
    byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
    writeHead(status, "Content-Type: " + contentType, "Content-Length: " + bytes.length);
    output.write(bytes);
    output.flush();
  }

  /// Begins a response of unknown length, which ends when the stream is closed.
  public OutputStream respondInParts(String contentType) throws IOException {
    writeHead(200, "Content-Type: " + contentType, "Transfer-Encoding: chunked");
    output.flush();
    return new ChunkedOutput(output);
  }

  private void writeHead(int status, String... headers) throws IOException {
    StringBuilder head =
        new StringBuilder("HTTP/1.1 " + status + " " + REASONS.getOrDefault(status, "") + "\r\n");
    for (String header : headers) {
      head.append(header).append("\r\n");
    }
    output.write(head.append("\r\n").toString().getBytes(StandardCharsets.UTF_8));
  }

  /// Waits until the time is over or the client closes the connection.
  ///
  /// @return false if the client has closed the connection
  public boolean await(Duration time) throws IOException {
    socket.setSoTimeout(Math.clamp(time.toMillis(), 1, Integer.MAX_VALUE));
    try {
      // If the client sends a byte before the response is complete, that byte is lost, so the
      // connection cannot serve another request.
      isReusable = false;
      return input.read() >= 0;
    } catch (SocketTimeoutException stillThere) {
      return true;
    }
  }

  /// Turns the connection into a WebSocket.
  ///
  /// @param protocol one of those that the client has offered
  public WebSocket upgrade(String protocol, Duration idleTimeout) throws IOException {
    isReusable = false;
    socket.setSoTimeout((int) idleTimeout.toMillis());
    writeHead(
        101,
        "Upgrade: websocket",
        "Connection: Upgrade",
        "Sec-WebSocket-Accept: " + accept(request.header("sec-websocket-key").orElse("")),
        "Sec-WebSocket-Protocol: " + protocol);
    output.flush();
    return new WebSocket(socket, input, output);
  }

  private static String accept(String key) {
    try {
      // The protocol demands SHA-1; nothing depends on its strength.
      byte[] digest =
          MessageDigest.getInstance("SHA-1")
              .digest((key + WEB_SOCKET_ID).getBytes(StandardCharsets.US_ASCII));
      return Base64.getEncoder().encodeToString(digest);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java runtime has SHA-1", e);
    }
  }
}
