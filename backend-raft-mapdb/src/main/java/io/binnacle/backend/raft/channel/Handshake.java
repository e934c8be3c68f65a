package io.binnacle.backend.raft.channel;

import io.binnacle.spi.PeerNetwork;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSocket;

/// Opens and accepts connections: mutual TLS, then a header and the answer to it. Thread-safe.
///
/// The header is followed by a [Purpose] and an [Introduction], and an acceptance by the other
/// end's introduction and the addresses of members.
public final class Handshake {
  private static final int TIMEOUT_MILLIS = 3000;

  /// How long to wait for a member that has to find out first whether this one is a duplicate, and
  /// for a busy member whose objection must not be missed.
  private static final int DECISION_MILLIS = 15_000;

  /// The name of the protocol, for ALPN.
  private static final String PROTOCOL = "binnacle-peer/2";

  /// The answer to a header, unless it is the code of a [Refusal.Kind].
  private static final byte ACCEPTED = 0;

  private final PeerNetwork network;
  private final UUID cluster;
  private final LocalProcess self;

  /// Why a connection is opened. The codes must never change.
  private enum Purpose {
    /// To make calls.
    CALLS(0),
    /// To report this member's address, and to get those of others.
    ANNOUNCEMENT(1),
    /// To see which process runs at an address. The other end checks and records nothing about this
    /// process, so a probe never causes another probe.
    PROBE(2);

    private final byte code;

    Purpose(int code) {
      this.code = (byte) code;
    }

    static Purpose of(byte code) throws IOException {
      return Stream.of(values())
          .filter(purpose -> purpose.code == code)
          .findFirst()
          .orElseThrow(() -> new IOException("unknown purpose of a connection: " + code));
    }
  }

  public Handshake(PeerNetwork network, UUID cluster, LocalProcess self) {
    this.network = network;
    this.cluster = cluster;
    this.self = self;
  }

  /// A TLS socket that is ready for calls, and the plain socket below it.
  ///
  /// @param peer the other end
  /// @param addresses the addresses of members that the other end sent in answer to an announcement
  record OpenSocket(
      SSLSocket tlsSocket,
      Socket plainSocket,
      ConnectionType type,
      Introduction peer,
      List<String> addresses) {}

  PeerNetwork network() {
    return network;
  }

  LocalProcess self() {
    return self;
  }

  /// Connects to a member for calls, and checks that it presents a peer certificate.
  ///
  /// @param member the id of the expected member; empty for any member
  /// @throws RefusedByMemberException when the other end refuses this member
  OpenSocket open(String address, String member, ConnectionType type) throws IOException {
    return connect(address, member, type, Purpose.CALLS);
  }

  /// Introduces this member to whichever member runs at an address.
  ///
  /// @return the answer, whose sockets are closed
  /// @throws RefusedByMemberException when the other end refuses this member
  OpenSocket announce(String address) throws IOException {
    OpenSocket answer = connect(address, "", ConnectionType.REQUESTS, Purpose.ANNOUNCEMENT);
    answer.plainSocket().close();
    return answer;
  }

  /// Returns the process that answers as a member at an address; empty if none does.
  Optional<Introduction> probe(String address, String member) {
    try {
      OpenSocket answer = connect(address, member, ConnectionType.REQUESTS, Purpose.PROBE);
      answer.plainSocket().close();
      return Optional.of(answer.peer());
    } catch (IOException unreachable) {
      return Optional.empty();
    }
  }

  private OpenSocket connect(String address, String member, ConnectionType type, Purpose purpose)
      throws IOException {
    InetSocketAddress target = resolve(address);
    Socket plainSocket = new Socket();
    try {
      plainSocket.connect(target, TIMEOUT_MILLIS);
      plainSocket.setSoTimeout(purpose == Purpose.ANNOUNCEMENT ? DECISION_MILLIS : TIMEOUT_MILLIS);
      plainSocket.setTcpNoDelay(true);
      SSLSocket socket = startClientTls(plainSocket, target);
      Optional<String> certificateId = network.peerMemberId(socket.getSession());
      if (!member.isEmpty()) {
        checkIdentity(member, certificateId);
      }
      DataOutputStream out = output(socket);
      new ConnectionHeader(cluster, self.member(), member, type).write(out);
      out.writeByte(purpose.code);
      self.introduction().write(out);
      socket.setSoTimeout(purpose == Purpose.PROBE ? TIMEOUT_MILLIS : DECISION_MILLIS);
      out.flush();
      DataInputStream in = new DataInputStream(socket.getInputStream());
      byte answer = in.readByte();
      if (answer != ACCEPTED) {
        throw new RefusedByMemberException(new Refusal(Refusal.Kind.of(answer), in.readUTF()));
      }
      Introduction peer = Introduction.read(in);
      checkIdentity(peer.member(), certificateId);
      return new OpenSocket(socket, plainSocket, type, peer, readAddresses(in));
    } catch (IOException e) {
      plainSocket.close();
      throw e;
    }
  }

  private SSLSocket startClientTls(Socket plainSocket, InetSocketAddress target)
      throws IOException {
    boolean autoClose = true;
    SSLSocket socket =
        (SSLSocket)
            network
                .tls()
                .getSocketFactory()
                .createSocket(plainSocket, target.getHostString(), target.getPort(), autoClose);
    socket.setUseClientMode(true);
    SSLParameters parameters = socket.getSSLParameters();
    parameters.setApplicationProtocols(new String[] {PROTOCOL});
    socket.setSSLParameters(parameters);
    negotiate(socket);
    return socket;
  }

