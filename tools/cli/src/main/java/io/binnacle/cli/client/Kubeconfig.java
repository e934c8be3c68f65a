package io.binnacle.cli.client;

import io.binnacle.apimachinery.address.HostAndPort;
import io.binnacle.clients.http.Dialer;
import io.binnacle.clients.http.OutboundException;
import io.binnacle.clients.http.PersistentClient;
import io.binnacle.clients.http.ProxyRoute;
import io.binnacle.clients.http.TlsParameters;
import io.binnacle.files.kubeconfig.AuthorizationHeader;
import io.binnacle.files.kubeconfig.KubeconfigEntry;
import io.binnacle.files.kubeconfig.KubeconfigFiles;
import io.binnacle.spi.SpiException;
import io.binnacle.tls.ClientTls;
import io.binnacle.tls.TlsClient;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;

/// The settings of a kubeconfig's current context: server, TLS and credentials.
///
/// @param server the server's URL without a trailing slash
/// @param proxy the URL of the proxy
/// @param tls the trusted CA and the client certificate
/// @param tlsServerName the name in the server's certificate, if it is not the URL's
/// @param ca the trusted CA as PEM; empty when the Java runtime's CAs, or all servers, are trusted
/// @param context the name of the context; empty without a kubeconfig file
record Kubeconfig(
    String server,
    Optional<String> proxy,
    TlsClient tls,
    Optional<String> tlsServerName,
    Optional<String> ca,
    RequestCredentials credentials,
    String namespace,
    Optional<String> context) {
  private static final String DEFAULT_NAMESPACE = "default";

  /// Returns the settings for a server with the given CA, without credentials.
  static Kubeconfig withoutCredentials(String server, String ca) throws SpiException {
    return new Kubeconfig(
        server,
        Optional.empty(),
        TlsClient.forOwnCertificates(ca),
        Optional.empty(),
        Optional.of(ca),
        RequestCredentials.NONE,
        DEFAULT_NAMESPACE,
        Optional.empty());
  }

  /// @throws SpiException naming the file and what is wrong with it
  static Kubeconfig of(KubeconfigFiles files) throws SpiException {
    KubeconfigEntry context = files.currentContext();
    KubeconfigEntry cluster = files.currentCluster();
    KubeconfigEntry user = files.currentUser();
    String server = server(cluster);
    Optional<String> proxy = proxy(cluster, server);
    Optional<String> ca = cluster.data("certificate-authority");
    if (user.content().object("auth-provider").isPresent()) {
      throw user.error("auth-provider is not supported; use exec");
    }
    Optional<ClientTls.Credentials> clientCertificate =
        user.clientCertificate(ClientTls.Credentials::new);
    Optional<AuthorizationHeader> authorization = AuthorizationHeader.of(user);
    ExecCredentialPlugin.Credentials pluginCredentials =
        clientCertificate.isPresent() || authorization.isPresent()
            ? ExecCredentialPlugin.Credentials.NONE
            : credentialsFromPlugin(user, cluster);
    return new Kubeconfig(
        server,
        proxy,
        tls(cluster, ca, clientCertificate.or(pluginCredentials::certificate)),
        cluster.text("tls-server-name"),
        ca,
        RequestCredentials.of(
            user,
            authorization
                .or(() -> pluginCredentials.token().map(AuthorizationHeader::bearer))
                .orElse(AuthorizationHeader.NONE)),
        context.text("namespace").orElse(DEFAULT_NAMESPACE),
        files.currentContextName());
  }

  private static String server(KubeconfigEntry cluster) throws SpiException {
    String server = cluster.text("server").orElse("");
    if (!server.startsWith("https://")) {
      throw cluster.error("the server's URL \"" + server + "\" does not start with https://");
    }
    try {
      if (HostAndPort.ofHttpsUrl(URI.create(server).toString()).isEmpty()) {
        throw cluster.error("server \"" + server + "\" is not a URL with a host and a valid port");
      }
    } catch (IllegalArgumentException e) {
      throw cluster.error("server \"" + server + "\" is not a URL");
    }
    return server.replaceAll("/+$", "");
  }

  private static Optional<String> proxy(KubeconfigEntry cluster, String server)
      throws SpiException {
    Optional<String> url = cluster.text("proxy-url");
    try {
      route(url, server);
    } catch (OutboundException e) {
      throw cluster.error("invalid proxy-url: " + e.message());
    }
    return url;
  }

  private static Optional<ProxyRoute> route(Optional<String> proxy, String server)
      throws OutboundException {
    return proxy.isEmpty()
        ? Optional.empty()
        : Optional.of(ProxyRoute.of(proxy.get(), address(server)));
  }

  private static InetSocketAddress address(String server) {
    return HostAndPort.ofHttpsUrl(server).orElseThrow().unresolved();
  }

  /// Returns the same settings for another server of the cluster.
  Kubeconfig at(String other) {
    return new Kubeconfig(other, proxy, tls, tlsServerName, ca, credentials, namespace, context);
  }

  /// @param timeout for the TCP connection, and again for the TLS handshake
  PersistentClient newClient(Duration timeout) {
    InetSocketAddress address = address(server);
    TlsParameters parameters =
        new TlsParameters(tls, tlsServerName.orElse(address.getHostString()))
            .withHttp2(true)
            .withHandshakeTimeout(timeout);
    try {
      String authority = URI.create(server).getRawAuthority().replaceFirst(".*@", "");
      return new PersistentClient(
              authority, Optional.of(parameters), () -> address, route(proxy, server))
          .through((target, _, cancellation) -> Dialer.DIRECT.dial(target, timeout, cancellation));
    } catch (OutboundException e) {
      throw new IllegalStateException("proxy-url was valid", e);
    }
  }

  private static ExecCredentialPlugin.Credentials credentialsFromPlugin(
      KubeconfigEntry user, KubeconfigEntry cluster) throws SpiException {
    return user.content().object("exec").isEmpty()
        ? ExecCredentialPlugin.Credentials.NONE
        : ExecCredentialPlugin.fetch(
            new KubeconfigEntry(
                user.file(), user.description() + ": exec", user.content().object("exec").get()),
            cluster);
  }

  private static TlsClient tls(
      KubeconfigEntry cluster,
      Optional<String> ca,
      Optional<ClientTls.Credentials> clientCertificate)
      throws SpiException {
    boolean unverified = cluster.flag("insecure-skip-tls-verify");
    if (unverified && ca.isPresent()) {
      throw cluster.error(
          "certificate-authority is not allowed together with insecure-skip-tls-verify");
    }
    try {
      return unverified
          ? TlsClient.unverified(clientCertificate)
          : TlsClient.verifying(ca, clientCertificate);
    } catch (SpiException e) {
      throw cluster.error(String.valueOf(e.getMessage()));
    }
  }

  /// Without credentials, which must not be logged.
  @Override
  public String toString() {
    return "Kubeconfig[" + server + "]";
  }
}
