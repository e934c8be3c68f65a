package io.binnacle.tls;

import io.binnacle.spi.SpiException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Creates kubeconfigs for users, each with a client certificate from the cluster's CA.
public final class UserKubeconfig {
  private UserKubeconfig() {}

  /// @param data the data directory of a server that has been started once
  /// @param groups the user's groups, which RBAC can bind to roles
  /// @param life how long the certificate is valid
  /// @param server the server's URL; empty for the one in the admin's kubeconfig
  /// @throws SpiException when a file is missing, or the CA expires earlier
  public static String create(
      Path data,
      String user,
      List<String> groups,
      Duration life,
      Optional<String> server,
      Clock clock)
      throws SpiException {
    Path kubeconfig = data.resolve("admin.kubeconfig");
    KeyPairFiles caFiles = KeyPairFiles.of(data.resolve("pki"), Pki.CA);
    if (!Files.exists(kubeconfig) || !caFiles.exist()) {
      throw SpiException.misconfigured(
          data
              + " has no "
              + kubeconfig.getFileName()
              + "; the server creates it when it first starts");
    }
    Kubeconfig.Target target =
        Kubeconfig.Target.find(kubeconfig, Pem.read(kubeconfig))
            .orElseThrow(
                () -> SpiException.misconfigured(kubeconfig + ": was not written by a server"));
    CertificateAuthority ca = caFiles.readCa(clock);
    ca.requireValidFor(life);
    CertificateAndKey identity = ca.issueClient(user, groups, life);
    return new Kubeconfig(
            new Kubeconfig.Target(server.orElse(target.url()), target.ca(), target.tlsServerName()),
            user,
            KeyPairFiles.pem(identity.certificate()),
            Pem.clientKey(identity.pair()))
        .text();
  }
}
