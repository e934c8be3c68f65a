package io.binnacle.server.pki;

import io.binnacle.files.FileWatcher;
import io.binnacle.files.PemFile;
import io.binnacle.server.options.CertificateOptions;
import io.binnacle.server.options.CertificateOptions.KeyPairPaths;
import io.binnacle.server.options.CertificateOptions.NamedCertificate;
import io.binnacle.spi.SpiException;
import io.binnacle.tls.CaRotation;
import io.binnacle.tls.Pki;
import io.binnacle.tls.ServiceAccountKeys;
import io.binnacle.tls.ServingCertificates;
import io.binnacle.tls.ServingIdentity;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The certificates and keys with which clients and the server authenticate each other, from
/// `DATA/pki` and from the files that the administrator names. They are reloaded when their files
/// change.
///
/// @param serving chooses the server's certificate for each connection
/// @param clientAuthorities the CAs of client certificates
/// @param tokenKeys the keys of service account tokens
public record ServerCertificates(
    ServingCertificates serving,
    Supplier<List<X509Certificate>> clientAuthorities,
    Supplier<ServiceAccountKeys> tokenKeys) {

  /// @param directory `DATA/pki`, whose certificates exist
  /// @throws SpiException naming the file that cannot be used
  static ServerCertificates open(
      CertificateOptions options, Path directory, Pki pki, FileWatcher watcher)
      throws SpiException {
    return new ServerCertificates(
        serving(options, pki, watcher),
        clientAuthorities(options, directory, pki, watcher),
        tokenKeys(options, directory, watcher));
  }

  /// Checks the files that the administrator names.
  ///
  /// @throws SpiException naming the file that cannot be used
  public static void check(CertificateOptions options) throws SpiException {
    if (options.clientAuthorities().isPresent()) {
      PemFile.read(options.clientAuthorities().get()).certificates();
    }
    if (options.serving().isPresent()) {
      read(options.serving().get());
    }
    for (NamedCertificate named : options.named()) {
      read(named.files());
    }
    if (options.tokenKey().isPresent()) {
      ServiceAccountKeys.read(options.tokenKey().get(), options.tokenPublicKeys());
    } else {
      ServiceAccountKeys.readPublicKeys(options.tokenPublicKeys());
    }
  }

  private static ServingIdentity read(KeyPairPaths files) throws SpiException {
    return ServingIdentity.read(files.certificate(), files.key());
  }

  private static ServingCertificates serving(
      CertificateOptions options, Pki pki, FileWatcher watcher) throws SpiException {
    Supplier<ServingIdentity> own = watcher.watch(pki.servingFiles(), pki::readServing);
    List<ServingCertificates.NamedIdentity> named = new ArrayList<>();
    for (NamedCertificate certificate : options.named()) {
      named.add(
          new ServingCertificates.NamedIdentity(
              watch(certificate.files(), watcher), certificate.names()));
    }
    return new ServingCertificates(
        options.serving().isPresent() ? watch(options.serving().get(), watcher) : own, named, own);
  }

  private static Supplier<ServingIdentity> watch(KeyPairPaths files, FileWatcher watcher)
      throws SpiException {
    return watcher.watch(List.of(files.certificate(), files.key()), () -> read(files));
  }

  private static Supplier<List<X509Certificate>> clientAuthorities(
      CertificateOptions options, Path directory, Pki pki, FileWatcher watcher)
      throws SpiException {
    // Only a rotation changes the server's own while it runs.
    Supplier<List<X509Certificate>> own =
        watcher.watch(List.of(CaRotation.file(directory)), pki::readCas);
    if (options.clientAuthorities().isEmpty()) {
      return own;
    }
    Path file = options.clientAuthorities().get();
    Supplier<List<X509Certificate>> others =
        watcher.watch(List.of(file), () -> PemFile.read(file).certificates());
    return () -> Stream.concat(own.get().stream(), others.get().stream()).toList();
  }

  private static Supplier<ServiceAccountKeys> tokenKeys(
      CertificateOptions options, Path directory, FileWatcher watcher) throws SpiException {
    Path signing = options.tokenKey().orElseGet(() -> Pki.tokenKey(directory));
    boolean usesOwnKeys = options.tokenKey().isEmpty() && options.tokenPublicKeys().isEmpty();
    List<Path> accepted =
        usesOwnKeys ? List.of(Pki.tokenPublicKeys(directory)) : options.tokenPublicKeys();
    return watcher.watch(
        Stream.concat(Stream.of(signing), accepted.stream()).toList(),
        () -> ServiceAccountKeys.read(signing, accepted));
  }
}
