package io.binnacle.encryption.crypto;

import java.security.MessageDigest;
import java.util.Optional;
import org.bouncycastle.crypto.engines.XSalsa20Engine;
import org.bouncycastle.crypto.macs.Poly1305;
import org.bouncycastle.crypto.params.KeyParameter;
import org.bouncycastle.crypto.params.ParametersWithIV;

/// XSalsa20 with Poly1305, as `crypto_secretbox` of NaCl: a box is the authentication tag and the
/// encrypted message. Pure.
public final class Secretbox {
  public static final int KEY_BYTES = 32;
  public static final int NONCE_BYTES = 24;
  public static final int TAG_BYTES = 16;

  private Secretbox() {}

  /// Writes the nonce and the box of a message.
  public static byte[] seal(byte[] message, byte[] nonce, byte[] key) {
    XSalsa20Engine stream = stream(nonce, key);
    Poly1305 tag = authenticator(stream);
    byte[] sealed = new byte[NONCE_BYTES + TAG_BYTES + message.length];
    System.arraycopy(nonce, 0, sealed, 0, NONCE_BYTES);
    int start = NONCE_BYTES + TAG_BYTES;
    stream.processBytes(message, 0, message.length, sealed, start);
    tag.update(sealed, start, message.length);
    tag.doFinal(sealed, NONCE_BYTES);
    return sealed;
  }

  /// Opens what [#seal] wrote.
  ///
  /// @param start where the nonce begins; at least a nonce and a tag follow
  /// @return empty if it was sealed with another key, or changed
  public static Optional<byte[]> open(byte[] sealed, int start, byte[] key) {
    byte[] nonce = new byte[NONCE_BYTES];
    System.arraycopy(sealed, start, nonce, 0, NONCE_BYTES);
    XSalsa20Engine stream = stream(nonce, key);
    Poly1305 authenticator = authenticator(stream);
    int messageStart = start + NONCE_BYTES + TAG_BYTES;
    int length = sealed.length - messageStart;
    authenticator.update(sealed, messageStart, length);
    byte[] expected = new byte[TAG_BYTES];
    authenticator.doFinal(expected, 0);
    byte[] tag = new byte[TAG_BYTES];
    System.arraycopy(sealed, start + NONCE_BYTES, tag, 0, TAG_BYTES);
    if (!MessageDigest.isEqual(expected, tag)) {
      return Optional.empty();
    }
    byte[] message = new byte[length];
    stream.processBytes(sealed, messageStart, length, message, 0);
    return Optional.of(message);
  }

  private static XSalsa20Engine stream(byte[] nonce, byte[] key) {
    XSalsa20Engine stream = new XSalsa20Engine();
    stream.init(true, new ParametersWithIV(new KeyParameter(key), nonce));
    return stream;
  }

  /// The first bytes of the stream are the key of the authenticator.
  private static Poly1305 authenticator(XSalsa20Engine stream) {
    byte[] key = new byte[KEY_BYTES];
    stream.processBytes(key, 0, key.length, key, 0);
    Poly1305 authenticator = new Poly1305();
    authenticator.init(new KeyParameter(key));
    return authenticator;
  }
}
