package io.binnacle.tls;

import io.binnacle.spi.SpiException;
import io.binnacle.x509.KeyDecoder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.RSAPrivateKey;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPrivateKeySpec;
import javax.crypto.KDF;
import javax.crypto.spec.HKDFParameterSpec;
import org.bouncycastle.asn1.sec.SECNamedCurves;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x9.X9ECParameters;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.params.ECDomainParameters;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.signers.DSADigestSigner;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.bouncycastle.crypto.signers.HMacDSAKCalculator;
import org.bouncycastle.operator.ContentSigner;

/// Computes a CA from another one, so that all servers that have the one get the same other, to the
/// byte, without talking to each other. The new key tells nothing about the old one, and neither CA
/// accepts the certificates of the other.
final class DerivedCa {
  /// 128 bits more than the order of the curve has, so that the remainder has no bias.
  private static final int SEED_BYTES = 48;

  private static final AlgorithmIdentifier ALGORITHM =
      new AlgorithmIdentifier(X9ObjectIdentifiers.ecdsa_with_SHA256);

  private DerivedCa() {}

  /// Returns a self-signed CA that is valid for as long as `source`.
  ///
  /// @param name its common name; each name has another key
  static CertificateAndKey of(CertificateAndKey source, String name) throws SpiException {
    try {
      X9ECParameters curve = SECNamedCurves.getByName("secp256r1");
      BigInteger secret =
          new BigInteger(1, seed(source.key(), name))
              .mod(curve.getN().subtract(BigInteger.ONE))
              .add(BigInteger.ONE);
      PrivateKey key = privateKey(secret);
      ContentSigner signer =
          new RepeatableSigner(new ECPrivateKeyParameters(secret, new ECDomainParameters(curve)));
      return new CertificateAndKey(
          certificate(name, KeyDecoder.publicKeyOf(key), source.certificate(), signer), key);
    } catch (GeneralSecurityException | IOException e) {
      throw CertificateAuthority.failed("cannot derive a CA", e);
    }
  }

  /// Returns 48 secret bytes for a name. Uses the secret number of the key, since its encoding may
  /// differ between versions of Java.
  static byte[] seed(PrivateKey key, String name) throws GeneralSecurityException {
    byte[] secret =
        switch (key) {
          case ECPrivateKey elliptic -> elliptic.getS().toByteArray();
          case RSAPrivateKey rsa -> rsa.getPrivateExponent().toByteArray();
          default -> key.getEncoded();
        };
    return KDF.getInstance("HKDF-SHA256")
        .deriveData(
            HKDFParameterSpec.ofExtract()
                .addIKM(secret)
                .thenExpand(name.getBytes(StandardCharsets.UTF_8), SEED_BYTES));
  }

  private static PrivateKey privateKey(BigInteger secret) throws GeneralSecurityException {
    AlgorithmParameters named = AlgorithmParameters.getInstance("EC");
    named.init(new ECGenParameterSpec("secp256r1"));
    ECParameterSpec parameters = named.getParameterSpec(ECParameterSpec.class);
    return KeyFactory.getInstance("EC").generatePrivate(new ECPrivateKeySpec(secret, parameters));
  }

  private static X509Certificate certificate(
      String name, PublicKey key, X509Certificate source, ContentSigner signer)
      throws GeneralSecurityException, IOException {
    X500Name subject = new X500NameBuilder(BCStyle.INSTANCE).addRDN(BCStyle.CN, name).build();
    SubjectKeyIdentifier keyId = new JcaX509ExtensionUtils().createSubjectKeyIdentifier(key);
    X509v3CertificateBuilder builder =
        new X509v3CertificateBuilder(
                subject,
                // The serial number: positive, and of at most 20 bytes.
                new BigInteger(1, keyId.getKeyIdentifier()).shiftRight(1),
                source.getNotBefore(),
                source.getNotAfter(),
                subject,
                SubjectPublicKeyInfo.getInstance(key.getEncoded()))
            .addExtension(Extension.subjectKeyIdentifier, false, keyId)
            .addExtension(Extension.basicConstraints, true, new BasicConstraints(true))
            .addExtension(
                Extension.keyUsage,
                true,
                new KeyUsage(KeyUsage.digitalSignature | KeyUsage.keyCertSign));
    return new JcaX509CertificateConverter().getCertificate(builder.build(signer));
  }

  /// Signs by ECDSA without chance, as RFC 6979 describes.
  private static final class RepeatableSigner implements ContentSigner {
    private final ByteArrayOutputStream content = new ByteArrayOutputStream();
    private final ECPrivateKeyParameters key;

    RepeatableSigner(ECPrivateKeyParameters key) {
      this.key = key;
    }

    @Override
    public AlgorithmIdentifier getAlgorithmIdentifier() {
      return ALGORITHM;
    }

    @Override
    public OutputStream getOutputStream() {
      return content;
    }

    @Override
    public byte[] getSignature() {
      DSADigestSigner signer =
          new DSADigestSigner(
              new ECDSASigner(new HMacDSAKCalculator(new SHA256Digest())), new SHA256Digest());
      signer.init(/* forSigning= */ true, key);
      signer.update(content.toByteArray(), 0, content.size());
      return signer.generateSignature();
    }
  }
}
