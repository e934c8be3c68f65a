package io.binnacle.backend.raft.channel;

import io.binnacle.spi.PeerNetwork;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Optional;
import java.util.UUID;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSocket;

/// Opens and accepts connections: mutual TLS, then a header and the answer to it. Thread-safe.
final class Handshake {
  private static final int TIMEOUT_MILLIS = 3000;

  /// The answers to a header. They must never change, since members of different versions connect
  /// to each other.
  private static final byte ACCEPTED = 0;

  private static final byte REFUSED = 1;
  private static final byte REMOVED = 2;

  private final PeerNetwork network;
  private final UUID cluster;
  private final String self;
  private final PeerIdentityCheck identityCheck;

  /// @param identityCheck shared by all connections of this member
  Handshake(PeerNetwork network, UUID cluster, String self, PeerIdentityCheck identityCheck) {
    this.network = network;
    this.cluster = cluster;
    this.self = self;
    this.identityCheck = identityCheck;
  }

  /// A TLS socket that is ready for calls, and the plain socket below it.
  record OpenSocket(SSLSocket tlsSocket, Socket plainSocket, ConnectionHeader header) {}

  /// Connects to a member, and checks that it presents a peer certificate.
  ///
  /// @throws RefusedByMemberException when the other end refuses this member
  OpenSocket open(InetSocketAddress address, String member, ConnectionType type)
      throws IOException {
    Socket plainSocket = new Socket();
    try {
      plainSocket.connect(address, TIMEOUT_MILLIS);
      plainSocket.setSoTimeout(TIMEOUT_MILLIS);
      plainSocket.setTcpNoDelay(true);
      boolean autoClose = true;
      SSLSocket socket =
          (SSLSocket)
              network
                  .tls()
                  .getSocketFactory()
                  .createSocket(plainSocket, address.getHostString(), address.getPort(), autoClose);
      socket.setUseClientMode(true);
      socket.startHandshake();
      String _ = network.peerName(socket.getSession()); // Fails without a peer certificate.
      if (!member.isEmpty()) {
        Optional<String> error =
            identityCheck.error(member, network.peerMemberId(socket.getSession()));
        if (error.isPresent()) {
          throw new SSLPeerUnverifiedException(error.get());
        }
      }
      ConnectionHeader header = new ConnectionHeader(cluster, self, member, type);
      DataOutputStream out = new DataOutputStream(socket.getOutputStream());
      header.write(out);
      out.flush();
      DataInputStream in = new DataInputStream(socket.getInputStream());
      byte answer = in.readByte();
      if (answer != ACCEPTED) {
        throw new RefusedByMemberException(answer == REMOVED, in.readUTF());
      }
      return new OpenSocket(socket, plainSocket, header);
    } catch (IOException e) {
      plainSocket.close();
      throw e;
    }
  }

  /// Accepts a connection, or refuses it. Fails if the other end presents no peer certificate.
  OpenSocket accept(Socket plainSocket, ConnectionFilter filter) throws IOException {
    plainSocket.setSoTimeout(TIMEOUT_MILLIS);
    plainSocket.setTcpNoDelay(true);
    boolean autoClose = true;
    // Null, since nothing was read from the socket before.
    SSLSocket socket =
        (SSLSocket) network.tls().getSocketFactory().createSocket(plainSocket, null, autoClose);
    socket.setUseClientMode(false);
    socket.setNeedClientAuth(true);
    socket.startHandshake();
    String _ = network.peerName(socket.getSession()); // Fails without a peer certificate.
    ConnectionHeader header = ConnectionHeader.read(new DataInputStream(socket.getInputStream()));
    DataOutputStream out = new DataOutputStream(socket.getOutputStream());
    Optional<ConnectionFilter.Refusal> refusal =
        refusal(header, network.peerMemberId(socket.getSession()), filter);
    if (refusal.isPresent()) {
      out.writeByte(refusal.get().isMemberRemoved() ? REMOVED : REFUSED);
      out.writeUTF(refusal.get().reason());
      out.flush();
      socket.close();
      throw new IOException(
          "the member " + header.from() + " was rejected: " + refusal.get().reason());
    }
    out.writeByte(ACCEPTED);
    out.flush();
    return new OpenSocket(socket, plainSocket, header);
  }

  private Optional<ConnectionFilter.Refusal> refusal(
      ConnectionHeader header, Optional<String> certificateId, ConnectionFilter filter) {
    // Otherwise enough members of the former cluster could form a quorum beside this one.
    if (ClusterIds.supersedes(cluster, header.cluster())) {
      return Optional.of(
          new ConnectionFilter.Refusal(
              /* isMemberRemoved= */ true,
              "the cluster of the member "
                  + header.from()
                  + " was replaced by `binnacle recover` on another server"));
    }
    boolean isMemberRemoved = false;
    if (!header.cluster().equals(cluster)) {
      return Optional.of(
          new ConnectionFilter.Refusal(isMemberRemoved, "wrong cluster; this is " + cluster));
    }
    if (!header.to().isEmpty() && !header.to().equals(self)) {
      return Optional.of(
          new ConnectionFilter.Refusal(isMemberRemoved, "wrong member; this is " + self));
    }
    return identityCheck
        .error(header.from(), certificateId)
        .map(error -> new ConnectionFilter.Refusal(isMemberRemoved, error))
        .or(() -> filter.refusal(header.from()));
  }
}
