package io.binnacle.embeddedserver.envtest;

import io.binnacle.embeddedserver.SharedHeap;
import io.binnacle.memory.ConnectionBudget;
import io.binnacle.memory.ConnectionMemory;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.threads.AcceptLoop;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;

/// Answers `GET /health` on etcd's client addresses, and tells `kube-apiserver` where the objects
/// are. Passes all other connections to an [EtcdApi].
final class ClientPort implements AutoCloseable {
  /// Returns the path of the Unix domain socket of an [ApiServerListener].
  static final String SOCKET_PATH = "/binnacle/socket";

  /// Returns the name of a store in a [SharedHost].
  static final String STORE_PATH = "/binnacle/store";

  /// The dial timeout of kube-apiserver's etcd client.
  static final Duration DIAL_TIMEOUT = Duration.ofSeconds(20);

  private static final Duration RETRY_PAUSE = Duration.ofMillis(50);
  private static final int TIMEOUT_MILLIS = 10_000;

  /// Every local user can connect, and all control planes share the heap.
  static final int MAX_MESSAGE_BYTES = 8 << 10;

  private final List<ServerSocketChannel> serverSockets;
  private final List<AcceptLoop> acceptors = new CopyOnWriteArrayList<>();
  private final String path;
  private final String location;
  private final EtcdApi api;

  private ClientPort(
      List<ServerSocketChannel> serverSockets, String path, String location, EtcdApi api) {
    this.api = api;
    this.serverSockets = List.copyOf(serverSockets);
    this.path = path;
    this.location = location;
  }

  /// @param path [#SOCKET_PATH] or [#STORE_PATH]
  /// @param location the response at that path
  static ClientPort open(List<URI> urls, String path, String location) throws IOException {
    List<ServerSocketChannel> serverSockets = new ArrayList<>();
    for (URI url : urls) {
      ServerSocketChannel server = ServerSocketChannel.open();
      serverSockets.add(server);
      String host = url.getHost().replaceAll("[\\[\\]]", "");
      try {
        server.socket().bind(new InetSocketAddress(InetAddress.getByName(host), url.getPort()));
      } catch (IOException e) {
        closeAll(serverSockets);
        throw new IOException("cannot listen on " + url + ": " + e.getMessage(), e);
      }
    }
    EtcdApi api = new EtcdApi(urls.getFirst(), SharedHeap.ofProcess());
    return new ClientPort(serverSockets, path, location, api);
  }

  /// Requests the location that [#open] was given.
  ///
  /// @return empty when another etcd responds at the address
  /// @throws IOException when nothing responds there in time
  static Optional<String> findLocation(URI etcd, String path, Duration patience)
      throws IOException {
    Deadline deadline = Deadline.after(patience);
    while (true) {
      try {
        return requestLocation(etcd, path);
      } catch (IOException e) {
        if (deadline.passed()) {
          throw e;
        }
        LockSupport.parkNanos(RETRY_PAUSE.toNanos());
      }
    }
  }

  private static Optional<String> requestLocation(URI etcd, String path) throws IOException {
    String host = etcd.getHost().replaceAll("[\\[\\]]", "");
    try (Socket socket = new Socket(host, etcd.getPort())) {
      socket.setSoTimeout(TIMEOUT_MILLIS);
      String request =
          "GET "
              + path
              + " HTTP/1.1\r\nHost: "
              + etcd.getAuthority()
              + "\r\nConnection: close\r\n\r\n";
      socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      String response =
          new String(socket.getInputStream().readNBytes(MAX_MESSAGE_BYTES), StandardCharsets.UTF_8);
      if (response.isEmpty()) {
        throw new EOFException("the connection was closed without a response");
      }
      return response.startsWith("HTTP/1.1 200 ")
          ? Optional.of(response.substring(response.indexOf("\r\n\r\n") + 4))
          : Optional.empty();
    }
  }

  void start() {
    for (ServerSocketChannel server : serverSockets) {
      acceptors.add(
          AcceptLoop.start(
              "etcd-port", server, this::serve, failure -> logFailure(server, failure)));
    }
  }

  private static void logFailure(ServerSocketChannel server, Throwable failure) {
    System.err.println(
        "etcd: cannot accept a connection on port "
            + server.socket().getLocalPort()
            + ": "
            + failure
            + "; retrying (if too many files are open, raise ulimit -n)");
  }

  private void serve(SocketChannel client) {
    Socket socket = client.socket();
    ConnectionMemory memory =
        ConnectionBudget.ofProcess().open(socket.getRemoteSocketAddress(), socket);
    Thread.ofVirtual().name("etcd-client").start(() -> answer(socket, memory));
  }

  private void answer(Socket client, ConnectionMemory memory) {
    try (client;
        memory) {
      client.setSoTimeout(TIMEOUT_MILLIS);
      InputStream in = new BufferedInputStream(client.getInputStream());
      in.mark(MAX_MESSAGE_BYTES);
      String requestLine = readHead(in).lines().findFirst().orElse("");
      if (requestLine.isEmpty()) {
        return;
      }
      Optional<String> response = ownResponse(requestLine);
      if (response.isPresent()) {
        client.getOutputStream().write(response.get().getBytes(StandardCharsets.UTF_8));
      } else {
        // From here on, the etcd server counts the connection.
        memory.close();
        in.reset();
        api.serve(client, in);
      }
    } catch (IOException gone) {
      // The client has closed the connection.
    }
  }

  /// Reads up to the first empty line, which the preface of HTTP/2 also has; returns nothing if the
  /// head is too long.
  private static String readHead(InputStream in) throws IOException {
    StringBuilder head = new StringBuilder();
    for (int i = 0; i < MAX_MESSAGE_BYTES; i++) {
      int next = in.read();
      if (next < 0 || (next == '\n' && !head.isEmpty() && head.charAt(head.length() - 1) == '\n')) {
        return head.toString();
      }
      if (next != '\r') {
        head.append((char) next);
      }
    }
    return "";
  }

  /// Returns the response to a request that does not need the etcd API.
  private Optional<String> ownResponse(String requestLine) {
    return switch (requestLine.replaceFirst(" HTTP/1\\.[01]$", "")) {
      case "GET /health", "GET /readyz", "GET /livez" ->
          Optional.of(
              response("200 OK", "application/json", "{\"health\":\"true\",\"reason\":\"\"}"));
      case String line when line.equals("GET " + path) ->
          Optional.of(response("200 OK", "text/plain", location));
      default -> Optional.empty();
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
    closeAll(serverSockets);
    acceptors.forEach(AcceptLoop::close);
    api.close();
  }

  private static void closeAll(List<ServerSocketChannel> serverSockets) {
    for (ServerSocketChannel server : serverSockets) {
      try {
        server.close();
      } catch (IOException e) {
        System.err.println("etcd: " + e.getMessage());
      }
    }
  }
}
