package io.binnacle.distribution.jvm;

import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import javax.net.ssl.SSLContext;

/// Initializes the JDK's cryptography on another processor while a server reads its configuration.
/// The first use of the curve P-256 computes a table, which takes a tenth of a start and which no
/// AOT cache holds.
public final class CryptoPreload {
  private CryptoPreload() {}

  /// Returns at once. The thread ends by itself.
  public static void start() {
    Thread.ofPlatform().daemon().name("crypto-preload").start(CryptoPreload::run);
  }

  private static void run() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(new ECGenParameterSpec("secp256r1"));
      generator.generateKeyPair();
      SSLContext.getInstance("TLS");
    } catch (GeneralSecurityException e) {
      // The server reports the same failure when it needs the algorithm.
    }
  }
}
