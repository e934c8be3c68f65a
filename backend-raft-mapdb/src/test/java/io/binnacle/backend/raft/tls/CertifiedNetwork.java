package io.binnacle.backend.raft.tls;

import io.binnacle.spi.Entrance;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.PeerNetwork;
import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x500.style.IETFUtils;

/// A network on this machine, whose members have certificates of their own.
public final class CertifiedNetwork implements PeerNetwork {
  private final PeerCa authority;
  private final TestNetwork network;
  private volatile SSLContext tls;

  public CertifiedNetwork(PeerCa authority, String name, int port, Entrance entrance)
      throws GeneralSecurityException, IOException {
    this.authority = authority;
    this.tls = authority.member(new X500Name("CN=" + name));
    this.network = new TestNetwork(name, port, entrance, tls);
  }

  @Override
  public void setMemberId(String id) throws SpiException {
    try {
      tls = authority.member(new X500Name("CN=" + name() + ",SERIALNUMBER=" + id));
    } catch (GeneralSecurityException | IOException e) {
      throw new SpiException(ErrorKind.INTERNAL, "TLS", "no certificate", e);
    }
  }

  @Override
  public Optional<String> peerMemberId(SSLSession session) throws SSLPeerUnverifiedException {
    return Arrays.stream(
            new X500Name(session.getPeerPrincipal().getName()).getRDNs(BCStyle.SERIALNUMBER))
        .map(part -> IETFUtils.valueToString(part.getFirst().getValue()))
        .findFirst();
  }

  @Override
  public String peerName(SSLSession session) throws SSLPeerUnverifiedException {
    return network.peerName(session);
  }

  @Override
  public String name() {
    return network.name();
  }

  @Override
  public InetSocketAddress listenAddress() {
    return network.listenAddress();
  }

  @Override
  public String advertisedAddress() {
    return network.advertisedAddress();
  }

  @Override
  public Entrance entrance() {
    return network.entrance();
  }

  @Override
  public SSLContext tls() {
    return tls;
  }

  @Override
  public List<String> peerAddresses() {
    return List.of();
  }

  @Override
  public Map<String, String> founders() {
    return Map.of();
  }

  @Override
  public boolean isNewFounder() {
    return false;
  }

  @Override
  public boolean replacesLostMember() {
    return false;
  }
}
