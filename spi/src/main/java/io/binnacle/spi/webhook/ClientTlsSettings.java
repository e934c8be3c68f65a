package io.binnacle.spi.webhook;

/// The TLS settings of a [JsonClient]. An empty string means that the setting is not used.
///
/// @param caCertificates the trusted CAs as PEM; empty for those of the Java runtime
/// @param certificate the client certificate as PEM
/// @param key the private key of the client certificate as PEM
/// @param serverName the name to send and verify instead of the URL's host
/// @param insecure whether to accept any server certificate
public record ClientTlsSettings(
    String caCertificates, String certificate, String key, String serverName, boolean insecure) {
  /// Verifies servers with the CAs of the Java runtime, and sends no client certificate.
  public static final ClientTlsSettings DEFAULT =
      new ClientTlsSettings("", "", "", "", /* insecure= */ false);

  /// Omits the key, so that it is not logged.
  @Override
  public String toString() {
    return "ClientTlsSettings[serverName=" + serverName + ", insecure=" + insecure + "]";
  }
}
