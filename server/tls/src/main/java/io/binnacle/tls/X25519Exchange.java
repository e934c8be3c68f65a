package io.binnacle.tls;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.InvalidAlgorithmParameterException;
import java.security.InvalidKeyException;
import java.security.InvalidParameterException;
import java.security.Key;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGeneratorSpi;
import java.security.SecureRandom;
import java.security.interfaces.XECKey;
import java.security.interfaces.XECPrivateKey;
import java.security.interfaces.XECPublicKey;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.NamedParameterSpec;
import java.security.spec.XECPrivateKeySpec;
import java.security.spec.XECPublicKeySpec;
import javax.crypto.KeyAgreementSpi;
import javax.crypto.SecretKey;
import javax.crypto.ShortBufferException;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.crypto.CryptoServicesRegistrar;
import org.bouncycastle.math.ec.rfc7748.X25519;
import org.bouncycastle.util.Arrays;
import org.bouncycastle.util.BigIntegers;
import org.jspecify.annotations.Nullable;

/// Connects Bouncy Castle's X25519 to the JDK's keys. Not thread-safe.
final class X25519Exchange extends KeyAgreementSpi {
  private byte[] scalar = {};
  private byte[] secret = {};

  static boolean supports(Object key) {
    return key instanceof XECKey curveKey && isX25519(curveKey.getParams());
  }

  private static boolean isX25519(AlgorithmParameterSpec curve) {
    return curve instanceof NamedParameterSpec named
        && named.getName().equalsIgnoreCase(NamedParameterSpec.X25519.getName());
  }

  @Override
  protected void engineInit(Key key, SecureRandom unused) throws InvalidKeyException {
    if (!(key instanceof XECPrivateKey own && supports(own))) {
      throw new InvalidKeyException("not a private X25519 key");
    }
    scalar = own.getScalar().orElseThrow(() -> new InvalidKeyException("the key is hidden"));
  }

  @Override
  protected void engineInit(Key key, AlgorithmParameterSpec unused, SecureRandom random)
      throws InvalidKeyException {
    engineInit(key, random);
  }

  @Override
  protected @Nullable Key engineDoPhase(Key key, boolean isLastPhase) throws InvalidKeyException {
    if (!(key instanceof XECPublicKey other && supports(other))) {
      throw new InvalidKeyException("not a public X25519 key");
    }
    byte[] point = Arrays.reverse(BigIntegers.asUnsignedByteArray(X25519.POINT_SIZE, other.getU()));
    byte[] result = new byte[X25519.POINT_SIZE];
    if (!X25519.calculateAgreement(scalar, 0, point, 0, result, 0)) {
      throw new InvalidKeyException("the point has a small order");
    }
    secret = result;
    return null;
  }

  @Override
  protected byte[] engineGenerateSecret() {
    if (secret.length == 0) {
      throw new IllegalStateException("the other key is missing");
    }
    byte[] result = secret;
    secret = new byte[0];
    return result;
  }

  @Override
  protected int engineGenerateSecret(byte[] buffer, int offset) throws ShortBufferException {
    if (buffer.length - offset < X25519.POINT_SIZE) {
      throw new ShortBufferException();
    }
    System.arraycopy(engineGenerateSecret(), 0, buffer, offset, X25519.POINT_SIZE);
    return X25519.POINT_SIZE;
  }

  @Override
  protected SecretKey engineGenerateSecret(String algorithm) {
    return new SecretKeySpec(engineGenerateSecret(), algorithm);
  }

  /// Generates key pairs. The JDK turns to its own generator when this one rejects a curve.
  static final class Keys extends KeyPairGeneratorSpi {
    private static final int BITS = 255;

    private SecureRandom random = CryptoServicesRegistrar.getSecureRandom();

    @Override
    public void initialize(int bits, SecureRandom source) {
      if (bits != BITS) {
        throw new InvalidParameterException("not the size of X25519");
      }
      random = CryptoServicesRegistrar.getSecureRandom(source);
    }

    @Override
    public void initialize(AlgorithmParameterSpec curve, SecureRandom source)
        throws InvalidAlgorithmParameterException {
      if (!isX25519(curve)) {
        throw new InvalidAlgorithmParameterException("not X25519");
      }
      initialize(BITS, source);
    }

    @Override
    public KeyPair generateKeyPair() {
      byte[] scalar = new byte[X25519.SCALAR_SIZE];
      byte[] point = new byte[X25519.POINT_SIZE];
      X25519.generatePrivateKey(random, scalar);
      X25519.generatePublicKey(scalar, 0, point, 0);
      try {
        KeyFactory keys = KeyFactory.getInstance("XDH");
        return new KeyPair(
            keys.generatePublic(
                new XECPublicKeySpec(
                    NamedParameterSpec.X25519, new BigInteger(1, Arrays.reverse(point)))),
            keys.generatePrivate(new XECPrivateKeySpec(NamedParameterSpec.X25519, scalar)));
      } catch (GeneralSecurityException e) {
        throw new IllegalStateException("this Java has no X25519 keys", e);
      }
    }
  }
}
