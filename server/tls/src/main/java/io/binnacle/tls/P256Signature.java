package io.binnacle.tls;

import java.security.InvalidKeyException;
import java.security.InvalidParameterException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SignatureSpi;
import java.security.interfaces.ECKey;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.ECPublicKey;
import java.security.spec.ECPoint;
import org.bouncycastle.crypto.CryptoServicesRegistrar;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.crypto.params.ECDomainParameters;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.bouncycastle.crypto.params.ParametersWithRandom;
import org.bouncycastle.crypto.signers.DSADigestSigner;
import org.bouncycastle.crypto.signers.ECDSASigner;

/// Connects Bouncy Castle's ECDSA with SHA-256 to the JDK's keys. Not thread-safe.
final class P256Signature extends SignatureSpi {
  /// Shared, because its base point keeps the precomputed multiples.
  static final ECDomainParameters CURVE =
      new ECDomainParameters(CustomNamedCurves.getByName("P-256"));

  private final DSADigestSigner signer = new DSADigestSigner(new ECDSASigner(), new SHA256Digest());

  /// The JDK has only named curves, and no two have the same order.
  static boolean supports(Object key) {
    return (key instanceof ECPublicKey || key instanceof ECPrivateKey)
        && ((ECKey) key).getParams().getOrder().equals(CURVE.getN());
  }

  @Override
  protected void engineInitVerify(PublicKey key) throws InvalidKeyException {
    requireSupported(key);
    ECPoint point = ((ECPublicKey) key).getW();
    try {
      signer.init(
          /* forSigning= */ false,
          new ECPublicKeyParameters(
              CURVE.getCurve().createPoint(point.getAffineX(), point.getAffineY()), CURVE));
    } catch (IllegalArgumentException notOnCurve) {
      throw new InvalidKeyException(notOnCurve);
    }
  }

  @Override
  protected void engineInitSign(PrivateKey key) throws InvalidKeyException {
    requireSupported(key);
    try {
      signer.init(
          /* forSigning= */ true,
          new ParametersWithRandom(
              new ECPrivateKeyParameters(((ECPrivateKey) key).getS(), CURVE),
              CryptoServicesRegistrar.getSecureRandom(appRandom)));
    } catch (IllegalArgumentException outOfRange) {
      throw new InvalidKeyException(outOfRange);
    }
  }

  private static void requireSupported(Object key) throws InvalidKeyException {
    if (!supports(key)) {
      throw new InvalidKeyException("not a P-256 key");
    }
  }

  @Override
  protected void engineUpdate(byte value) {
    signer.update(value);
  }

  @Override
  protected void engineUpdate(byte[] bytes, int offset, int length) {
    signer.update(bytes, offset, length);
  }

  @Override
  protected byte[] engineSign() {
    return signer.generateSignature();
  }

  @Override
  protected boolean engineVerify(byte[] signature) {
    return signer.verifySignature(signature);
  }

  @Override
  @Deprecated
  protected void engineSetParameter(String name, Object value) {
    throw new InvalidParameterException(name);
  }

  @Override
  @Deprecated
  protected Object engineGetParameter(String name) {
    throw new InvalidParameterException(name);
  }
}
