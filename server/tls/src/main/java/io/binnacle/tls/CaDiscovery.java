package io.binnacle.tls;

import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/// Fetches the CA certificate of a cluster from one of its servers before another joins, and
/// verifies it by the hash of its public key.
public final class CaDiscovery {
  private CaDiscovery() {}

  /// Finds the CA certificate with the expected hash among those that a server presents. Neither
  /// the rest of the chain nor the host name is verified here, so no request is sent over this
  /// connection. Later connections trust only this CA, and so verify both.
  ///
  /// @param expected the [CaHash] of the CA
  /// @return the CA certificate as PEM
  /// @throws SpiException if the server cannot be reached or presents another CA
  public static String fetchCa(String host, int port, String expected, Duration timeout)
      throws SpiException {
    List<X509Certificate> chain = presentedCertificates(host, port, timeout);
    for (X509Certificate certificate : chain) {
      if (certificate.getBasicConstraints() >= 0 && CaHash.of(certificate).equals(expected)) {
        return KeyPairFiles.pem(certificate);
      }
    }
    throw new SpiException(
        ErrorKind.UNAVAILABLE,
        "CA_HASH",
        "--ca-hash: expected a CA with the hash "
            + expected
            + ", but "
            + host
            + ":"
            + port
            + " presents "
            + CaHash.of(chain.getLast()));
  }

  private static List<X509Certificate> presentedCertificates(
      String host, int port, Duration timeout) throws SpiException {
    try (Socket plain = new Socket()) {
      plain.connect(new InetSocketAddress(host, port), (int) timeout.toMillis());
      plain.setSoTimeout((int) timeout.toMillis());
      // No data is sent over this connection: it only fetches the certificates.
      SSLContext context = ClientTls.unverifiedContext(Optional.empty());
      try (SSLSocket socket =
          (SSLSocket) context.getSocketFactory().createSocket(plain, host, port, true)) {
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setServerNames(List.of(new SNIHostName(ServingCertificates.OWN_NAME)));
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        List<X509Certificate> chain = new ArrayList<>();
        for (Certificate certificate : socket.getSession().getPeerCertificates()) {
          chain.add((X509Certificate) certificate);
        }
        return chain;
      }
    } catch (IOException e) {
      throw new SpiException(
          ErrorKind.UNAVAILABLE,
          "UNREACHABLE",
          "--join: cannot connect to https://" + host + ":" + port + ": " + e.getMessage(),
          e);
    }
  }
}
