package io.binnacle.encryption;

import java.security.GeneralSecurityException;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import javax.crypto.Cipher;

/// Ciphers of the JDK for repeated use: to look one up takes longer than to encrypt an object.
/// Thread-safe.
final class CipherPool {
  private static final int MAX_IDLE = 64;

  private final String transformation;
  private final Queue<Cipher> idle = new ArrayBlockingQueue<>(MAX_IDLE);

  CipherPool(String transformation) {
    this.transformation = transformation;
  }

  /// Uses a cipher, which it initializes.
  @FunctionalInterface
  interface Use<T> {
    T apply(Cipher cipher) throws GeneralSecurityException;
  }

  <T> T use(Use<T> use) throws GeneralSecurityException {
    Cipher pooled = idle.poll();
    Cipher cipher = pooled == null ? Cipher.getInstance(transformation) : pooled;
    T result = use.apply(cipher);
    // Not after a failure: its state is unknown then.
    idle.offer(cipher);
    return result;
  }
}
