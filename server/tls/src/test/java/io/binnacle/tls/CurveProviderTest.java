package io.binnacle.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.security.InvalidAlgorithmParameterException;
import java.security.spec.ECGenParameterSpec;
import java.math.BigInteger;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Provider;
import java.security.PublicKey;
import java.security.Security;
import java.security.Signature;
import java.security.spec.NamedParameterSpec;
import java.security.spec.XECPublicKeySpec;
import java.util.HexFormat;
import javax.crypto.KeyAgreement;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CurveProviderTest {
  private static final Provider OURS = new CurveProvider();
  private static final Provider JDK = Security.getProvider("SunEC");
  private static final String ECDSA = "SHA256withECDSA";
  private static final byte[] MESSAGE = {1, 2, 3};

  private static KeyPair curveKeys(int bits) throws Exception {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(bits);
    return generator.generateKeyPair();
  }

  private static byte[] sign(Provider provider, KeyPair keys) throws Exception {
    Signature signer = Signature.getInstance(ECDSA, provider);
    signer.initSign(keys.getPrivate());
    signer.update(MESSAGE);
    return signer.sign();
  }

  private static boolean verifies(Provider provider, KeyPair keys, byte[] signature)
      throws Exception {
    Signature verifier = Signature.getInstance(ECDSA, provider);
    verifier.initVerify(keys.getPublic());
    verifier.update(MESSAGE);
    return verifier.verify(signature);
  }

  private static byte[] agree(Provider provider, KeyPair own, PublicKey other) throws Exception {
    KeyAgreement agreement = KeyAgreement.getInstance("XDH", provider);
    agreement.init(own.getPrivate());
    agreement.doPhase(other, /* lastPhase= */ true);
    return agreement.generateSecret();
  }

  @RepeatedTest(10)
  void signaturesAgreeWithThoseOfTheJdk() throws Exception {
    KeyPair keys = curveKeys(256);

    assertThat(verifies(JDK, keys, sign(OURS, keys))).isTrue();
    assertThat(verifies(OURS, keys, sign(JDK, keys))).isTrue();
    assertThat(verifies(OURS, curveKeys(256), sign(JDK, keys))).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "30", "3006020100020100", "3006020101020100", "30060201ff020101"})
  void malformedAndZeroSignaturesDoNotVerify(String hex) throws Exception {
    assertThat(verifies(OURS, curveKeys(256), HexFormat.of().parseHex(hex))).isFalse();
  }

  @RepeatedTest(10)
  void secretsAgreeWithThoseOfTheJdk() throws Exception {
    KeyPair ours = KeyPairGenerator.getInstance("XDH", OURS).generateKeyPair();
    KeyPair theirs = KeyPairGenerator.getInstance("X25519", JDK).generateKeyPair();

    assertThat(agree(OURS, ours, theirs.getPublic()))
        .isEqualTo(agree(JDK, theirs, ours.getPublic()));
  }

  @Test
  void aPointOfSmallOrderIsRejected() throws Exception {
    KeyPair ours = KeyPairGenerator.getInstance("XDH", OURS).generateKeyPair();
    PublicKey one =
        KeyFactory.getInstance("XDH")
            .generatePublic(new XECPublicKeySpec(NamedParameterSpec.X25519, BigInteger.ONE));

    assertThatThrownBy(() -> agree(OURS, ours, one)).isInstanceOf(InvalidKeyException.class);
  }

  @RepeatedTest(10)
  void generatedKeysAreLikeThoseOfTheJdk() throws Exception {
    KeyPair theirs = curveKeys(256);
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC", OURS);
    generator.initialize(new ECGenParameterSpec("secp256r1"));
    KeyPair ours = generator.generateKeyPair();

    assertThat(verifies(JDK, ours, sign(JDK, ours))).isTrue();
    assertThat(ours.getPublic()).isNotEqualTo(generator.generateKeyPair().getPublic());
    assertThat(ours.getPrivate().getEncoded()).hasSameSizeAs(theirs.getPrivate().getEncoded());
    assertThat(ours.getPublic().getEncoded()).hasSameSizeAs(theirs.getPublic().getEncoded());
  }

  @Test
  void otherCurvesAreLeftToTheJdk() throws Exception {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC", OURS);
    assertThatThrownBy(() -> generator.initialize(new ECGenParameterSpec("secp384r1")))
        .isInstanceOf(InvalidAlgorithmParameterException.class);
    assertThat(OURS.getService("Signature", ECDSA).supportsParameter(curveKeys(384).getPublic()))
        .isFalse();
    assertThat(
            OURS.getService("KeyAgreement", "XDH")
                .supportsParameter(
                    KeyPairGenerator.getInstance("X448").generateKeyPair().getPrivate()))
        .isFalse();
  }
}
