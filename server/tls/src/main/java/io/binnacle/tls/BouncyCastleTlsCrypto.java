package io.binnacle.tls;

import io.binnacle.x509.ParsedCertificate;
import io.binnacle.x509.ServerCertificateChain;
import java.io.IOException;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.interfaces.ECKey;
import java.security.interfaces.RSAKey;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.bouncycastle.crypto.util.PrivateKeyFactory;
import org.bouncycastle.tls.AlertDescription;
import org.bouncycastle.tls.Certificate;
import org.bouncycastle.tls.CertificateEntry;
import org.bouncycastle.tls.CertificateRequest;
import org.bouncycastle.tls.SignatureAndHashAlgorithm;
import org.bouncycastle.tls.SignatureScheme;
import org.bouncycastle.tls.TlsContext;
import org.bouncycastle.tls.TlsCredentials;
import org.bouncycastle.tls.TlsFatalAlert;
import org.bouncycastle.tls.crypto.TlsCertificate;
import org.bouncycastle.tls.crypto.TlsCryptoParameters;
import org.bouncycastle.tls.crypto.impl.bc.BcDefaultTlsCredentialedSigner;
import org.bouncycastle.tls.crypto.impl.bc.BcTlsCrypto;
import org.bouncycastle.tls.crypto.impl.bc.BcTlsRawKeyCertificate;

/// The cryptography of [BouncyCastleHandshake]. Bouncy Castle sees only the public key that
/// [ParsedCertificate] has found in a certificate, so the key that signs the handshake is the one
/// that was verified, and Bouncy Castle's rules for certificates do not apply.
final class BouncyCastleTlsCrypto extends BcTlsCrypto {
  /// The algorithms that Go accepts for signing a handshake.
  static final List<SignatureAndHashAlgorithm> SIGNATURE_ALGORITHMS =
      algorithms(
          SignatureScheme.rsa_pss_rsae_sha256,
          SignatureScheme.ecdsa_secp256r1_sha256,
          SignatureScheme.ed25519,
          SignatureScheme.rsa_pss_rsae_sha384,
          SignatureScheme.rsa_pss_rsae_sha512,
          SignatureScheme.rsa_pkcs1_sha256,
          SignatureScheme.rsa_pkcs1_sha384,
          SignatureScheme.rsa_pkcs1_sha512,
          SignatureScheme.ecdsa_secp384r1_sha384,
          SignatureScheme.ecdsa_secp521r1_sha512);

  private static final class KeyOfCertificate extends BcTlsRawKeyCertificate {
    private final ParsedCertificate certificate;

    KeyOfCertificate(BcTlsCrypto crypto, ParsedCertificate certificate) {
      super(crypto, certificate.encodedKey().unsafeArray());
      this.certificate = certificate;
    }

    @Override
    public byte[] getEncoded() {
      return certificate.encoded().unsafeArray().clone();
    }
  }

  @Override
  public TlsCertificate createCertificate(short type, byte[] encoding) throws IOException {
    try {
      return new KeyOfCertificate(this, ServerCertificateChain.parseCertificate(encoding));
    } catch (CertificateException e) {
      throw new TlsFatalAlert(AlertDescription.bad_certificate, e);
    }
  }

  /// Returns the client certificate; empty if the server accepts no signature of its key.
  @SuppressWarnings("JdkObsolete") // Bouncy Castle's API returns a Vector.
  Optional<TlsCredentials> credentials(
      ClientTls.Identity identity, CertificateRequest request, TlsContext context)
      throws IOException {
    Optional<SignatureAndHashAlgorithm> algorithm =
        algorithmsOf(identity.key()).stream()
            .filter(request.getSupportedSignatureAlgorithms()::contains)
            .findFirst();
    if (algorithm.isEmpty()) {
      return Optional.empty();
    }
    CertificateEntry[] entries = new CertificateEntry[identity.chain().size()];
    for (int i = 0; i < entries.length; i++) {
      try {
        ParsedCertificate own = ParsedCertificate.parse(identity.chain().get(i).getEncoded());
        entries[i] = new CertificateEntry(new KeyOfCertificate(this, own), null);
      } catch (CertificateException e) {
        throw new IOException("the client certificate cannot be used: " + e.getMessage());
      }
    }
    return Optional.of(
        new BcDefaultTlsCredentialedSigner(
            new TlsCryptoParameters(context),
            this,
            PrivateKeyFactory.createKey(identity.key().getEncoded()),
            new Certificate(request.getCertificateRequestContext(), entries),
            algorithm.get()));
  }

  private static List<SignatureAndHashAlgorithm> algorithmsOf(PrivateKey key) {
    return switch (key) {
      case RSAKey _ ->
          algorithms(SignatureScheme.rsa_pss_rsae_sha256, SignatureScheme.rsa_pkcs1_sha256);
      case ECKey ec ->
          switch (ec.getParams().getCurve().getField().getFieldSize()) {
            case 384 -> algorithms(SignatureScheme.ecdsa_secp384r1_sha384);
            case 521 -> algorithms(SignatureScheme.ecdsa_secp521r1_sha512);
            default -> algorithms(SignatureScheme.ecdsa_secp256r1_sha256);
          };
      default -> algorithms(SignatureScheme.ed25519);
    };
  }

  private static List<SignatureAndHashAlgorithm> algorithms(int... schemes) {
    return IntStream.of(schemes).mapToObj(SignatureScheme::getSignatureAndHashAlgorithm).toList();
  }
}
