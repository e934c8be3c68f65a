package io.binnacle.tls;

import io.binnacle.files.ReadAccess;
import io.binnacle.spi.SpiException;
import io.binnacle.x509.DistinguishedName;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The certificates and keys in `DATA/pki`. They are created at the first start, and renewed when
/// they are about to expire or no longer contain the server's names. The files have kubeadm's
/// names.
public final class Pki {
  static final String CA = "ca";
  static final String SERVING = "apiserver";
  static final String ADMIN = "admin";
  private static final String ADMIN_USER = "kubernetes-admin";
  static final String KUBELET_CLIENT = "apiserver-kubelet-client";

  static final String TOKEN_KEY = "sa.key";
  static final String TOKEN_PUBLIC_KEY = "sa.pub";

  private final Path directory;
  private final CertificateAuthority ca;

  private Pki(Path directory, CertificateAuthority ca) {
    this.directory = directory;
    this.ca = ca;
  }

  /// Loads the certificates and keys and creates missing ones.
  ///
  /// @param directory `DATA/pki`
  /// @param names the names and addresses for the serving certificate, besides the usual ones
  /// @throws SpiException naming the file that cannot be read or written
  public static Pki open(Path directory, Collection<String> names, Clock clock)
      throws SpiException {
    PkiRotation.recover(directory, clock);
    CertificateAuthority ca = KeyPairFiles.of(directory, CA).readOrCreateCa("binnacle-ca", clock);
    List<String> servingNames = servingNames(names);
    KeyPairFiles.of(directory, SERVING)
        .readOrRenew(
            ca,
            clock,
            found -> CertificateNames.covers(found, servingNames),
            () -> ca.issueServing("kube-apiserver", servingNames));
    KeyPairFiles.of(directory, ADMIN)
        .readOrRenew(
            ca, clock, found -> true, () -> ca.issueClient(ADMIN_USER, List.of("system:masters")));
    KeyPairFiles.of(directory, KUBELET_CLIENT)
        .readOrRenew(
            ca,
            clock,
            KubeletClientCertificate::isUsable,
            () -> KubeletClientCertificate.issue(ca));
    KubeletClientCertificate.updateChain(directory);
    TokenKeyFiles.createIfMissing(directory, TokenKeyFiles.Algorithm.ECDSA);
    return new Pki(directory, ca);
  }

  /// Checks that the existing files can be read, without creating or renewing any.
  ///
  /// @throws SpiException naming the file that [#open] would fail on
  public static void check(Path directory) throws SpiException {
    KeyPairFiles ca = KeyPairFiles.of(directory, CA);
    // A start completes a switch that was interrupted between the key and the certificate.
    boolean hasSwitched =
        CaRotation.read(directory).filter(found -> found.phase().signsWithNew()).isPresent();
    if (ca.exist() && !hasSwitched) {
      ca.readMatching();
    }
    CertificateFiles.checkLeaves(directory, CA);
    if (Files.exists(tokenKey(directory)) && Files.exists(tokenPublicKeys(directory))) {
      ServiceAccountKeys.read(tokenKey(directory), List.of(tokenPublicKeys(directory)));
    }
  }

  /// Returns the files that [#readServing] reads again after a change.
  public List<Path> servingFiles() {
    KeyPairFiles files = KeyPairFiles.of(directory, SERVING);
    return List.of(files.certificate(), files.key(), CaRotation.file(directory));
  }

  /// Reads the serving certificate. It is followed by the certificate of the CA, which joining
  /// servers look for. After the switch of a rotation the chain leads through the new CA to the old
  /// one, so that clients may trust either.
  ///
  /// @throws SpiException if the files are incomplete, for example during a renewal
  public ServingIdentity readServing() throws SpiException {
    CertificateAndKey serving = KeyPairFiles.of(directory, SERVING).readMatching();
    X509Certificate leaf = serving.certificate();
    Optional<CaRotation> rotation = CaRotation.read(directory);
    Optional<X509Certificate> cross = rotation.flatMap(found -> found.crossCertificateFor(leaf));
    return new ServingIdentity(
        cross.isPresent()
            ? List.of(leaf, cross.get(), rotation.orElseThrow().oldCa())
            : CertificateFiles.chain(leaf, readCas()),
        serving.key());
  }

  /// Reads the CAs of the cluster: one, or two during a rotation.
  public List<X509Certificate> readCas() throws SpiException {
    return CaRotation.trusted(directory, CA);
  }

  /// Returns the file of the key that signs service account tokens.
  public static Path tokenKey(Path directory) {
    return directory.resolve(TOKEN_KEY);
  }

  /// Returns the file of the public keys by which service account tokens are accepted.
  public static Path tokenPublicKeys(Path directory) {
    return directory.resolve(TOKEN_PUBLIC_KEY);
  }

  static List<String> servingNames(Collection<String> names) {
    Set<String> allNames =
        new LinkedHashSet<>(
            List.of(
                "localhost",
                "kubernetes",
                "kubernetes.default",
                "kubernetes.default.svc",
                "kubernetes.default.svc.cluster.local",
                "127.0.0.1",
                "::1"));
    allNames.addAll(names);
    return new ArrayList<>(allNames);
  }

  /// Returns the certificate of the CA that signed when this was opened.
  public X509Certificate clientCa() {
    return ca.identity().certificate();
  }

  /// Returns [#clientCa] as PEM.
  public String clientCaPem() throws SpiException {
    return KeyPairFiles.pem(ca.identity().certificate());
  }

  /// Returns the default settings for connections to kubelets: with the client certificate from
  /// `DATA/pki`.
  public OutboundTls.Settings kubeletClientSettings(Optional<Path> kubeletCa) {
    KeyPairFiles files = KeyPairFiles.of(directory, KUBELET_CLIENT);
    return new OutboundTls.Settings(kubeletCa, files.certificate(), files.key());
  }

  /// Whether a certificate has the name of the one in the admin's kubeconfig. Verifies nothing.
  public static boolean namesAdmin(X509Certificate certificate) {
    return DistinguishedName.subjectOf(certificate).commonName().equals(ADMIN_USER);
  }

  /// Writes the admin's kubeconfig, readable by its owner alone.
  ///
  /// @param tlsServerName the name (SNI) for which the server presents the certificate from its own
  ///   CA; empty if it always presents that one
  public void writeAdminKubeconfig(Path file, String server, Optional<String> tlsServerName)
      throws SpiException {
    Pem.write(file, adminKubeconfig(server, tlsServerName), ReadAccess.OWNER);
  }

  /// Returns the admin's kubeconfig, as [#writeAdminKubeconfig] writes it.
  public String adminKubeconfig(String server, Optional<String> tlsServerName) throws SpiException {
    return adminKubeconfig(
        directory, new Kubeconfig.Target(server, KeyPairFiles.pem(readCas()), tlsServerName));
  }

  public static String adminKubeconfig(Path directory, Kubeconfig.Target target)
      throws SpiException {
    CertificateAndKey admin = KeyPairFiles.of(directory, ADMIN).readMatching();
    return new Kubeconfig(
            target,
            Kubeconfig.ADMIN,
            KeyPairFiles.pem(admin.certificate()),
            Pem.clientKey(admin.pair()))
        .text();
  }
}