  private void checkIdentity(String member, Optional<String> certificateId)
      throws SSLPeerUnverifiedException {
    Optional<String> error = identityError(member, certificateId);
    if (error.isPresent()) {
      throw new SSLPeerUnverifiedException(error.get());
    }
  }

  /// @param member the ID that the other end uses
  /// @param certificateId the ID in its certificate; empty on a network without such IDs
  private static Optional<String> identityError(String member, Optional<String> certificateId) {
    return certificateId
        .filter(id -> !id.equals(member))
        .map(id -> "its certificate belongs to member " + id + ", not " + member);
  }

  /// Accepts a connection, or refuses it. Fails if the other end presents no peer certificate.
  ///
  /// @return empty if the connection was not for calls, and has served its purpose
  Optional<OpenSocket> accept(Socket plainSocket, PeerDirectory peers) throws IOException {
    Map<String, Long> commitIndexes = peers.commitIndexes();
    SSLSocket socket = startServerTls(plainSocket);
    DataInputStream in = new DataInputStream(socket.getInputStream());
    ConnectionHeader header = ConnectionHeader.read(in);
    Purpose purpose = Purpose.of(in.readByte());
    Introduction peer = Introduction.read(in);
    Optional<Refusal> refusal =
        refusal(header, peer, network.peerMemberId(socket.getSession()))
            .or(() -> peers.storedRefusal(peer.member()));
    if (refusal.isEmpty() && purpose == Purpose.CALLS) {
      self.awaitMove(Duration.ofMillis(DECISION_MILLIS));
    }
    if (refusal.isEmpty() && purpose != Purpose.PROBE) {
      refusal = peers.admitCaller(peer, commitIndexes);
    }
    DataOutputStream out = output(socket);
    if (refusal.isPresent()) {
      out.writeByte(refusal.get().kind().code());
      out.writeUTF(refusal.get().reason());
      out.flush();
      socket.close();
      throw new IOException(
          "the member " + header.from() + " was rejected: " + refusal.get().reason());
    }
    out.writeByte(ACCEPTED);
    self.introduction().write(out);
    writeAddresses(
        purpose == Purpose.ANNOUNCEMENT ? peers.addressesExcept(peer.member()) : List.of(), out);
    out.flush();
    if (purpose != Purpose.CALLS) {
      socket.close();
      return Optional.empty();
    }
    return Optional.of(new OpenSocket(socket, plainSocket, header.type(), peer, List.of()));
  }

  private SSLSocket startServerTls(Socket plainSocket) throws IOException {
    plainSocket.setSoTimeout(TIMEOUT_MILLIS);
    plainSocket.setTcpNoDelay(true);
    boolean autoClose = true;
    // Null, since nothing was read from the socket before.
    SSLSocket socket =
        (SSLSocket) network.tls().getSocketFactory().createSocket(plainSocket, null, autoClose);
    socket.setUseClientMode(false);
    socket.setNeedClientAuth(true);
    socket.setHandshakeApplicationProtocolSelector(
        (_, offered) -> offered.contains(PROTOCOL) ? PROTOCOL : "");
    negotiate(socket);
    return socket;
  }

  private Optional<Refusal> refusal(
      ConnectionHeader header, Introduction peer, Optional<String> certificateId) {
    // Otherwise enough members of the former cluster could form a quorum beside this one.
    if (ClusterIds.supersedes(cluster, header.cluster())) {
      return Optional.of(
          new Refusal(
              Refusal.Kind.REMOVED,
              "the cluster of the member "
                  + header.from()
                  + " was replaced by `binnacle recover` on another server"));
    }
    Optional<String> error;
    if (!header.cluster().equals(cluster)) {
      error = Optional.of("wrong cluster; this is " + cluster);
    } else if (!header.to().isEmpty() && !header.to().equals(self.member())) {
      error = Optional.of("wrong member; this is " + self.member());
    } else if (!peer.member().equals(header.from())) {
      error = Optional.of("it introduced itself as " + peer.member());
    } else {
      error = identityError(header.from(), certificateId);
    }
    return error.map(reason -> new Refusal(Refusal.Kind.OTHER, reason));
  }

  private void negotiate(SSLSocket socket) throws IOException {
    socket.startHandshake();
    String _ = network.peerName(socket.getSession()); // Fails without a peer certificate.
    if (!PROTOCOL.equals(socket.getApplicationProtocol())) {
      throw new IOException("it does not support the protocol " + PROTOCOL + "; upgrade it");
    }
  }

  private static DataOutputStream output(SSLSocket socket) throws IOException {
    return new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
  }

  private static void writeAddresses(Collection<String> addresses, DataOutputStream out)
      throws IOException {
    out.writeShort(addresses.size());
    for (String address : addresses) {
      out.writeUTF(address);
    }
  }

  private static List<String> readAddresses(DataInputStream in) throws IOException {
    List<String> addresses = new ArrayList<>();
    for (int left = in.readUnsignedShort(); left > 0; left--) {
      addresses.add(in.readUTF());
    }
    return addresses;
  }

  /// @param address `host:port`
  private static InetSocketAddress resolve(String address) throws IOException {
    int colon = address.lastIndexOf(':');
    if (colon < 0) {
      throw new ConnectException("\"" + address + "\" is not an address with a port");
    }
    String host = address.substring(0, colon);
    String hostName =
        host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
    try {
      return new InetSocketAddress(hostName, Integer.parseInt(address.substring(colon + 1)));
    } catch (IllegalArgumentException e) {
      throw new IOException("\"" + address + "\" is not an address with a port", e);
    }
  }
}
