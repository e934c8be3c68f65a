package io.binnacle.tls;

import io.binnacle.files.PemFile;
import io.binnacle.files.ReadAccess;
import io.binnacle.spi.SpiException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bouncycastle.asn1.x500.X500Name;

/// Writes CA certificates again with the same subject and key, so that everything that the CAs have
/// issued stays valid. Needs only the files: nobody can connect to a server whose CA is invalid.
public final class CaRenewal {
  /// What to do about a CA that is not valid now.
  public static final String REMEDY =
      "if the clock is right, run \"binnacle certs renew-ca\" on every server, and restart it";

  private CaRenewal() {}

  /// Renews the CAs that are not valid now or expire soon, and the certificates that need it too.
  ///
  /// @param data the data directory, whose kubeconfig gets the renewed CA
  /// @return the names of the renewed certificates
  /// @throws SpiException if such a CA was issued by another one
  public static List<String> renew(Path data, Clock clock) throws SpiException {
    Path directory = data.resolve("pki");
    PkiRotation.recover(directory, clock);
    List<String> renewed = new ArrayList<>();
    for (String name : CertificateFiles.CAS) {
      KeyPairFiles files = KeyPairFiles.of(directory, name);
      if (files.exist() && renewSigner(files, clock)) {
        renewed.add(name);
      }
    }
    Optional<CaRotation> rotation = CaRotation.read(directory);
    if (rotation.isPresent()) {
      new PkiRotation(data, clock).enter(renewed(rotation.get(), directory, clock));
    }
    renewed.addAll(CertificateFiles.renew(data, clock, CertificateFiles.RENEW_BEFORE));
    CertificateFiles.rewriteKubeconfig(
        data, Optional.of(KeyPairFiles.pem(CaRotation.trusted(directory, Pki.CA))));
    return renewed;
  }

  /// Replaces the first certificate of a CA's file if it is due.
  private static boolean renewSigner(KeyPairFiles files, Clock clock) throws SpiException {
    CertificateAndKey signer = files.readMatching();
    X509Certificate old = signer.certificate();
    if (!isDue(old, clock)) {
      return false;
    }
    if (!old.getIssuerX500Principal().equals(old.getSubjectX500Principal())) {
      throw SpiException.misconfigured(
          files.certificate() + ": was issued by another CA; request a new certificate from it");
    }
    List<X509Certificate> all = new ArrayList<>(PemFile.read(files.certificate()).certificates());
    all.set(0, new CertificateAuthority(signer, clock).withNewValidity());
    Pem.write(files.certificate(), KeyPairFiles.pem(all), ReadAccess.EVERYBODY);
    return true;
  }

  private static boolean isDue(X509Certificate certificate, Clock clock) {
    return !KeyPairFiles.remainsValid(certificate, clock, KeyPairFiles.RENEW_BEFORE);
  }

  /// The record of a rotation has the certificates too, and would bring back the invalid ones.
  private static CaRotation renewed(CaRotation rotation, Path directory, Clock clock)
      throws SpiException {
    boolean hasSwitched = rotation.phase().signsWithNew();
    List<CaReplacement> replacements = new ArrayList<>();
    for (CaReplacement each : rotation.replacements()) {
      CertificateAndKey signer = KeyPairFiles.of(directory, each.name()).readMatching();
      CertificateAndKey successor = hasSwitched ? signer : each.successor();
      if (isDue(successor.certificate(), clock)) {
        X509Certificate valid = new CertificateAuthority(successor, clock).withNewValidity();
        successor = new CertificateAndKey(valid, successor.key());
      }
      replacements.add(
          new CaReplacement(
              each.name(), hasSwitched ? each.old() : signer.certificate(), successor));
    }
    X509Certificate cross = rotation.crossCertificate();
    if (!hasSwitched && isDue(cross, clock)) {
      cross = KeyPairFiles.of(directory, Pki.CA).readCa(clock).crossSign(rotation.newCa());
    }
    return new CaRotation(rotation.id(), rotation.phase(), replacements, cross);
  }

  /// Creates the missing files of a CA. If only its certificate is lost, the new one gets the name
  /// that the issued certificates have as their issuer.
  ///
  /// @param directory `DATA/pki`
  /// @param name the name of the CA's files
  public static void createIfMissing(Path directory, String name, Clock clock) throws SpiException {
    KeyPairFiles files = KeyPairFiles.of(directory, name);
    X500Name subject =
        CertificateAuthority.commonName(
            name.equals(FrontProxyTls.CA) ? name : "binnacle-" + name.replace('/', '-'));
    if (!files.exist() && Files.exists(files.key())) {
      for (KeyPairFiles leaf : CertificateFiles.existingLeaves(directory, name)) {
        subject =
            leaf.readIfIntact()
                .map(found -> found.certificate().getIssuerX500Principal().getEncoded())
                .map(X500Name::getInstance)
                .orElse(subject);
      }
    }
    files.readOrCreateCa(subject, clock);
  }

  /// Returns why a certificate is not valid now, such as `expired at TIME`.
  public static Optional<String> whyInvalid(X509Certificate certificate, Instant now) {
    Instant start = certificate.getNotBefore().toInstant();
    Instant end = certificate.getNotAfter().toInstant();
    if (start.isAfter(now)) {
      return Optional.of("is not valid until " + start);
    }
    return end.isBefore(now) ? Optional.of("expired at " + end) : Optional.empty();
  }
}
