package io.binnacle.encryption;

import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;

/// A value that cannot be encrypted or decrypted. The message has no part of the value and no key.
final class EncryptionException extends SpiException {
  private static final String CODE = "ENCRYPTION";

  EncryptionException(String message) {
    super(ErrorKind.CALLER, CODE, message);
  }

  EncryptionException(String message, Throwable cause) {
    super(ErrorKind.CALLER, CODE, message, cause);
  }
}
