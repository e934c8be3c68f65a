package io.binnacle.tls;

import io.binnacle.spi.SpiException;
import io.binnacle.tls.ClientTls.Credentials;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;

/// The certificate by which this server identifies itself to the servers of aggregated APIs. They
/// accept the user that this server names in the headers of a request, so the certificate has a CA
/// that signs nothing else. Thread-safe.
public final class FrontProxyTls {
  /// The common name of the certificate, and the name of its file.
  public static final String CLIENT = "front-proxy-client";

  static final String CA = "front-proxy-ca";

  private final KeyPairFiles files;
  private final CertificateAuthority ca;
  private volatile Credentials credentials;

  private FrontProxyTls(KeyPairFiles files, CertificateAuthority ca, Credentials credentials) {
    this.files = files;
    this.ca = ca;
    this.credentials = credentials;
  }

  /// Loads the certificates and creates missing ones.
  ///
  /// @param directory `DATA/pki`
  /// @throws SpiException naming the file that cannot be read or written
  public static FrontProxyTls open(Path directory, Clock clock) throws SpiException {
    CertificateAuthority ca = KeyPairFiles.of(directory, CA).readOrCreateCa(CA, clock);
    KeyPairFiles files = KeyPairFiles.of(directory, CLIENT);
    CertificateAndKey client =
        files.readOrRenew(ca, clock, _ -> true, () -> ca.issueClient(CLIENT, List.of()));
    return new FrontProxyTls(files, ca, credentials(client));
  }

  /// Checks that the existing files can be read, without creating or renewing any.
  ///
  /// @throws SpiException naming the file that [#open] would fail on
  public static void check(Path directory) throws SpiException {
    CertificateFiles.check(directory, CA);
  }

  private static Credentials credentials(CertificateAndKey client) throws SpiException {
    return new Credentials(KeyPairFiles.pem(client.certificate()), Pem.privateKey(client.pair()));
  }

  /// Returns the files that `reload` reads.
  public List<Path> files() {
    return List.of(files.certificate(), files.key());
  }

  /// Reloads the certificate from its files.
  ///
  /// @throws SpiException if the files are incomplete, for example during a renewal
  public void reload() throws SpiException {
    // Checking that the key matches takes far longer than this comparison.
    if (!credentials.equals(
        new Credentials(Pem.read(files.certificate()), Pem.read(files.key())))) {
      credentials = credentials(files.readMatching());
    }
  }

  /// Returns the certificate and its key.
  public Credentials credentials() {
    return credentials;
  }

  /// Returns, as PEM, the CA with which the other servers verify the certificate.
  public String caPem() throws SpiException {
    return KeyPairFiles.pem(ca.identity().certificate());
  }
}
