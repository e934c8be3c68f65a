package io.binnacle.tls;

import io.binnacle.apimachinery.address.IpAddress;
import io.binnacle.apimachinery.cache.LruMap;
import io.binnacle.spi.SpiException;
import io.binnacle.tls.ClientTls.Credentials;
import io.binnacle.x509.ServerCertificateChain;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.StandardConstants;

/// Starts TLS on outbound connections, and accepts the certificates that Go accepts. Uses the JDK's
/// TLS, except for servers whose certificates the JDK cannot parse (docs/design/decisions/0028).
/// Thread-safe.
public final class TlsClient {
  private static final int MAX_FALLBACK_SERVERS = 1_000;
  private static final String HTTP_1 = "http/1.1";
  private static final String HTTP_2 = "h2";

  private final Optional<ServerTrustManager> trust;
  private final Optional<ClientTls.Identity> identity;
  private final SSLSocketFactory sockets;

  /// The name for SNI, if it is not that of the server.
  private final Optional<String> requestedName;

  /// The names and ports of the servers whose certificates the JDK has failed to parse. The next
  /// handshake relies on the newest entry, which a `BoundedCache` might drop.
  private final Set<String> fallbackServers =
      Collections.synchronizedSet(Collections.newSetFromMap(new LruMap<>(MAX_FALLBACK_SERVERS)));

  /// The JDK's `SNIHostName` rejects names that Go sends, such as those with an underscore.
  private static final class HostName extends SNIServerName {
    HostName(byte[] name) {
      super(StandardConstants.SNI_HOST_NAME, name);
    }
  }

  private TlsClient(
      Optional<ServerTrustManager> trust,
      Optional<Credentials> credentials,
      Optional<String> requestedName)
      throws SpiException {
    this.requestedName = requestedName;
    this.trust = trust;
    this.identity = ClientTls.identity(credentials);
    this.sockets =
        ClientTls.context(trust.isPresent() ? trust.get() : new AnyServerTrustManager(), identity)
            .getSocketFactory();
  }

  /// Returns a client that verifies the chain and the host name of servers.
  ///
  /// @param cas the trusted CA certificates as PEM; empty for those of the Java runtime
  /// @param credentials the client certificate; empty for none
  /// @throws SpiException naming the value that cannot be read
  public static TlsClient verifying(Optional<String> cas, Optional<Credentials> credentials)
      throws SpiException {
    return new TlsClient(Optional.of(ClientTls.trustManager(cas)), credentials, Optional.empty());
  }

  /// Returns a client that requests from each server the certificate of its cluster's own CA, even
  /// if an administrator has given the server another one.
  ///
  /// @param ca the cluster's CA as PEM
  public static TlsClient forOwnCertificates(String ca) throws SpiException {
    return new TlsClient(
        Optional.of(ClientTls.trustManager(Optional.of(ca))),
        Optional.empty(),
        Optional.of(ServingCertificates.OWN_NAME));
  }

  /// Returns a client that does not verify servers (`insecureSkipTLSVerify`).
  ///
  /// @param credentials the client certificate; empty for none
  public static TlsClient unverified(Optional<Credentials> credentials) throws SpiException {
    return new TlsClient(Optional.empty(), credentials, Optional.empty());
  }

  /// Performs the handshake for HTTP/1.1. If it fails, see [#needsNewConnection].
  ///
  /// @param serverName the DNS name or IP address that the certificate must be for
  public TlsChannel handshake(Socket tcp, String serverName, int port) throws IOException {
    return handshake(tcp, serverName, port, HTTP_1);
  }

  /// Does the same, but also offers HTTP/2, except to a server that needs the fallback.
  public TlsChannel handshakeOfferingHttp2(Socket tcp, String serverName, int port)
      throws IOException {
    return handshake(tcp, serverName, port, HTTP_2, HTTP_1);
  }

  private TlsChannel handshake(Socket tcp, String serverName, int port, String... protocols)
      throws IOException {
    String server = serverName + " " + port;
    if (fallbackServers.contains(server)) {
      return BouncyCastleHandshake.perform(tcp, serverName, trust, identity);
    }
    try {
      return channelOf(secure(tcp, serverName, port, protocols));
    } catch (SSLException e) {
      if (needsNewConnection(e)) {
        fallbackServers.add(server);
      }
      throw e;
    }
  }

  /// Returns whether a handshake failed only because the JDK cannot parse the server's
  /// certificates. The next handshake with that server does not depend on the JDK's parser.
  public static boolean needsNewConnection(IOException failure) {
    return failure.getCause() instanceof CertificateException cause
        && !(cause instanceof ServerCertificateChain.RejectedException);
  }

  /// Performs the handshake with the JDK's TLS alone, and returns a socket on which another
  /// handshake can follow, as with an HTTPS proxy.
  public SSLSocket secure(Socket tcp, String serverName, int port) throws IOException {
    return secure(tcp, serverName, port, HTTP_1);
  }

  private SSLSocket secure(Socket tcp, String serverName, int port, String... protocols)
      throws IOException {
    SSLSocket socket = (SSLSocket) sockets.createSocket(tcp, serverName, port, true);
    SSLParameters parameters = socket.getSSLParameters();
    parameters.setServerNames(
        indicatedName(requestedName.orElse(serverName))
            .map(name -> List.<SNIServerName>of(new HostName(name)))
            .orElse(List.of()));
    parameters.setApplicationProtocols(protocols);
    socket.setSSLParameters(parameters);
    socket.startHandshake();
    return socket;
  }

  private static TlsChannel channelOf(SSLSocket socket) throws IOException {
    try {
      ServerCertificateChain chain =
          ServerTrustManager.chainOf(socket.getSession().getPeerCertificates());
      return new TlsChannel(
          socket.getInputStream(),
          socket.getOutputStream(),
          chain,
          HTTP_2.equals(socket.getApplicationProtocol()));
    } catch (CertificateException e) {
      throw new SSLException(e.getMessage(), e);
    }
  }

  /// Returns the name for SNI: none for an IP address, and without trailing dots.
  static Optional<byte[]> indicatedName(String serverName) {
    return Optional.of(serverName.replaceFirst("\\.+$", ""))
        .filter(name -> !name.isEmpty() && !name.contains(":") && IpAddress.parse(name).isEmpty())
        .map(name -> name.getBytes(StandardCharsets.UTF_8));
  }
}
