package io.binnacle.encryption;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.Bytes;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

/// Encrypts keys by inverting some bits, as the plugin did with which kube-apiserver was recorded.
final class InvertingKeyService implements KeyService {
  private static final byte BITS = 0x5a;

  volatile String keyId = "key-1";
  volatile boolean works = true;
  final AtomicInteger unwrapped = new AtomicInteger();

  /// [#unwrap] answers when this is at zero.
  volatile CountDownLatch answers = new CountDownLatch(0);

  private void checkWorks() throws SpiException {
    if (!works) {
      throw SpiException.misconfigured("out of order");
    }
  }

  private static Bytes invert(Bytes key) {
    byte[] inverted = key.toArray();
    for (int i = 0; i < inverted.length; i++) {
      inverted[i] ^= BITS;
    }
    return Bytes.wrap(inverted);
  }

  @Override
  public String currentKeyId() throws SpiException {
    checkWorks();
    return keyId;
  }

  @Override
  public EncryptedKey wrap(Bytes dataKey) throws SpiException {
    checkWorks();
    return new EncryptedKey(keyId, invert(dataKey), Map.of("version.example.com", Bytes.utf8("1")));
  }

  @Override
  public Bytes unwrap(EncryptedKey key) throws SpiException {
    checkWorks();
    try {
      answers.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw SpiException.misconfigured("interrupted");
    }
    unwrapped.incrementAndGet();
    return invert(key.ciphertext());
  }
}
