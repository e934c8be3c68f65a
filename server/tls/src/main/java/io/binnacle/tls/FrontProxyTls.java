package io.binnacle.tls;

import io.binnacle.files.PemFile;
import io.binnacle.spi.SpiException;
import io.binnacle.tls.ClientTls.Credentials;
import io.binnacle.x509.DistinguishedName;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The certificate by which this server identifies itself to the servers of aggregated APIs. They
/// accept the user that this server names in the headers of a request, so the certificate has a CA
/// that signs nothing else. Thread-safe.
public final class FrontProxyTls {
  /// The common name of the certificate, and the name of its file.
  public static final String CLIENT = "front-proxy-client";

  static final String CA = "front-proxy-ca";

  private final KeyPairFiles files;
  private final CertificateAuthority ca;
  private final List<X509Certificate> otherCas;
  private volatile Client client;

  private record Client(Credentials credentials, String name) {}

  /// A certificate that the administrator provides.
  ///
  /// @param cas the file with its CA, which the other servers must be told to trust
  public record OwnCertificate(Path certificate, Path key, Optional<Path> cas) {
    /// @throws SpiException naming the file that cannot be used
    public void check() throws SpiException {
      new KeyPairFiles(certificate, key).readMatching();
    }
  }

  private FrontProxyTls(
      KeyPairFiles files,
      CertificateAuthority ca,
      List<X509Certificate> otherCas,
      CertificateAndKey client)
      throws SpiException {
    this.files = files;
    this.ca = ca;
    this.otherCas = otherCas;
    this.client = client(client);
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
    return new FrontProxyTls(files, ca, List.of(), client);
  }

  /// Returns the same with the administrator's certificate in the place of the server's.
  ///
  /// @throws SpiException naming the file that cannot be used
  public FrontProxyTls with(OwnCertificate own) throws SpiException {
    KeyPairFiles given = new KeyPairFiles(own.certificate(), own.key());
    List<X509Certificate> cas =
        own.cas().isPresent() ? PemFile.read(own.cas().get()).certificates() : List.of();
    return new FrontProxyTls(given, ca, cas, given.readMatching());
  }

  /// Checks that the existing files can be read, without creating or renewing any.
  ///
  /// @throws SpiException naming the file that [#open] would fail on
  public static void check(Path directory) throws SpiException {
    CertificateFiles.check(directory, CA);
  }

  private static Client client(CertificateAndKey client) throws SpiException {
    return new Client(
        new Credentials(KeyPairFiles.pem(client.certificate()), Pem.privateKey(client.pair())),
        DistinguishedName.subjectOf(client.certificate()).commonName());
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
    if (!credentials()
        .equals(new Credentials(Pem.read(files.certificate()), Pem.read(files.key())))) {
      client = client(files.readMatching());
    }
  }

  /// Returns the certificate and its key.
  public Credentials credentials() {
    return client.credentials();
  }

  /// Returns the common name of the certificate.
  public String name() {
    return client.name();
  }

  /// Returns, each as PEM, the server's own CA and those of the administrator's certificate.
  public List<String> allCas() throws SpiException {
    List<String> cas = new ArrayList<>(List.of(caPem()));
    for (X509Certificate other : otherCas) {
      cas.add(KeyPairFiles.pem(other));
    }
    return cas;
  }

  /// Returns, as PEM, the CA with which the other servers verify the certificate.
  public String caPem() throws SpiException {
    return KeyPairFiles.pem(ca.identity().certificate());
  }
}
