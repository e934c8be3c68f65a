package io.binnacle.server.pki;

import io.binnacle.apis.token.ExternalSigner;
import io.binnacle.apis.token.KeyFileSigner;
import io.binnacle.apis.token.TokenSigner;
import io.binnacle.files.FileWatcher;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.server.options.ServerNames;
import io.binnacle.server.options.ServerOptions;
import io.binnacle.spi.SpiException;
import io.binnacle.tls.FrontProxyTls;
import io.binnacle.tls.OutboundTls;
import io.binnacle.tls.PeerTls;
import io.binnacle.tls.Pki;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/// The certificates and keys of a server, except for its connections to other members. A server and
/// its forks share them. Thread-safe.
public record ServerKeys(
    Pki pki,
    ServerCertificates certificates,
    TokenSigner tokenSigner,
    OutboundTls outboundTls,
    FrontProxyTls frontProxy) {

  /// Loads the files that the administrator names, and watches them and the issued ones.
  ///
  /// @throws SpiException naming the file that cannot be read
  public static ServerKeys open(ServerOptions options, IssuedKeys issued, FileWatcher watcher)
      throws SpiException {
    FrontProxyCheck.run(options);
    ServerCertificates certificates =
        ServerCertificates.open(options.certificates(), issued.directory(), issued.pki(), watcher);
    Optional<Path> signer = options.connections().tokenSigner();
    return new ServerKeys(
        issued.pki(),
        certificates,
        signer.isPresent()
            ? ExternalSigner.connect(signer.get(), options.tokens(), ServerTime.system())
            : new KeyFileSigner(certificates.tokenKeys()),
        issued.outboundTls(),
        issued.frontProxy());
  }

  /// Loads or creates the certificates for the connections to other members.
  ///
  /// @return empty for a server that is not part of a cluster
  public static Optional<PeerTls> openPeers(ServerOptions options, Clock clock)
      throws SpiException {
    return options.peers().isEmpty()
        ? Optional.empty()
        : Optional.of(PeerTls.open(options.pkiDirectory(), options.peers().get(), clock));
  }

  /// Keeps the certificates of the server's own connections up to date.
  public void reloadOnChange(Optional<PeerTls> peers, FileWatcher watcher) throws SpiException {
    reloadOnChange(outboundTls.files(), outboundTls::reload, watcher);
    reloadOnChange(frontProxy.files(), frontProxy::reload, watcher);
    if (peers.isPresent()) {
      reloadOnChange(peers.get().files(), peers.get()::reload, watcher);
    }
  }

  @FunctionalInterface
  private interface Reload {
    void run() throws SpiException;
  }

  private static void reloadOnChange(List<Path> files, Reload reload, FileWatcher watcher)
      throws SpiException {
    watcher.watch(
        files,
        () -> {
          reload.run();
          return files;
        });
  }

  /// Writes `DATA/admin.kubeconfig` for a server that listens at this address.
  public void writeAdminKubeconfig(ServerOptions options, URI address) throws SpiException {
    pki.writeAdminKubeconfig(
        options.dataDirectory().resolve("admin.kubeconfig"),
        address.toString(),
        new ServerNames(options).ownCertificateName());
  }
}
