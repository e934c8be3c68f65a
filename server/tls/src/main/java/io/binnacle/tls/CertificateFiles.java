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

  static final List<String> CAS = List.of(Pki.CA, PeerTls.CA, FrontProxyTls.CA, EtcdPki.CA);
  private static final List<Leaf> LEAVES =
      List.of(
          new Leaf(Pki.SERVING, Pki.CA),
          new Leaf(Pki.ADMIN, Pki.CA),
          new Leaf(Pki.KUBELET_CLIENT, Pki.CA),
          new Leaf(PeerTls.PEER, PeerTls.CA),
          new Leaf(FrontProxyTls.CLIENT, FrontProxyTls.CA),
          new Leaf(EtcdPki.SERVING, EtcdPki.CA),
          new Leaf(EtcdPki.CLIENT, EtcdPki.CA));

  private CertificateFiles() {}

  private record Leaf(String name, String ca) {}

  /// A certificate file.
  ///
  /// @param name its file's name without `.crt`
  public record NamedCertificate(String name, X509Certificate certificate) {
    public boolean isCa() {
      return CAS.contains(name);
    }
  }

  private static List<String> names() {
    return Stream.concat(CAS.stream(), LEAVES.stream().map(Leaf::name)).toList();
  }

  /// Returns the files of all certificates that a server may have.
  ///
  /// @param directory `DATA/pki`
  public static List<Path> paths(Path directory) {
    return names().stream().map(name -> KeyPairFiles.of(directory, name).certificate()).toList();
  }

  /// Returns all certificates, CAs first.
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
        CertificateAuthority signer = KeyPairFiles.of(directory, leaf.ca()).readCa(clock);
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

  /// Checks that the existing files of a CA, and of the certificates that it issues, can be read.
  static void check(Path directory, String ca) throws SpiException {
    KeyPairFiles files = KeyPairFiles.of(directory, ca);
    if (files.exist()) {
      files.readMatching();
    }
    checkLeaves(directory, ca);
  }

  static void checkLeaves(Path directory, String ca) throws SpiException {
    for (KeyPairFiles files : existingLeaves(directory, ca)) {
      files.readIfIntact();
    }
  }

  static List<KeyPairFiles> existingLeaves(Path directory, String ca) {
    return LEAVES.stream()
        .filter(leaf -> leaf.ca().equals(ca))
        .map(leaf -> KeyPairFiles.of(directory, leaf.name()))
        .filter(KeyPairFiles::exist)
        .toList();
  }

  /// Returns a certificate, followed by the one of the CAs that it names as its issuer.
  static List<X509Certificate> chain(X509Certificate leaf, List<X509Certificate> cas) {
    return Stream.concat(
            Stream.of(leaf),
            cas.stream()
                .filter(
                    each -> each.getSubjectX500Principal().equals(leaf.getIssuerX500Principal())))
        .toList();
  }

  /// Replaces the certificates of a CA that it has not signed, because its predecessor has.
  ///
  /// @param ca the name of the CA's files
  static void reissue(Path directory, String ca, Clock clock) throws SpiException {
    CertificateAuthority signer = KeyPairFiles.of(directory, ca).readCa(clock);
    for (KeyPairFiles files : existingLeaves(directory, ca)) {
      // A crash can leave a key that does not match the certificate.
      Optional<CertificateAndKey> outdated =
          files
              .readIfIntact()
              .filter(found -> !signer.hasSigned(found.certificate()) || !found.keyMatches());
      if (outdated.isPresent()) {
        files.write(signer.renew(outdated.get().certificate()));
      }
    }
  }

  /// Gives the admin's kubeconfig, if there is one, the current certificate.
  ///
  /// @param cas the CAs that it is to trust, as PEM; empty for those that it has
  static void rewriteKubeconfig(Path data, Optional<String> cas) throws SpiException {
    Path file = data.resolve("admin.kubeconfig");
    Optional<Kubeconfig.Target> server =
        Pem.readIfExists(file).flatMap(text -> Kubeconfig.Target.find(file, text));
    if (server.isPresent()) {
      Kubeconfig.Target target =
          new Kubeconfig.Target(
              server.get().url(), cas.orElse(server.get().ca()), server.get().tlsServerName());
      Pem.update(file, Pki.adminKubeconfig(data.resolve("pki"), target), ReadAccess.OWNER);
    }
  }
}
