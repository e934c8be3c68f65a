package io.binnacle.clients.egress;

import io.binnacle.apimachinery.address.HostAndPort;
import io.binnacle.clients.http.ConnectRequest;
import io.binnacle.clients.http.Dialer;
import io.binnacle.clients.http.OutboundException;
import io.binnacle.clients.http.StreamSocket;
import io.binnacle.clients.http.TlsParameters;
import io.binnacle.kernel.exchange.Header;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Deadline;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Connects to backends through a Konnectivity server, and never past it. Thread-safe; blocks.
public final class Tunnel implements Dialer {
  private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(2);

  /// Without further connections, nothing would show that the failure is over.
  private static final Duration FAILURE_REPORTED_FOR = Duration.ofMinutes(5);

  /// As in kube-apiserver's client for the mode GRPC.
  private static final Duration UNREAD_TIMEOUT = Duration.ofSeconds(10);

  private final String selection;
  private final Transport transport;
  private volatile Optional<Failure> lastFailure = Optional.empty();
  private volatile boolean lastDialSucceeded;

  private record Failure(String message, Deadline forgotten) {}

  Tunnel(String selection, Transport transport) {
    this.selection = selection;
    this.transport = transport;
  }

  public String selection() {
    return selection;
  }

  @Override
  public Socket dial(InetSocketAddress address, Duration timeout, Consumer<Runnable> cancellation)
      throws OutboundException {
    String backend = HostAndPort.join(address.getHostString(), address.getPort());
    try {
      Socket socket =
          transport instanceof Transport.Grpc(Path file)
              ? GrpcTunnel.open(file, backend, timeout, cancellation)
              : connect(backend, timeout, cancellation);
      lastFailure = Optional.empty();
      lastDialSucceeded = true;
      return ReadAhead.of(socket, backend, UNREAD_TIMEOUT);
    } catch (IOException | SpiException e) {
      String message =
          "proxy error from "
              + transport.server()
              + " while dialing "
              + backend
              + ": "
              + e.getMessage();
      lastFailure = Optional.of(new Failure(message, Deadline.after(FAILURE_REPORTED_FOR)));
      lastDialSucceeded = false;
      throw OutboundException.whileConnecting(message, e);
    }
  }

  private Socket connect(String backend, Duration timeout, Consumer<Runnable> cancellation)
      throws IOException, OutboundException {
    StreamSocket socket = openServer(timeout);
    try {
      cancellation.accept(socket::close);
      socket.setSoTimeout(Math.toIntExact(Math.max(1, timeout.toMillis())));
      Optional<String> rejection =
          ConnectRequest.send(socket, backend, List.of(new Header("Host", "127.0.0.1")));
      if (rejection.isPresent()) {
        throw new IOException(rejection.get());
      }
      socket.setSoTimeout(0);
      return socket;
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  private StreamSocket openServer(Duration timeout) throws IOException, OutboundException {
    return switch (transport) {
      case Transport.Grpc(Path file) -> openSocketFile(file);
      case Transport.ConnectOverSocket(Path file) -> openSocketFile(file);
      case Transport.ConnectOverTcp tcp -> openTcp(tcp, timeout);
    };
  }

  private static StreamSocket openSocketFile(Path file) throws IOException {
    SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(file));
    return new StreamSocket(
        Channels.newInputStream(channel),
        Channels.newOutputStream(channel),
        channel::shutdownOutput,
        channel);
  }

  /// The result closes the socket beneath TLS: closing TLS would wait for a thread that is writing.
  private static StreamSocket openTcp(Transport.ConnectOverTcp server, Duration timeout)
      throws IOException, OutboundException {
    Socket tcp = Dialer.DIRECT.dial(server.address(), timeout, _ -> {});
    try {
      Socket line = tcp;
      if (server.tls().isPresent()) {
        TlsParameters tls = server.tls().get();
        tcp.setSoTimeout(Math.toIntExact(Math.max(1, timeout.toMillis())));
        line = tls.client().secure(tcp, tls.serverName(), tcp.getPort());
        tcp.setSoTimeout(0);
      }
      return new StreamSocket(
          line.getInputStream(), line.getOutputStream(), tcp::shutdownOutput, tcp);
    } catch (IOException e) {
      tcp.close();
      throw e;
    }
  }

  /// Returns why the Konnectivity server cannot be reached. While connections through it succeed,
  /// it is not asked.
  public Optional<String> whyUnreachable() {
    if (lastDialSucceeded) {
      return Optional.empty();
    }
    try {
      openServer(CHECK_TIMEOUT).close();
      return Optional.empty();
    } catch (IOException | OutboundException e) {
      return Optional.of(transport.server() + ": " + e.getMessage());
    }
  }

  /// Returns why the last connection could not be opened, if that was recently.
  public Optional<String> recentFailure() {
    return lastFailure.filter(failure -> !failure.forgotten().passed()).map(Failure::message);
  }
}
