package io.binnacle.tls;

import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/// The certificates and keys of the etcd endpoint, in `DATA/pki/etcd` as kubeadm has them. Their CA
/// is derived from the cluster's own unless its files exist, so that it is the same on all servers,
/// whenever each of them turns the endpoint on. Immutable.
public final class EtcdPki {
  static final String CA = "etcd/ca";
  static final String SERVING = "etcd/server";
  static final String CLIENT = "etcd/client";

  /// The user of `client.crt`: the one who may do everything once etcd's authentication is on.
  private static final String ROOT = "root";

  /// The organization of those who may read the objects of the API as they are stored.
  private static final String STORED_OBJECTS = "binnacle:stored-objects";

  private final KeyPairFiles serving;
  private final X509Certificate ca;

  private EtcdPki(KeyPairFiles serving, X509Certificate ca) {
    this.serving = serving;
    this.ca = ca;
  }

  /// Loads the certificates and keys and creates missing ones.
  ///
  /// @param directory `DATA/pki`, which has the cluster's own CA
  /// @param names the names and addresses for the serving certificate, besides those of loopback
  /// @throws SpiException naming the file that cannot be read or written
  public static EtcdPki open(Path directory, Collection<String> names, Clock clock)
      throws SpiException {
    createCaIfMissing(directory);
    CertificateAuthority ca = KeyPairFiles.of(directory, CA).readCa(clock);
    List<String> servingNames =
        Stream.concat(Stream.of("localhost", "127.0.0.1", "::1"), names.stream())
            .distinct()
            .toList();
    KeyPairFiles serving = KeyPairFiles.of(directory, SERVING);
    serving.readOrRenew(
        ca,
        clock,
        found -> CertificateNames.covers(found, servingNames),
        () -> ca.issueServing("etcd", servingNames));
    KeyPairFiles.of(directory, CLIENT)
        .readOrRenew(ca, clock, _ -> true, () -> ca.issueClient(ROOT, List.of(STORED_OBJECTS)));
    return new EtcdPki(serving, ca.identity().certificate());
  }

  /// Derives the CA from the cluster's own, unless its files exist.
  ///
  /// @param directory `DATA/pki`
  public static void createCaIfMissing(Path directory) throws SpiException {
    KeyPairFiles files = KeyPairFiles.of(directory, CA);
    if (!files.exist()) {
      files.complete(
          DerivedCa.of(KeyPairFiles.of(directory, Pki.CA).readMatching(), "binnacle-etcd-ca"));
    }
  }

  /// Checks that the existing files can be read, without creating or renewing any.
  ///
  /// @throws SpiException naming the file that [#open] would fail on
  public static void check(Path directory) throws SpiException {
    CertificateFiles.check(directory, CA);
  }

  /// Writes a new client certificate and its key, as `USER.crt` and `USER.key`.
  ///
  /// @param directory `DATA/pki`
  /// @param life how long the certificate is valid
  /// @throws SpiException when there is no CA, when it expires earlier, or when a file exists
  public static void writeClient(
      Path directory,
      String user,
      List<String> organizations,
      Duration life,
      Path output,
      Clock clock)
      throws SpiException {
    KeyPairFiles caFiles = KeyPairFiles.of(directory, CA);
    if (!caFiles.exist()) {
      throw SpiException.misconfigured(
          caFiles.certificate()
              + ": does not exist; the server creates it when it first starts with --etcd-port or"
              + " --store-only");
    }
    CertificateAuthority ca = caFiles.readCa(clock);
    ca.requireValidFor(life);
    KeyPairFiles files = KeyPairFiles.of(output, user);
    for (Path file : List.of(files.certificate(), files.key())) {
      if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
        throw SpiException.misconfigured(
            file + ": already exists; remove it, or specify another directory");
      }
    }
    files.write(ca.issueClient(user, organizations, life));
  }

  /// Returns the files of the serving certificate and its key.
  public List<Path> servingFiles() {
    return List.of(serving.certificate(), serving.key());
  }

  /// @throws SpiException if the files are incomplete, for example during a renewal
  public ServingIdentity readServing() throws SpiException {
    CertificateAndKey found = serving.readMatching();
    return new ServingIdentity(List.of(found.certificate()), found.key());
  }

  /// Returns the TLS settings of the endpoint, which trust client certificates of its CA alone.
  ///
  /// @param identity returns the certificate for each new connection
  public SSLContext serverContext(Supplier<ServingIdentity> identity) throws SpiException {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(
          new KeyManager[] {new ServingCertificates(identity, List.of(), identity)}, trust(), null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new SpiException(ErrorKind.INTERNAL, "TLS", "cannot set up TLS for etcd clients", e);
    }
  }

  TrustManager[] trust() throws SpiException, GeneralSecurityException {
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(InMemoryKeyStores.create(store -> store.setCertificateEntry("ca", ca)));
    return trust.getTrustManagers();
  }
}
