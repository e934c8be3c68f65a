package io.binnacle.controllers.hollownode.tls;

import io.binnacle.apimachinery.address.HostName;
import io.binnacle.files.PemFile;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.x509.AnyClientTrustManager;
import io.binnacle.x509.Signatures;
import java.io.IOException;
import java.math.BigInteger;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedKeyManager;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The key of the kubelet's server, and a certificate that the other servers of the cluster can
/// verify. The certificate follows the files of the cluster CA through a rotation. Without the CA's
/// key it is self-signed, and only this server accepts it. Thread-safe.
public final class ServingTls extends X509ExtendedKeyManager {
  private static final Logger LOG = LoggerFactory.getLogger(ServingTls.class);
  private static final String ALIAS = "kubelet";
  private static final X500Name NAME = new X500Name("CN=hollow-nodes");
  private static final Duration VALIDITY = Duration.ofDays(365);
  private static final Duration CLOCK_TOLERANCE = Duration.ofHours(1);

  private final String address;
  private final Path serverKeys;
  private final KeyPair pair;

  /// Guarded by this, as is [#issuer].
  private X509Certificate certificate;

  private Optional<X509Certificate> issuer = Optional.empty();

  ServingTls(String address, Path serverKeys, Instant now)
      throws GeneralSecurityException, OperatorCreationException, IOException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(new ECGenParameterSpec("secp256r1"));
    this.address = address;
    this.serverKeys = serverKeys;
    this.pair = generator.generateKeyPair();
    this.certificate =
        issue(NAME, pair.getPrivate(), now.minus(CLOCK_TOLERANCE), now.plus(VALIDITY));
  }

  /// Returns the context to serve at an address. It accepts any client certificate, which
  /// [ClientCertificateAuthenticator] verifies for each request.
  ///
  /// @param serverKeys the directory with `ca.crt` and `ca.key`
  public static SSLContext create(String address, Path serverKeys, Instant now)
      throws SpiException {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(
          new KeyManager[] {new ServingTls(address, serverKeys, now)},
          new TrustManager[] {new AnyClientTrustManager(List::of)},
          null);
      return context;
    } catch (GeneralSecurityException | OperatorCreationException | IOException e) {
      throw new SpiException(
          ErrorKind.INTERNAL, "TLS", "cannot create the serving certificate for hollow nodes", e);
    }
  }

  @Override
  public synchronized X509Certificate[] getCertificateChain(String alias) {
    try {
      if (Files.exists(serverKeys.resolve("ca.key"))) {
        followCa(serverKeys);
      }
    } catch (SpiException | GeneralSecurityException | OperatorCreationException | IOException e) {
      LOG.atWarn()
          .setCause(e)
          .log(
              "hollow kubelet: cannot sign a certificate with the cluster CA; keeping the last one");
    }
    return new X509Certificate[] {certificate};
  }

  private void followCa(Path keys)
      throws SpiException, GeneralSecurityException, OperatorCreationException, IOException {
    // During a rotation, the first of the two CAs signs.
    X509Certificate ca = PemFile.read(keys.resolve("ca.crt")).certificates().getFirst();
    if (!issuer.equals(Optional.of(ca))) {
      X509Certificate issued =
          issue(
              new JcaX509CertificateHolder(ca).getSubject(),
              PemFile.read(keys.resolve("ca.key")).privateKey(),
              ca.getNotBefore().toInstant(),
              ca.getNotAfter().toInstant());
      // A rotation may have replaced only one of the two files so far.
      issued.verify(ca.getPublicKey());
      certificate = issued;
      issuer = Optional.of(ca);
    }
  }

  private X509Certificate issue(X500Name signer, PrivateKey key, Instant begin, Instant end)
      throws GeneralSecurityException, OperatorCreationException, IOException {
    int kind = HostName.isNumeric(address) ? GeneralName.iPAddress : GeneralName.dNSName;
    X509v3CertificateBuilder builder =
        new JcaX509v3CertificateBuilder(
                signer,
                new BigInteger(127, new SecureRandom()),
                Date.from(begin),
                Date.from(end),
                NAME,
                pair.getPublic())
            .addExtension(
                Extension.subjectAlternativeName,
                false,
                new GeneralNames(new GeneralName(kind, address)))
            .addExtension(
                Extension.extendedKeyUsage,
                false,
                new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth));
    return new JcaX509CertificateConverter()
        .getCertificate(
            builder.build(new JcaContentSignerBuilder(Signatures.algorithmFor(key)).build(key)));
  }

  @Override
  public PrivateKey getPrivateKey(String alias) {
    return pair.getPrivate();
  }

  @Override
  public @Nullable String chooseEngineServerAlias(
      String keyType, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
    return keyType.equals("EC") ? ALIAS : null;
  }

  @Override
  public @Nullable String chooseServerAlias(
      String keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
    return chooseEngineServerAlias(keyType, issuers, null);
  }

  @Override
  public String[] getServerAliases(String keyType, Principal @Nullable [] issuers) {
    return new String[] {ALIAS};
  }

  @Override
  public @Nullable String chooseClientAlias(
      String[] keyTypes, Principal @Nullable [] issuers, @Nullable Socket socket) {
    return null;
  }

  @Override
  public String[] getClientAliases(String keyType, Principal @Nullable [] issuers) {
    return new String[0];
  }
}
