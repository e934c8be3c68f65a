package io.binnacle.tls;

import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;

/// Creates key stores in memory, from which the JDK's TLS reads certificates and keys.
final class InMemoryKeyStores {
  /// Not PKCS12, which hashes 10,000 times to encrypt a key: that took a quarter of the server's
  /// start. The weak encryption of JKS suffices, since the stores never leave memory.
  private static final String TYPE = "JKS";

  static final char[] NO_PASSWORD = new char[0];

  private InMemoryKeyStores() {}

  @FunctionalInterface
  interface Filler {
    void fill(KeyStore store) throws GeneralSecurityException;
  }

  static KeyStore create(Filler filler) throws SpiException {
    try {
      KeyStore store = KeyStore.getInstance(TYPE);
      store.load(null, NO_PASSWORD);
      filler.fill(store);
      return store;
    } catch (GeneralSecurityException | IOException e) {
      throw new SpiException(ErrorKind.INTERNAL, "KEY_STORE", "cannot create a key store", e);
    }
  }
}
