package io.binnacle.httpserver;

import java.util.Comparator;

/// The order in which the server chooses among the TLS cipher suites that a client offers.
final class CipherSuiteOrder {
  private CipherSuiteOrder() {}

  /// Returns an order that puts the cheapest cipher for this JVM first, and leaves the others as
  /// they are.
  ///
  /// Only the optimizing compiler uses the processor's instructions for AES-GCM. Without it, as in
  /// ephemeral servers, ChaCha20-Poly1305 is five times as fast. With it, the server chooses
  /// AES-128-GCM, as kube-apiserver does.
  ///
  /// @param jvmInfo the system property `java.vm.info`
  static Comparator<String> of(String jvmInfo) {
    String cheapest = jvmInfo.contains("emulated-client") ? "CHACHA20_POLY1305" : "AES_128_GCM";
    // Suites with DHE cost far more in the handshake than a cipher saves.
    return Comparator.comparing(suite -> !suite.contains(cheapest) || suite.startsWith("TLS_DHE"));
  }
}
