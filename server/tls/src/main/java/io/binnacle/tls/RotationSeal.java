package io.binnacle.tls;

import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.spi.SpiException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.util.Base64;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/// Encrypts the new CAs for their way through the store, so that only those who have the key of the
/// old `ca` can read them: the servers, and not whoever has a backup.
final class RotationSeal {
  private static final int KEY_BYTES = 32;
  private static final int NONCE_BYTES = 12;
  private static final int TAG_BITS = 128;

  private RotationSeal() {}

  /// Returns the rotation, encrypted, in base64.
  static String seal(CaRotation rotation, PrivateKey oldKey) throws SpiException {
    try {
      byte[] plain =
          rotation.withPhase(RotationPhase.STARTED).text().getBytes(StandardCharsets.UTF_8);
      return Base64.getEncoder()
          .encodeToString(cipher(Cipher.ENCRYPT_MODE, rotation.id(), oldKey).doFinal(plain));
    } catch (GeneralSecurityException e) {
      throw CertificateAuthority.failed("cannot encrypt the new CAs", e);
    }
  }

  static CaRotation open(String id, String sealed, PrivateKey oldKey) throws SpiException {
    try {
      byte[] plain =
          cipher(Cipher.DECRYPT_MODE, id, oldKey).doFinal(Base64.getDecoder().decode(sealed));
      return CaRotation.parse(new String(plain, StandardCharsets.UTF_8));
    } catch (GeneralSecurityException | MalformedException | IllegalArgumentException e) {
      throw CertificateAuthority.failed("cannot decrypt the new CAs", e);
    }
  }

  /// Each rotation has a key and a nonce of its own, which encrypt only one text.
  private static Cipher cipher(int mode, String id, PrivateKey oldKey)
      throws GeneralSecurityException {
    byte[] seed = DerivedCa.seed(oldKey, "binnacle rotation " + id);
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(
        mode,
        new SecretKeySpec(seed, 0, KEY_BYTES, "AES"),
        new GCMParameterSpec(TAG_BITS, seed, KEY_BYTES, NONCE_BYTES));
    return cipher;
  }
}
