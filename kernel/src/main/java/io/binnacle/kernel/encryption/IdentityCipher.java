package io.binnacle.kernel.encryption;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// Leaves values as they are.
final class IdentityCipher implements ValueCipher {
  static final IdentityCipher INSTANCE = new IdentityCipher();

  /// With this begins every encrypted value, and no JSON.
  private static final byte[] ENCRYPTED = "k8s:enc:".getBytes(StandardCharsets.US_ASCII);

  /// Why an encrypted value is not accepted.
  static final String REFUSAL = "identity transformer tried to read encrypted data";

  private IdentityCipher() {}

  static boolean isEncrypted(byte[] value) {
    return value.length >= ENCRYPTED.length
        && Arrays.equals(value, 0, ENCRYPTED.length, ENCRYPTED, 0, ENCRYPTED.length);
  }

  @Override
  public byte[] encrypt(byte[] value, Context context) {
    return value;
  }

  @Override
  public Plaintext decrypt(byte[] value, int start, Context context) throws SpiException {
    if (isEncrypted(value)) {
      throw new EncryptionException(REFUSAL);
    }
    return new Plaintext(Bytes.wrap(value), false);
  }
}
