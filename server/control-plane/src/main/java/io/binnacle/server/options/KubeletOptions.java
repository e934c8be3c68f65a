package io.binnacle.server.options;

import io.binnacle.apis.proxy.ProxySettings;
import io.binnacle.server.options.CertificateOptions.KeyPairPaths;
import io.binnacle.spi.SpiException;
import io.binnacle.tls.OutboundTls;
import io.binnacle.tls.Pki;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The options for connections to kubelets.
///
/// @param addressTypes the address types of nodes, the preferred one first
/// @param authority the CA of kubelets' serving certificates; empty for the cluster CA
/// @param isInsecure whether any serving certificate is accepted
/// @param client the certificate that this server presents to kubelets; when empty, one issued by
///   the cluster CA
public record KubeletOptions(
    List<String> addressTypes,
    Optional<Path> authority,
    boolean isInsecure,
    Optional<KeyPairPaths> client) {

  public KubeletOptions {
    addressTypes = List.copyOf(addressTypes);
  }

  public static KubeletOptions defaults() {
    return new KubeletOptions(
        ProxySettings.USUAL_ADDRESS_TYPES,
        Optional.empty(),
        /* isInsecure= */ false,
        Optional.empty());
  }

  /// Checks that the files can be read, without connecting.
  ///
  /// @throws SpiException naming the file
  public void check() throws SpiException {
    if (client.isPresent()) {
      OutboundTls.open(
          new OutboundTls.Settings(authority, client.get().certificate(), client.get().key()));
    } else if (authority.isPresent()) {
      OutboundTls.checkCa(authority.get());
    }
  }

  /// Returns the files with certificates.
  public List<Path> certificateFiles() {
    return Stream.concat(authority.stream(), client.stream().map(KeyPairPaths::certificate))
        .toList();
  }

  /// @param clusterAuthority the file of the cluster CA, which holds both CAs during a rotation
  public OutboundTls.Settings tlsSettings(Pki pki, Path clusterAuthority) {
    Optional<Path> trusted =
        isInsecure ? Optional.empty() : Optional.of(authority.orElse(clusterAuthority));
    return client
        .map(own -> new OutboundTls.Settings(trusted, own.certificate(), own.key()))
        .orElseGet(() -> pki.kubeletClientSettings(trusted));
  }
}
