package io.binnacle.embeddedserver.envtest;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Optional;

/// The connection of `kube-apiserver` to the process `etcd`, in which its server runs.
final class EtcdConnection implements AutoCloseable {
  private final SocketChannel channel;
  private final DataOutputStream out;

  private EtcdConnection(SocketChannel channel) {
    this.channel = channel;
    this.out = new DataOutputStream(Channels.newOutputStream(channel));
  }

  /// Connects to the etcd of the same folder.
  ///
  /// @return empty when another etcd answers at the address
  /// @throws IOException when nothing answers there
  static Optional<EtcdConnection> open(URI etcd) throws IOException {
    Optional<String> socket =
        ClientPort.findLocation(etcd, ClientPort.SOCKET_PATH, ClientPort.DIAL_TIMEOUT);
    return socket.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new EtcdConnection(SocketChannel.open(UnixDomainSocketAddress.of(socket.get()))));
  }

  /// Has `etcd` run a server, and returns when it has stopped.
  ///
  /// @param log gets what the server logs
  /// @return the exit status of the server
  /// @throws IOException when the process `etcd` has ended
  int run(List<String> flags, PrintStream log) throws IOException {
    ConnectionProtocol.writeFlags(out, flags);
    DataInputStream in = new DataInputStream(Channels.newInputStream(channel));
    while (true) {
      if (in.readByte() == ConnectionProtocol.EXIT) {
        return in.readInt();
      }
      log.write(in.readNBytes(in.readInt()));
      log.flush();
    }
  }

  /// Asks `etcd` to stop the server.
  void stop() throws IOException {
    out.writeByte(ConnectionProtocol.STOP);
    out.flush();
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
