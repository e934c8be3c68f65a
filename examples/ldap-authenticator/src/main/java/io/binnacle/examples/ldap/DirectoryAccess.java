package io.binnacle.examples.ldap;

import io.binnacle.spi.ExtensionContext;
import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;

/// What the files of the configuration hold.
///
/// @param tls trusts the authorities of the directory
/// @param bindPassword that of the account that searches
record DirectoryAccess(SSLSocketFactory tls, String bindPassword) {

  static DirectoryAccess read(LdapConfig config, ExtensionContext context) throws SpiException {
    return new DirectoryAccess(
        trusting(config.caFile()), password(config.bindPasswordFile(), context));
  }

  private static SSLSocketFactory trusting(Optional<Path> caFile) throws SpiException {
    if (caFile.isEmpty()) {
      return (SSLSocketFactory) SSLSocketFactory.getDefault();
    }
    try (InputStream pem = Files.newInputStream(caFile.get())) {
      KeyStore authorities = KeyStore.getInstance(KeyStore.getDefaultType());
      authorities.load(null, null);
      for (Certificate ca : CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
        authorities.setCertificateEntry("ca-" + authorities.size(), ca);
      }
      if (authorities.size() == 0) {
        throw SpiException.misconfigured("ca-file " + caFile.get() + " has no certificate");
      }
      TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
      trust.init(authorities);
      SSLContext tls = SSLContext.getInstance("TLS");
      tls.init(null, trust.getTrustManagers(), null);
      return tls.getSocketFactory();
    } catch (IOException | GeneralSecurityException e) {
      throw SpiException.misconfigured("ca-file " + caFile.get() + " cannot be read: " + e);
    }
  }

  private static String password(Path file, ExtensionContext context) throws SpiException {
    String password = context.readText(file).lines().findFirst().orElse("");
    if (password.isEmpty()) {
      throw SpiException.misconfigured("bind-password-file " + file + " has no password");
    }
    return password;
  }
}
