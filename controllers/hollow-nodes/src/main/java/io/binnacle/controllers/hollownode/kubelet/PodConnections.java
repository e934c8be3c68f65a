package io.binnacle.controllers.hollownode.kubelet;

import io.binnacle.kinds.localprocess.LocalPort;
import io.binnacle.kinds.localprocess.LocalProcesses;
import io.binnacle.kinds.localprocess.WorkloadRef;
import io.binnacle.views.core.v1.Pod;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/// The connections of one `portForward` request. They lead to the pod's local process. Without one,
/// whatever a client sends gets one HTTP response that says that the pod is simulated. Confined to
/// one thread.
final class PodConnections implements AutoCloseable {
  private static final int CONNECT_TIMEOUT_MILLIS = 10_000;
  private static final int BUFFER_BYTES = 16 << 10;

  private final Supplier<Pod> pod;
  private final LocalProcesses processes;
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();

  /// One direction of a connection.
  interface Sink {
    void write(byte[] data) throws IOException;

    /// No more data follows.
    void end() throws IOException;

    /// Gives up both directions.
    default void abort() throws IOException {}
  }

  PodConnections(Supplier<Pod> pod, LocalProcesses processes) {
    this.pod = pod;
    this.processes = processes;
  }

  String explanation() {
    Pod current = pod.get();
    return "Pod %s/%s is simulated: it is on the Binnacle hollow node %s, which runs no containers.\nTo run its program locally: %s\n"
        .formatted(
            current.namespace(),
            current.name(),
            current.spec().nodeName(),
            WorkloadRef.of(current).runCommand());
  }

  /// Connects to a port, and returns the direction to the pod.
  ///
  /// @param client receives the pod's data, possibly on another thread
  /// @throws ConnectException with the message for the client
  Sink open(int port, Sink client) throws IOException {
    Pod current = pod.get();
    if (!processes.runIn(current)) {
      return new FixedResponse(explanation(), client);
    }
    LocalPort local =
        processes
            .port(current, port)
            .orElseThrow(() -> new ConnectException(processes.whyUnreachable(current, port)));
    Socket socket = new Socket(Proxy.NO_PROXY);
    try {
      socket.connect(
          new InetSocketAddress(InetAddress.ofLiteral(LocalPort.HOST), local.port()),
          CONNECT_TIMEOUT_MILLIS);
    } catch (IOException e) {
      socket.close();
      throw new ConnectException(
          "cannot connect to local port " + local.port() + ": " + e.getMessage());
    }
    sockets.add(socket);
    Thread.ofVirtual().name("port-forward").start(() -> copy(socket, client));
    return new ToProcess(socket);
  }

  private void copy(Socket socket, Sink client) {
    try (socket;
        Closeable _ = client::end) {
      InputStream input = socket.getInputStream();
      byte[] buffer = new byte[BUFFER_BYTES];
      for (int length = input.read(buffer); length >= 0; length = input.read(buffer)) {
        client.write(Arrays.copyOf(buffer, length));
      }
    } catch (IOException closed) {
      // Either side may close the connection at any time.
    } finally {
      sockets.remove(socket);
    }
  }

  /// Also ends the threads that read from the process.
  @Override
  public void close() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
  }

  /// A connection that the process has closed must not end the others of the request.
  private record ToProcess(Socket socket) implements Sink {
    @Override
    public void write(byte[] data) {
      try {
        socket.getOutputStream().write(data);
      } catch (IOException closed) {
        // The reading thread notifies the client.
      }
    }

    @Override
    public void end() {
      try {
        socket.shutdownOutput();
      } catch (IOException closed) {
        // The reading thread notifies the client.
      }
    }

    @Override
    public void abort() throws IOException {
      socket.close();
    }
  }

  private static final class FixedResponse implements Sink {
    private final String body;
    private final Sink client;
    private boolean hasEnded;

    FixedResponse(String body, Sink client) {
      this.body = body;
      this.client = client;
    }

    @Override
    public void write(byte[] request) throws IOException {
      if (!hasEnded) {
        String response =
            String.join(
                "\r\n",
                "HTTP/1.1 200 OK",
                "Content-Type: text/plain; charset=utf-8",
                "Content-Length: " + body.getBytes(StandardCharsets.UTF_8).length,
                "Connection: close",
                "",
                body);
        client.write(response.getBytes(StandardCharsets.UTF_8));
        end();
      }
    }

    @Override
    public void end() throws IOException {
      if (!hasEnded) {
        hasEnded = true;
        client.end();
      }
    }
  }
}
