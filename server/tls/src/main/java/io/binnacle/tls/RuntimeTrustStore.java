package io.binnacle.tls;

import io.binnacle.apimachinery.lazy.Lazy;
import io.binnacle.files.TextFile;
import io.binnacle.x509.CertificatePool;
import io.binnacle.x509.ParsedCertificate;
import io.binnacle.x509.PemBlock;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The CAs that are trusted where none is configured: those of `SSL_CERT_FILE` and `SSL_CERT_DIR`,
/// and those of the Java runtime or `-Djavax.net.ssl.trustStore`.
final class RuntimeTrustStore {
  private static final Logger LOG = LoggerFactory.getLogger(RuntimeTrustStore.class);

  /// Read at the first use, and only once, like Go's system roots.
  static final Supplier<CertificatePool> ROOTS =
      new Lazy<>(() -> new CertificatePool(read(System.getenv())));

  private RuntimeTrustStore() {}

  /// In Go the variables replace the system's CAs. Here they add to Java's: many shells set them
  /// for other programs, and a CA that someone added to Java's trust store must stay trusted.
  static List<ParsedCertificate> read(Map<String, String> environment) {
    String file = environment.getOrDefault("SSL_CERT_FILE", "");
    String directories = environment.getOrDefault("SSL_CERT_DIR", "");
    List<ParsedCertificate> roots = new ArrayList<>(ofJava());
    if (!file.isEmpty()) {
      List<ParsedCertificate> found = inFile(Path.of(file));
      if (found.isEmpty() && Files.isRegularFile(Path.of(file))) {
        warnUnreadable(Path.of(file), "the file has no certificate in PEM format");
      }
      roots.addAll(found);
    }
    for (String directory : directories.split(File.pathSeparator, -1)) {
      if (!directory.isEmpty()) {
        roots.addAll(inDirectory(Path.of(directory)));
      }
    }
    return roots;
  }

  private static List<ParsedCertificate> inDirectory(Path directory) {
    try (Stream<Path> files = Files.list(directory)) {
      return files.filter(Files::isRegularFile).flatMap(file -> inFile(file).stream()).toList();
    } catch (IOException | UncheckedIOException e) {
      warnUnreadable(directory, e.toString());
      return List.of();
    }
  }

  private static List<ParsedCertificate> inFile(Path file) {
    try {
      return PemBlock.read(TextFile.decodeLeniently(Files.readAllBytes(file))).stream()
          .filter(PemBlock::isCertificate)
          .flatMap(block -> parse(block.content().unsafeArray()).stream())
          .toList();
    } catch (IOException e) {
      warnUnreadable(file, e.toString());
      return List.of();
    }
  }

  private static void warnUnreadable(Path path, String reason) {
    LOG.atWarn()
        .addKeyValue("path", path)
        .addKeyValue("reason", reason)
        .log("cannot read trusted CAs; check SSL_CERT_FILE and SSL_CERT_DIR, and restart");
  }

  private static List<ParsedCertificate> ofJava() {
    List<ParsedCertificate> roots = new ArrayList<>();
    try {
      TrustManagerFactory factory =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      factory.init((KeyStore) null);
      for (TrustManager manager : factory.getTrustManagers()) {
        if (manager instanceof X509TrustManager trust) {
          for (X509Certificate root : trust.getAcceptedIssuers()) {
            parse(root.getEncoded()).ifPresent(roots::add);
          }
        }
      }
    } catch (GeneralSecurityException e) {
      LOG.atWarn()
          .addKeyValue("reason", e.getMessage())
          .log("cannot read Java's trust store; only configured CAs are trusted");
    }
    return roots;
  }

  /// Like Go, skips a root that it cannot parse.
  private static Optional<ParsedCertificate> parse(byte[] root) {
    try {
      return Optional.of(ParsedCertificate.parse(root));
    } catch (CertificateException malformed) {
      return Optional.empty();
    }
  }
}
