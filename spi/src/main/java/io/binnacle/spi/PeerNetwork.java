package io.binnacle.spi;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/// Lets a replicated extension communicate with its instances on the other nodes of the cluster.
///
/// The server issues the certificates, with a certificate authority that only signs for peers of
/// this cluster; the extension opens the sockets. Thread-safe.
public interface PeerNetwork {

  /// The name of this node: unique among the members, and unchanged for as long as the node is a
  /// member.
  String name();

  /// The address and port to listen on for peers.
  InetSocketAddress listenAddress();

  /// The address at which the peers reach this node, `host:port`.
  String advertisedAddress();

  /// Further addresses at which to look for peers, as `host:port`, for when the addresses that the
  /// extension has stored are outdated. They do not prove who runs there, and may include this
  /// node's own.
  ///
  /// @since 1.3
  List<String> peerAddresses();

  /// How this node enters the cluster. Ignored when the extension already has the data of a
  /// cluster: it then continues as the same member.
  Entrance entrance();

  /// The member ids of the servers that create the cluster together, by their names; empty if one
  /// server has created it. [#entrance] is then a `Join` with their addresses. They are the first
  /// voters, so nothing is stored before a majority of them runs. Each id is the name, a dash and
  /// eight hexadecimal digits.
  ///
  /// @since 1.6
  Map<String, String> founders();

  /// Whether an extension without data takes this node's id among the [#founders]. False once
  /// [#setMemberId] has been called in any run: a member that has lost its data has forgotten its
  /// votes, and must join under a new id.
  ///
  /// @since 1.6
  boolean isNewFounder();

  /// Whether a joining node replaces a member of the same name, provided that this member does not
  /// respond. Otherwise such a member prevents the join.
  ///
  /// @since 1.6
  boolean replacesLostMember();

  /// Returns the context for mutual TLS with this node's peer certificate. A handshake succeeds
  /// only with a peer that presents a valid peer certificate of this cluster; servers must set
  /// `needClientAuth`. Certificates are renewed while the server runs, so call this method for each
  /// connection.
  SSLContext tls();

  /// Returns the name of the member at the other end, from its certificate.
  ///
  /// @throws SSLPeerUnverifiedException when the other end presented no peer certificate
  String peerName(SSLSession session) throws SSLPeerUnverifiedException;

  /// Sets the id that the extension uses for this node as a member. The peer certificate of the
  /// node then contains it, so that no other member can use the id. Called before the first
  /// connection.
  ///
  /// @throws SpiException when a certificate with the id cannot be created
  /// @since 1.2
  void setMemberId(String id) throws SpiException;

  /// Returns the id of the member at the other end, from its certificate.
  ///
  /// @return the id; empty if this network does not certify ids
  /// @throws SSLPeerUnverifiedException when the other end presented no peer certificate with an id
  /// @since 1.2
  Optional<String> peerMemberId(SSLSession session) throws SSLPeerUnverifiedException;
}
