package io.binnacle.transport.tls;

import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.transport.tls.ClientTls.Credentials;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/// The TLS settings for the server's connections to kubelets, pods and Services, as in
/// kube-apiserver. Kubelets get a client certificate; their own certificates are verified if a CA
/// for them is configured, else any certificate is accepted. Programs in pods get no client
/// certificate, and any certificate of theirs is accepted. Thread-safe.
public final class OutboundTls {
  private final Settings settings;
  private final SSLContext workloads;
  private volatile SSLContext kubelets;
  private volatile SSLContext unverified;

  /// @param authority the file with the CA certificates that verify kubelets; if empty, kubelets
  ///   are not verified
  /// @param certificate the file with the client certificate for kubelets
  /// @param key the file with the key of the client certificate
  public record Settings(Optional<Path> authority, Path certificate, Path key) {}

  /// The kind of server that a connection leads to.
  public enum Backend {
    KUBELET,
    /// A kubelet whose certificate is not verified, as the request for its logs demands
    /// (`insecureSkipTLSVerifyBackend`).
    KUBELET_UNVERIFIED,
    /// A program in a pod, or one on a node that listens on another port than the kubelet.
    WORKLOAD
  }

  private OutboundTls(Settings settings) throws SpiException {
    this.settings = settings;
    this.workloads = context(new KeyManager[0], new TrustManager[] {new AnyServerTrustManager()});
    Credentials credentials = readCredentials();
    this.unverified = unverifiedContext(credentials);
    this.kubelets = kubeletContext(credentials, unverified);
  }

  /// @throws SpiException naming the file that cannot be read
  public static OutboundTls open(Settings settings) throws SpiException {
    return new OutboundTls(settings);
  }

  /// Returns the files that `reload` reads.
  public List<Path> files() {
    List<Path> files = new ArrayList<>(List.of(settings.certificate(), settings.key()));
    settings.authority().ifPresent(files::add);
    return files;
  }

  /// Reloads the client certificate and the CA from their files, for new connections.
  ///
  /// @throws SpiException if the files are incomplete, for example during a renewal
  public void reload() throws SpiException {
    Credentials credentials = readCredentials();
    SSLContext newUnverified = unverifiedContext(credentials);
    kubelets = kubeletContext(credentials, newUnverified);
    unverified = newUnverified;
  }

  public SSLSocketFactory socketFactory(Backend backend) {
    return switch (backend) {
      case KUBELET -> kubelets.getSocketFactory();
      case KUBELET_UNVERIFIED -> unverified.getSocketFactory();
      case WORKLOAD -> workloads.getSocketFactory();
    };
  }

  /// Whether the certificates of such backends are verified, including the host name.
  public boolean verifies(Backend backend) {
    return backend == Backend.KUBELET && settings.authority().isPresent();
  }

  private Credentials readCredentials() throws SpiException {
    return new Credentials(Pem.read(settings.certificate()), Pem.read(settings.key()));
  }

  private SSLContext unverifiedContext(Credentials credentials) throws SpiException {
    try {
      return context(
          ClientTls.keyManagers(credentials), new TrustManager[] {new AnyServerTrustManager()});
    } catch (SpiException e) {
      String files = settings.certificate() + " and " + settings.key();
      throw new SpiException(e.kind(), e.code(), files + ": " + e.getMessage(), e);
    }
  }

  private SSLContext kubeletContext(Credentials credentials, SSLContext unverifiedContext)
      throws SpiException {
    return settings.authority().isPresent()
        ? verifyingContext(settings.authority().get(), Optional.of(credentials))
        : unverifiedContext;
  }

  /// Checks that a file contains CA certificates to verify kubelets with.
  ///
  /// @throws SpiException naming the file
  public static void checkAuthority(Path authority) throws SpiException {
    verifyingContext(authority, Optional.empty());
  }

  private static SSLContext verifyingContext(Path authority, Optional<Credentials> credentials)
      throws SpiException {
    String pem = Pem.read(authority);
    try {
      return ClientTls.context(Optional.of(pem), credentials);
    } catch (SpiException e) {
      throw new SpiException(e.kind(), e.code(), authority + ": " + e.getMessage(), e);
    }
  }

  private static SSLContext context(KeyManager[] keys, TrustManager[] trust) throws SpiException {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(keys, trust, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new SpiException(ErrorKind.INTERNAL, "TLS", "cannot set up TLS", e);
    }
  }
}
