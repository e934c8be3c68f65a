package io.binnacle.tls;

import io.binnacle.spi.Entrance;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.PeerNetwork;
import io.binnacle.spi.SpiException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.TrustManager;

/// The addresses and TLS settings for connections between members. `peer-ca.crt` is the CA that
/// signs only members' certificates, `peer.crt` is this member's certificate. Thread-safe.
public final class PeerTls implements PeerNetwork {
  public static final String CA = "peer-ca";
  static final String PEER = "peer";

  private static final String PROTOCOL = "TLSv1.3";

  /// Short, since a resumed session does not present the certificate again.
  private static final int SESSION_SECONDS = 1;

  private final PeerSettings settings;
  private final Path directory;
  private final Clock clock;
  private volatile SSLContext context;

  /// This member's id; empty until it is set. Guarded by this.
  private Optional<String> memberId = Optional.empty();

  private PeerTls(PeerSettings settings, Path directory, Clock clock, SSLContext context) {
    this.settings = settings;
    this.directory = directory;
    this.clock = clock;
    this.context = context;
  }

  /// Loads the certificates and creates missing ones.
  ///
  /// @param directory `DATA/pki`
  /// @throws SpiException naming the file that cannot be read or written
  public static PeerTls open(Path directory, PeerSettings settings, Clock clock)
      throws SpiException {
    CertificateAuthority ca =
        KeyPairFiles.of(directory, CA).readOrCreateCa("binnacle-peer-ca", clock);
    CertificateAndKey peer = readOrIssue(directory, ca, settings, Optional.empty(), clock);
    return new PeerTls(settings, directory, clock, context(peer, directory, clock));
  }

  /// @param id the member ID that the certificate must have; empty for any
  private static CertificateAndKey readOrIssue(
      Path directory,
      CertificateAuthority ca,
      PeerSettings settings,
      Optional<String> id,
      Clock clock)
      throws SpiException {
    String host = settings.advertisedHost();
    Predicate<X509Certificate> isOwn =
        found ->
            PeerCertificateCheck.isPeer(found)
                && PeerCertificateCheck.memberName(found).equals(Optional.of(settings.name()))
                && CertificateNames.covers(found, List.of(host))
                && (id.isEmpty() || PeerCertificateCheck.memberId(found).equals(id));
    return KeyPairFiles.of(directory, PEER)
        .readOrRenew(ca, clock, isOwn, () -> ca.issuePeer(settings.name(), id, host));
  }

  /// Replaces the certificate if it has another id, or no id like those of earlier releases.
  @Override
  public synchronized void setMemberId(String id) throws SpiException {
    FounderId.delete(directory);
    CertificateAuthority ca = KeyPairFiles.of(directory, CA).readCa(clock);
    CertificateAndKey peer = readOrIssue(directory, ca, settings, Optional.of(id), clock);
    context = context(peer, directory, clock);
    memberId = Optional.of(id);
  }

  private static SSLContext context(CertificateAndKey peer, Path directory, Clock clock)
      throws SpiException {
    List<X509Certificate> cas = CaRotation.trusted(directory, CA);
    TrustManager trust = new PeerTrustManager(new PeerCertificateCheck(cas, clock));
    List<X509Certificate> chain = CertificateFiles.chain(peer.certificate(), cas);
    KeyManager[] keys = ClientTls.keyManagers(new ClientTls.Identity(chain, peer.key()));
    try {
      SSLContext context = SSLContext.getInstance(PROTOCOL);
      context.init(keys, new TrustManager[] {trust}, null);
      context.getServerSessionContext().setSessionTimeout(SESSION_SECONDS);
      context.getClientSessionContext().setSessionTimeout(SESSION_SECONDS);
      return context;
    } catch (GeneralSecurityException e) {
      throw new SpiException(ErrorKind.INTERNAL, "TLS", "cannot set up TLS for peers", e);
    }
  }

  /// Returns the files after whose change `reload` must be called.
  public List<Path> files() {
    KeyPairFiles files = KeyPairFiles.of(directory, PEER);
    return List.of(files.certificate(), files.key(), CaRotation.file(directory));
  }

  /// Reloads the certificate and the trusted CAs from their files, for new connections.
  ///
  /// @throws SpiException if the files are incomplete, for example during a renewal, or were copied
  ///   from another member, which would cut this one off from the cluster
  public synchronized void reload() throws SpiException {
    KeyPairFiles files = KeyPairFiles.of(directory, PEER);
    CertificateAndKey peer = files.readMatching();
    if (memberId.isPresent()
        && !PeerCertificateCheck.memberId(peer.certificate()).equals(memberId)) {
      throw SpiException.misconfigured(
          files.certificate()
              + ": does not contain the ID of this member, "
              + memberId.get()
              + "; restart the server to replace it");
    }
    context = context(peer, directory, clock);
  }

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
  public List<String> peerAddresses() {
    return settings.peerAddresses();
  }

  @Override
  public Entrance entrance() {
    return settings.entrance();
  }

  @Override
  public Map<String, String> founders() {
    return settings.founders();
  }

  @Override
  public boolean isNewFounder() {
    try {
      return FounderId.read(directory, name())
          .filter(id -> id.equals(founders().get(name())))
          .isPresent();
    } catch (SpiException unreadable) {
      // Joining under a new ID is always safe.
      return false;
    }
  }

  @Override
  public boolean replacesLostMember() {
    return settings.replacesLostMember();
  }

  @Override
  public SSLContext tls() {
    return context;
  }

  @Override
  public String peerName(SSLSession session) throws SSLPeerUnverifiedException {
    return PeerCertificateCheck.memberName(peerCertificate(session))
        .orElseThrow(() -> new SSLPeerUnverifiedException("the certificate has no member name"));
  }

  @Override
  public Optional<String> peerMemberId(SSLSession session) throws SSLPeerUnverifiedException {
    Optional<String> id = PeerCertificateCheck.memberId(peerCertificate(session));
    if (id.isEmpty()) {
      throw new SSLPeerUnverifiedException("its certificate has no member ID");
    }
    return id;
  }

  private static X509Certificate peerCertificate(SSLSession session)
      throws SSLPeerUnverifiedException {
    if (session.getPeerCertificates()[0] instanceof X509Certificate certificate
        && PeerCertificateCheck.isPeer(certificate)) {
      return certificate;
    }
    throw new SSLPeerUnverifiedException("the certificate is not a peer certificate");
  }
}
