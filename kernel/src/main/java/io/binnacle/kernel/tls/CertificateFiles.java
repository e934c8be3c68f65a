package io.binnacle.kernel.tls;

import io.binnacle.kernel.file.ReadAccess;
import io.binnacle.spi.SpiException;
import java.nio.file.Files;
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
  static List<Path> paths(Path directory) {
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
          rewriteKubeconfig(data.resolve("admin.kubeconfig"), replacement);
        }
        renewed.add(leaf.name());
      }
    }
    return renewed;
  }

  private static void rewriteKubeconfig(Path file, CertificateAndKey admin) throws SpiException {
    if (!Files.exists(file)) {
      return;
    }
    Optional<Kubeconfig.Target> server = Kubeconfig.Target.find(Pem.read(file));
    if (server.isPresent()) {
      Kubeconfig renewed =
          new Kubeconfig(
              server.get(),
              Kubeconfig.ADMIN,
              KeyPairFiles.pem(admin.certificate()),
              Pem.clientKey(admin.pair()));
      Pem.write(file, renewed.text(), ReadAccess.OWNER);
    }
  }
}
