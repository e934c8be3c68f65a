package io.binnacle.cli.envtest;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Answers `GET /health` on etcd's client addresses, and tells `kube-apiserver` the path of the
/// Unix domain socket of [ApiServerListener]. It does not speak etcd's own protocol.
final class HealthPort implements AutoCloseable {
  static final String SOCKET_PATH = "/binnacle/socket";

  private static final int TIMEOUT_MILLIS = 10_000;
  private static final String HTTP2_PREFACE = "PRI * HTTP/2.0";

  private final List<ServerSocket> serverSockets;
  private final Path socketFile;

  private HealthPort(List<ServerSocket> serverSockets, Path socketFile) {
    this.serverSockets = List.copyOf(serverSockets);
    this.socketFile = socketFile;
  }

  static HealthPort open(List<URI> urls, Path socketFile) throws IOException {
    List<ServerSocket> serverSockets = new ArrayList<>();
    for (URI url : urls) {
      ServerSocket server = new ServerSocket();
      serverSockets.add(server);
      String host = url.getHost().replaceAll("[\\[\\]]", "");
      try {
        server.bind(new InetSocketAddress(InetAddress.getByName(host), url.getPort()));
      } catch (IOException e) {
        throw new IOException("cannot listen on " + url + ": " + e.getMessage(), e);
      }
    }
    return new HealthPort(serverSockets, socketFile);
  }

  void start() {
    for (ServerSocket server : serverSockets) {
      Thread.ofPlatform().daemon().name("health").start(() -> accept(server));
    }
  }

  private void accept(ServerSocket server) {
    while (!server.isClosed()) {
      try {
        Socket client = server.accept();
        Thread.ofVirtual().name("health-client").start(() -> answer(client));
      } catch (IOException e) {
        if (!server.isClosed()) {
          System.err.println("etcd: cannot accept a connection: " + e.getMessage());
        }
      }
    }
  }

  private void answer(Socket client) {
    try (client) {
      client.setSoTimeout(TIMEOUT_MILLIS);
      BufferedReader request =
          new BufferedReader(
              new InputStreamReader(client.getInputStream(), StandardCharsets.ISO_8859_1));
      String requestLine = request.readLine();
      if (requestLine == null) {
        return;
      }
      for (String line = request.readLine(); line != null && !line.isEmpty(); ) {
        line = request.readLine();
      }
      if (requestLine.equals(HTTP2_PREFACE)) {
        System.err.println(
            "etcd: a client requested the etcd protocol, which this stand-in does not serve; use"
                + " kube-apiserver and etcd from the same directory");
        return;
      }
      client.getOutputStream().write(response(requestLine).getBytes(StandardCharsets.UTF_8));
    } catch (IOException gone) {
      // The client has closed the connection.
    }
  }

  private String response(String requestLine) {
    return switch (requestLine.replaceFirst(" HTTP/1\\.[01]$", "")) {
      case "GET /health", "GET /readyz", "GET /livez" ->
          response("200 OK", "application/json", "{\"health\":\"true\",\"reason\":\"\"}");
      case "GET " + SOCKET_PATH -> response("200 OK", "text/plain", socketFile.toString());
      default -> response("404 Not Found", "text/plain", "404 page not found\n");
    };
  }

  private static String response(String status, String type, String body) {
    return "HTTP/1.1 "
        + status
        + "\r\nContent-Type: "
        + type
        + "\r\nConnection: close\r\nContent-Length: "
        + body.getBytes(StandardCharsets.UTF_8).length
        + "\r\n\r\n"
        + body;
  }

  @Override
  public void close() {
    for (ServerSocket server : serverSockets) {
      try {
        server.close();
      } catch (IOException e) {
        System.err.println("etcd: " + e.getMessage());
      }
    }
  }
}
