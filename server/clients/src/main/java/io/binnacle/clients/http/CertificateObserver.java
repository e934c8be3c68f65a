package io.binnacle.clients.http;

import io.binnacle.tls.CertificateDefect;

/// Is told of each request to a server whose certificate has a defect, whether it was refused for
/// that or not, on the thread that sends the request. Thread-safe.
@FunctionalInterface
public interface CertificateObserver {
  CertificateObserver NONE = (_, _) -> {};

  /// @param host the host that the connection leads to
  void found(CertificateDefect defect, String host);
}
