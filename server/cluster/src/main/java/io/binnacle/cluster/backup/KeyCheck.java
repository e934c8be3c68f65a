package io.binnacle.cluster.backup;

import io.binnacle.spi.value.Bytes;
import java.io.DataInputStream;
import java.io.IOException;

/// The key check value of an encrypted backup. It shows whether a key is the right one, so that a
/// wrong key is not reported as damage.
///
/// @param salt the salt from which the key of this backup is derived
/// @param checkValue derived from the salt and the key; reveals nothing about the key
record KeyCheck(Bytes salt, Bytes checkValue) {
  static final int SALT_BYTES = 32;
  static final int CHECK_VALUE_BYTES = 16;

  static KeyCheck read(DataInputStream data) throws IOException {
    byte[] salt = data.readNBytes(SALT_BYTES);
    return new KeyCheck(Bytes.wrap(salt), Bytes.wrap(data.readNBytes(CHECK_VALUE_BYTES)));
  }
}
