package io.binnacle.tls;

import io.binnacle.spi.SpiException;
import io.binnacle.tls.ClientTls.Credentials;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The TLS settings for the server's connections to kubelets, pods and Services, as in
/// kube-apiserver. Kubelets get a client certificate; their own certificates are verified unless
/// the settings have no CA. Programs in pods get no client certificate, and any certificate of
/// theirs is accepted. Thread-safe.
public final class OutboundTls {
  private final Settings settings;
  private final TlsClient workloads;
  private volatile TlsClient kubelets;
  private volatile TlsClient unverified;

  /// The client certificate of [#unverified]. Guarded by this.
  private Credentials credentials;

  /// @param ca the file with the CA certificates that verify kubelets; if empty, kubelets are not
  ///   verified
  /// @param certificate the file with the client certificate for kubelets
  /// @param key the file with the key of the client certificate
  public record Settings(Optional<Path> ca, Path certificate, Path key) {}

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
    this.workloads = TlsClient.unverified(Optional.empty());
    this.credentials = readCredentials();
    this.unverified = unverifiedClient(credentials);
    this.kubelets = kubeletClient(credentials, unverified);
  }

  /// @throws SpiException naming the file that cannot be read
  public static OutboundTls open(Settings settings) throws SpiException {
    return new OutboundTls(settings);
  }

  /// Returns the files that `reload` reads.
  public List<Path> files() {
    List<Path> files = new ArrayList<>(List.of(settings.certificate(), settings.key()));
    settings.ca().ifPresent(files::add);
    return files;
  }

  /// Reloads the client certificate and the CA from their files, for new connections.
  ///
  /// @throws SpiException if the files are incomplete, for example during a renewal
  public synchronized void reload() throws SpiException {
    Credentials read = readCredentials();
    TlsClient newUnverified = read.equals(credentials) ? unverified : unverifiedClient(read);
    kubelets = kubeletClient(read, newUnverified);
    unverified = newUnverified;
    credentials = read;
  }

  public TlsClient client(Backend backend) {
    return switch (backend) {
      case KUBELET -> kubelets;
      case KUBELET_UNVERIFIED -> unverified;
      case WORKLOAD -> workloads;
    };
  }

  private Credentials readCredentials() throws SpiException {
    return new Credentials(Pem.read(settings.certificate()), Pem.read(settings.key()));
  }

  private TlsClient unverifiedClient(Credentials credentials) throws SpiException {
    try {
      return TlsClient.unverified(Optional.of(credentials));
    } catch (SpiException e) {
      String files = settings.certificate() + " and " + settings.key();
      throw new SpiException(e.kind(), e.code(), files + ": " + e.getMessage(), e);
    }
  }

  private TlsClient kubeletClient(Credentials credentials, TlsClient unverifiedClient)
      throws SpiException {
    return settings.ca().isPresent()
        ? verifyingClient(settings.ca().get(), Optional.of(credentials))
        : unverifiedClient;
  }

  /// Checks that a file contains CA certificates to verify kubelets with.
  ///
  /// @throws SpiException naming the file
  public static void checkCa(Path ca) throws SpiException {
    verifyingClient(ca, Optional.empty());
  }

  private static TlsClient verifyingClient(Path ca, Optional<Credentials> credentials)
      throws SpiException {
    String pem = Pem.read(ca);
    try {
      return TlsClient.verifying(Optional.of(pem), credentials);
    } catch (SpiException e) {
      throw new SpiException(e.kind(), e.code(), ca + ": " + e.getMessage(), e);
    }
  }
}
