package io.binnacle.backend.raft.tls;

import io.binnacle.spi.Entrance;
import io.binnacle.spi.PeerNetwork;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.TrustManagerFactory;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.condition.OS;

/// A network on this machine, whose members all have the same certificate.
///
/// @param reachedAt the port that others are told of
public record TestNetwork(
    String name,
    int port,
    int reachedAt,
    Entrance entrance,
    SSLContext tls,
    List<String> peerAddresses)
    implements PeerNetwork {
  /// With PKCS12, each handshake would hash 10,000 times to decrypt the key. On a busy machine,
  /// members would time out while they connect.
  static final String KEY_STORE_TYPE = "JKS";

  private static final char[] PASSWORD = new char[0];
  private static final Duration LIFE = Duration.ofDays(1);

  /// Bound until the JVM ends, without listening.
  private static final Queue<Socket> PORT_HOLDERS = new ConcurrentLinkedQueue<>();

  public TestNetwork(String name, int port, Entrance entrance, SSLContext tls) {
    this(name, port, port, entrance, tls);
  }

  public TestNetwork(String name, int port, int reachedAt, Entrance entrance, SSLContext tls) {
    this(name, port, reachedAt, entrance, tls, List.of());
  }

  /// A port that nobody listens on. Linux gives it to no other socket, neither before a member
  /// listens there nor while it is stopped. Other systems do not let a member share a port with its
  /// holder, so there it is merely free.
  public static int freePort() throws IOException {
    Socket holder = new Socket();
    holder.setReuseAddress(true);
    holder.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    int port = holder.getLocalPort();
    if (OS.LINUX.isCurrentOs()) {
      PORT_HOLDERS.add(holder);
    } else {
      holder.close();
    }
    return port;
  }

  /// A certificate that trusts itself.
  public static SSLContext selfSigned() throws GeneralSecurityException, IOException {
    KeyPair keys = newKeys();
    X500Name name = new X500Name("CN=peer");
    Instant now = Instant.now();
    X509Certificate certificate;
    try {
      certificate =
          new JcaX509CertificateConverter()
              .getCertificate(
                  new JcaX509v3CertificateBuilder(
                          name,
                          BigInteger.ONE,
                          Date.from(now.minus(LIFE)),
                          Date.from(now.plus(LIFE)),
                          name,
                          keys.getPublic())
                      .build(
                          new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate())));
    } catch (OperatorCreationException e) {
      throw new GeneralSecurityException(e);
    }
    KeyStore store = KeyStore.getInstance(KEY_STORE_TYPE);
    store.load(null, PASSWORD);
    store.setKeyEntry("peer", keys.getPrivate(), PASSWORD, new Certificate[] {certificate});
    store.setCertificateEntry("trusted", certificate);
    KeyManagerFactory keyManagers = KeyManagerFactory.getInstance("PKIX");
    keyManagers.init(store, PASSWORD);
    TrustManagerFactory trustManagers = TrustManagerFactory.getInstance("PKIX");
    trustManagers.init(store);
    SSLContext context = SSLContext.getInstance("TLSv1.3");
    context.init(keyManagers.getKeyManagers(), trustManagers.getTrustManagers(), null);
    return context;
  }

  /// Uses the curve of the server's own keys, which is much faster than the JDK's default.
  static KeyPair newKeys() throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(new ECGenParameterSpec("secp256r1"));
    return generator.generateKeyPair();
  }

  @Override
  public InetSocketAddress listenAddress() {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
  }

  @Override
  public String advertisedAddress() {
    return "127.0.0.1:" + reachedAt;
  }

  @Override
  public String peerName(SSLSession session) throws SSLPeerUnverifiedException {
    return session.getPeerPrincipal().getName();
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

  @Override
  public void setMemberId(String id) {}

  @Override
  public Optional<String> peerMemberId(SSLSession session) {
    return Optional.empty();
  }
}
