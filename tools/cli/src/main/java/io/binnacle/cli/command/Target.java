package io.binnacle.cli.command;

import io.binnacle.files.kubeconfig.KubeconfigEntry;
import io.binnacle.files.kubeconfig.KubeconfigFiles;
import io.binnacle.spi.SpiException;
import io.binnacle.x509.PemBundle;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// A server that a flag, a variable or a default selects.
///
/// @param origin what selects it, for messages, such as `data directory prod`
public record Target(KubeconfigFiles kubeconfig, String origin) {
  static Target ofContext(KubeconfigFiles kubeconfig) throws SpiException {
    KubeconfigEntry context = kubeconfig.currentContext();
    return new Target(kubeconfig, context.description() + " in " + context.file());
  }

  String server() throws SpiException {
    return kubeconfig.currentCluster().text("server").orElse("");
  }

  /// Returns the server's URL and the origin.
  String describe() throws SpiException {
    return TerminalText.escaped(server() + " (" + origin + ")");
  }

  /// A cluster has many URLs, and one URL serves different clusters over time, so the CAs decide.
  /// Their keys outlast a renewal, and during a rotation the bundles overlap.
  boolean isSameCluster(Target other) throws SpiException {
    List<PublicKey> keys = caKeys();
    List<PublicKey> otherKeys = other.caKeys();
    return (keys.isEmpty() || otherKeys.isEmpty())
        ? server().equals(other.server())
        : !Collections.disjoint(keys, otherKeys);
  }

  private List<PublicKey> caKeys() throws SpiException {
    KubeconfigEntry cluster = kubeconfig.currentCluster();
    Optional<String> pem = cluster.data("certificate-authority");
    return pem.isEmpty()
        ? List.of()
        : PemBundle.parse(cluster.toString(), pem.get()).certificates().stream()
            .map(X509Certificate::getPublicKey)
            .toList();
  }
}
