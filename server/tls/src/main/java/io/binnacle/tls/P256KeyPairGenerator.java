package io.binnacle.tls;

import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.InvalidAlgorithmParameterException;
import java.security.InvalidParameterException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGeneratorSpi;
import java.security.SecureRandom;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.ECPrivateKeySpec;
import java.security.spec.ECPublicKeySpec;
import org.bouncycastle.crypto.AsymmetricCipherKeyPair;
import org.bouncycastle.crypto.generators.ECKeyPairGenerator;
import org.bouncycastle.crypto.params.ECKeyGenerationParameters;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.jspecify.annotations.Nullable;

/// Generates the JDK's P-256 keys with Bouncy Castle. The JDK's generator first computes a table
/// that takes a tenth of a second, and every TLS client needs such a key. Not thread-safe.
///
/// The JDK turns to its own generator whenever this one throws an exception.
final class P256KeyPairGenerator extends KeyPairGeneratorSpi {
  private final ECKeyPairGenerator generator = new ECKeyPairGenerator();
  private @Nullable ECParameterSpec curve;

  @Override
  public void initialize(int bits, SecureRandom random) {
    throw new InvalidParameterException("not a named curve");
  }

  @Override
  public void initialize(AlgorithmParameterSpec requested, SecureRandom random)
      throws InvalidAlgorithmParameterException {
    ECParameterSpec named;
    try {
      AlgorithmParameters parameters = AlgorithmParameters.getInstance("EC");
      parameters.init(requested);
      named = parameters.getParameterSpec(ECParameterSpec.class);
    } catch (GeneralSecurityException e) {
      throw new InvalidAlgorithmParameterException(e);
    }
    if (!named.getOrder().equals(P256Signature.CURVE.getN())) {
      throw new InvalidAlgorithmParameterException("not P-256");
    }
    curve = named;
    generator.init(new ECKeyGenerationParameters(P256Signature.CURVE, random));
  }

  @Override
  public KeyPair generateKeyPair() {
    if (curve == null) {
      throw new IllegalStateException("no curve was chosen");
    }
    AsymmetricCipherKeyPair pair = generator.generateKeyPair();
    ECPublicKeyParameters open = (ECPublicKeyParameters) pair.getPublic();
    ECPoint point =
        new ECPoint(
            open.getQ().getAffineXCoord().toBigInteger(),
            open.getQ().getAffineYCoord().toBigInteger());
    try {
      KeyFactory keys = KeyFactory.getInstance("EC");
      return new KeyPair(
          keys.generatePublic(new ECPublicKeySpec(point, curve)),
          keys.generatePrivate(
              new ECPrivateKeySpec(((ECPrivateKeyParameters) pair.getPrivate()).getD(), curve)));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java has no P-256 keys", e);
    }
  }
}
