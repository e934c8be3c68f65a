package io.binnacle.tls;

import io.binnacle.files.ReadAccess;
import io.binnacle.spi.SpiException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Lists and renews the certificates in a data directory.
public final class CertificateFiles {
  /// How long before its expiry a certificate is renewed.
  public static final Duration RENEW_BEFORE = KeyPairFiles.RENEW_BEFORE;

  private static final List<String> AUTHORITIES =
      List.of(Pki.AUTHORITY, PeerTls.AUTHORITY, FrontProxyTls.AUTHORITY, EtcdPki.AUTHORITY);
  private static final List<Leaf> LEAVES =
      List.of(
          new Leaf(Pki.SERVING, Pki.AUTHORITY),
          new Leaf(Pki.ADMIN, Pki.AUTHORITY),
          new Leaf(Pki.KUBELET_CLIENT, Pki.AUTHORITY),
          new Leaf(PeerTls.PEER, PeerTls.AUTHORITY),
          new Leaf(FrontProxyTls.CLIENT, FrontProxyTls.AUTHORITY),
          new Leaf(EtcdPki.SERVING, EtcdPki.AUTHORITY),
          new Leaf(EtcdPki.CLIENT, EtcdPki.AUTHORITY));

  private CertificateFiles() {}

  private record Leaf(String name, String authority) {}

  /// A certificate file.
  ///
  /// @param name its file's name without `.crt`
  public record NamedCertificate(String name, X509Certificate certificate) {}

  private static List<String> names() {
    return Stream.concat(AUTHORITIES.stream(), LEAVES.stream().map(Leaf::name)).toList();
  }

  /// Returns the files of all certificates that a server may have.
  ///
  /// @param directory `DATA/pki`
  public static List<Path> paths(Path directory) {
    return names().stream().map(name -> KeyPairFiles.of(directory, name).certificate()).toList();
  }

  /// Returns all certificates, authorities first.
  ///
  /// @param directory `DATA/pki`
  public static List<NamedCertificate> list(Path directory) throws SpiException {
    List<NamedCertificate> found = new ArrayList<>();
    for (String name : names()) {
      KeyPairFiles files = KeyPairFiles.of(directory, name);
      if (files.exist()) {
        found.add(new NamedCertificate(name, Pem.readCertificate(files.certificate())));
      }
    }
    return found;
  }

  /// Renews, with new keys, the certificates that expire too soon, and the client certificate for
  /// kubelets if an earlier release created it in the group `system:masters`. CA certificates are
  /// not renewed.
  ///
  /// @param data the data directory, whose kubeconfig gets the new admin certificate
  /// @param renewBefore certificates that expire within this time are renewed
  /// @return the names of the renewed certificates
  public static List<String> renew(Path data, Clock clock, Duration renewBefore)
      throws SpiException {
    Path directory = data.resolve("pki");
    List<String> renewed = new ArrayList<>();
    for (Leaf leaf : LEAVES) {
      KeyPairFiles files = KeyPairFiles.of(directory, leaf.name());
      if (!files.exist()) {
        continue;
      }
      X509Certificate old = Pem.readCertificate(files.certificate());
      boolean usable =
          !leaf.name().equals(Pki.KUBELET_CLIENT) || KubeletClientCertificate.isUsable(old);
      if (!usable || !KeyPairFiles.remainsValid(old, clock, renewBefore)) {
        CertificateAndKey authority = KeyPairFiles.of(directory, leaf.authority()).readMatching();
        CertificateAuthority signer = new CertificateAuthority(authority, clock);
        CertificateAndKey replacement =
            usable ? signer.renew(old) : KubeletClientCertificate.issue(signer);
        files.write(replacement);
        if (leaf.name().equals(Pki.ADMIN)) {
          rewriteKubeconfig(data, Optional.empty());
        }
        if (leaf.name().equals(Pki.KUBELET_CLIENT)) {
          KubeletClientCertificate.updateChain(directory);
        }
        renewed.add(leaf.name());
      }
    }
    return renewed;
  }

  /// Returns a certificate, followed by the one of the authorities that it names as its issuer.
  static List<X509Certificate> chain(X509Certificate leaf, List<X509Certificate> authorities) {
    return Stream.concat(
            Stream.of(leaf),
            authorities.stream()
                .filter(
                    each -> each.getSubjectX500Principal().equals(leaf.getIssuerX500Principal())))
        .toList();
  }

  /// Replaces the certificates of an authority that it has not signed, because its predecessor has.
  ///
  /// @param authority the name of the authority's files
  static void reissue(Path directory, String authority, Clock clock) throws SpiException {
    CertificateAuthority signer =
        new CertificateAuthority(KeyPairFiles.of(directory, authority).readMatching(), clock);
    for (Leaf leaf : LEAVES) {
      KeyPairFiles files = KeyPairFiles.of(directory, leaf.name());
      if (leaf.authority().equals(authority) && files.exist()) {
        CertificateAndKey found = files.read();
        // A crash can leave a key that does not match the certificate.
        if (!signer.hasSigned(found.certificate()) || !found.keyMatches()) {
          files.write(signer.renew(found.certificate()));
        }
      }
    }
  }

  /// Gives the admin's kubeconfig, if there is one, the current certificate.
  ///
  /// @param authorities the authorities that it is to trust, as PEM; empty for those that it has
  static void rewriteKubeconfig(Path data, Optional<String> authorities) throws SpiException {
    Path file = data.resolve("admin.kubeconfig");
    Optional<Kubeconfig.Target> server =
        Pem.readIfExists(file).flatMap(text -> Kubeconfig.Target.find(file, text));
    if (server.isPresent()) {
      Kubeconfig.Target target =
          new Kubeconfig.Target(
              server.get().url(),
              authorities.orElse(server.get().authority()),
              server.get().tlsServerName());
      Pem.update(file, Pki.adminKubeconfig(data.resolve("pki"), target), ReadAccess.OWNER);
    }
  }
}
