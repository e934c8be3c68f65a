package io.binnacle.server.pki;

import io.binnacle.apis.token.TokenSigner;
import io.binnacle.files.FileWatcher;
import io.binnacle.options.ServerNames;
import io.binnacle.options.ServerOptions;
import io.binnacle.spi.SpiException;
import io.binnacle.tls.FrontProxyTls;
import io.binnacle.tls.OutboundTls;
import io.binnacle.tls.PeerTls;
import io.binnacle.tls.Pki;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Collection;
import java.util.Optional;

/// The certificates and keys of a server, except for its connections to other members. A server and
/// its forks share them. Thread-safe.
public record ServerKeys(
    Pki pki,
    ServerCertificates certificates,
    TokenSigner tokenSigner,
    OutboundTls outboundTls,
    FrontProxyTls frontProxy) {

  /// Loads the certificates and keys and creates missing ones.
  ///
  /// @param names the names and addresses for the serving certificate, besides the usual ones
  /// @throws SpiException naming the file that cannot be read or written
  public static ServerKeys open(
      ServerOptions options, Collection<String> names, Clock clock, FileWatcher watcher)
      throws SpiException {
    Path directory = options.dataDirectory().resolve("pki");
    Pki pki = Pki.open(directory, names, clock);
    ServerCertificates certificates =
        ServerCertificates.open(options.certificates(), directory, pki, watcher);
    return new ServerKeys(
        pki,
        certificates,
        new TokenSigner(certificates.tokenKeys()),
        OutboundTls.open(options.kubelets().tlsSettings(pki, directory.resolve("ca.crt"))),
        FrontProxyTls.open(directory, clock));
  }

  /// Loads or creates the certificates for the connections to other members.
  ///
  /// @return empty for a server that is not part of a cluster
  public static Optional<PeerTls> openPeers(ServerOptions options, Clock clock)
      throws SpiException {
    return options.peers().isEmpty()
        ? Optional.empty()
        : Optional.of(
            PeerTls.open(options.dataDirectory().resolve("pki"), options.peers().get(), clock));
  }

  /// Writes `DATA/admin.kubeconfig` for a server that listens at this address.
  public void writeAdminKubeconfig(ServerOptions options, URI address) throws SpiException {
    pki.writeAdminKubeconfig(
        options.dataDirectory().resolve("admin.kubeconfig"),
        address.toString(),
        new ServerNames(options).ownCertificateName());
  }
}
