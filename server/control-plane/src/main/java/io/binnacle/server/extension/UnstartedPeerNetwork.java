package io.binnacle.server.extension;

import io.binnacle.spi.Entrance;
import io.binnacle.spi.PeerNetwork;
import io.binnacle.tls.PeerSettings;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSession;

/// The peer network for a store that is created but not started, for example to read its
/// capabilities. It has no certificates.
public record UnstartedPeerNetwork(PeerSettings settings) implements PeerNetwork {
  @Override
  public String name() {
    return settings.name();
  }

  @Override
  public InetSocketAddress listenAddress() {
    return settings.listen();
  }

  @Override
  public String advertisedAddress() {
    return settings.advertised();
  }

  @Override
  public Entrance entrance() {
    return settings.entrance();
  }

  @Override
  public List<String> peerAddresses() {
    return settings.peerAddresses();
  }

  @Override
  public Map<String, String> founders() {
    return settings.founders();
  }

  @Override
  public boolean replacesLostMember() {
    return settings.replacesLostMember();
  }

  @Override
  public boolean isNewFounder() {
    throw new IllegalStateException("the store is not started");
  }

  @Override
  public void setMemberId(String id) {
    throw new IllegalStateException("the store is not started");
  }

  @Override
  public Optional<String> peerMemberId(SSLSession session) {
    throw new IllegalStateException("the store is not started");
  }

  @Override
  public SSLContext tls() {
    throw new IllegalStateException("the store is not started");
  }

  @Override
  public String peerName(SSLSession session) {
    throw new IllegalStateException("the store is not started");
  }
}
