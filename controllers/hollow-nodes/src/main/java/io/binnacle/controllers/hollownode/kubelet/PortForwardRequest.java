package io.binnacle.controllers.hollownode.kubelet;

import io.binnacle.controllers.hollownode.https.HttpExchange;
import io.binnacle.controllers.hollownode.https.WebSocket;
import io.binnacle.views.core.v1.Pod;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Serves `/portForward`. Nothing listens in a hollow pod, so whatever a client sends to a port
/// gets one HTTP response that says so.
record PortForwardRequest(HttpExchange exchange) {
  /// SPDY in a WebSocket, which kubectl and client-go use.
  private static final String TUNNEL = "SPDY/3.1+portforward.k8s.io";

  /// A data channel and an error channel for each port, which most other clients use.
  private static final String CHANNELS = "v4.channel.k8s.io";

  /// The number of a channel is one byte.
  private static final int MAX_PORTS = 128;

  private static final int MAX_PORT = 65_535;
  private static final Duration IDLE_TIMEOUT = Duration.ofHours(4);

  void serve(Pod pod) throws IOException {
    Optional<String> protocol = exchange.request().webSocketProtocol(List.of(TUNNEL, CHANNELS));
    String explanation =
        "Pod %s/%s is simulated: it is on the Binnacle hollow node %s, which runs no containers.\n"
            .formatted(pod.namespace(), pod.name(), pod.spec().nodeName());
    if (protocol.isEmpty()) {
      exchange.respond(
          400,
          "text/plain",
          explanation + "Hollow nodes forward ports only over WebSocket (kubectl 1.31 or later).");
    } else if (protocol.get().equals(TUNNEL)) {
      try (WebSocket socket = exchange.upgrade(TUNNEL, IDLE_TIMEOUT)) {
        new SpdyResponder(socket, httpResponse(explanation)).run();
      }
    } else {
      serveChannels(httpResponse(explanation));
    }
  }

  private static byte[] httpResponse(String body) {
    return String.join(
            "\r\n",
            "HTTP/1.1 200 OK",
            "Content-Type: text/plain; charset=utf-8",
            "Content-Length: " + body.getBytes(StandardCharsets.UTF_8).length,
            "Connection: close",
            "",
            body)
        .getBytes(StandardCharsets.UTF_8);
  }

  private void serveChannels(byte[] response) throws IOException {
    List<String> ports =
        List.of(String.join(",", exchange.request().parameters("port")).split(",", -1));
    if (ports.size() > MAX_PORTS || !ports.stream().allMatch(PortForwardRequest::isPort)) {
      exchange.respond(
          400, "text/plain", "query parameter \"port\" must list 1 to " + MAX_PORTS + " ports");
      return;
    }
    try (WebSocket socket = exchange.upgrade(CHANNELS, IDLE_TIMEOUT)) {
      Set<Byte> unanswered = new HashSet<>();
      for (int i = 0; i < ports.size(); i++) {
        int port = Integer.parseInt(ports.get(i));
        byte[] littleEndian = {(byte) port, (byte) (port >> Byte.SIZE)};
        socket.write(2 * i, littleEndian);
        socket.write(2 * i + 1, littleEndian);
        unanswered.add((byte) (2 * i));
      }
      while (!unanswered.isEmpty()) {
        Optional<byte[]> message = socket.read();
        if (message.isEmpty()) {
          return;
        }
        if (message.get().length > 1 && unanswered.remove(message.get()[0])) {
          socket.write(message.get()[0], response);
        }
      }
    }
  }

  private static boolean isPort(String text) {
    return text.matches("[1-9]\\d{0,4}") && Integer.parseInt(text) <= MAX_PORT;
  }
}
