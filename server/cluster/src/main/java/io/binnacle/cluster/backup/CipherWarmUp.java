package io.binnacle.cluster.backup;

import java.security.GeneralSecurityException;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.crypto.Cipher;
import javax.crypto.KeyGenerator;

/// Gets the JVM to use the processor's instructions for AES-GCM, which are thirty times as fast.
///
/// It does so only in code that has been called thousands of times. With the large frames of a
/// backup, or with TLS records, that would take hundreds of megabytes.
public final class CipherWarmUp {
  private static final int CALLS = 20_000;

  /// The JDK takes another path for less.
  private static final int CALL_BYTES = 512;

  private static final AtomicBoolean IS_STARTED = new AtomicBoolean();

  private CipherWarmUp() {}

  /// Runs in the background, once in each process.
  static void start() {
    if (!IS_STARTED.getAndSet(true)) {
      Thread.ofPlatform().daemon().name("cipher-warm-up").start(CipherWarmUp::run);
    }
  }

  public static void run() {
    try {
      Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
      cipher.init(Cipher.ENCRYPT_MODE, KeyGenerator.getInstance("AES").generateKey());
      byte[] input = new byte[CALL_BYTES];
      byte[] output = new byte[2 * CALL_BYTES];
      for (int i = 0; i < CALLS; i++) {
        cipher.update(input, 0, input.length, output);
      }
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("AES/GCM is not available", e);
    }
  }
}
