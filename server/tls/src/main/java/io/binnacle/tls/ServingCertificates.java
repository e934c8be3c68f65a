package io.binnacle.tls;

import io.binnacle.apimachinery.cache.LruMap;
import java.net.InetAddress;
import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/// Chooses the server's certificate for each connection by the name that the client asks for (SNI).
/// The certificates may change at any time. Thread-safe.
public final class ServingCertificates extends X509ExtendedKeyManager {
  /// The name for which a server always presents the certificate of the cluster's own CA.
  /// kube-apiserver uses the same name for its requests to itself.
  public static final String OWN_NAME = "apiserver-loopback-client";

  private static final int MAX_CHOSEN = 256;
  private static final String LOCAL_ADDRESS = "io.binnacle.localAddress";

  private final Supplier<ServingIdentity> standard;
  private final List<NamedIdentity> named;
  private final Supplier<ServingIdentity> own;

  /// The chosen certificates by their aliases: the TLS engine asks for a certificate and its key
  /// separately, and must get those that belong together.
  private final Map<String, ServingIdentity> chosen =
      Collections.synchronizedMap(new LruMap<>(MAX_CHOSEN));

  /// A certificate for clients that ask for certain names.
  ///
  /// @param names the names, also wildcards such as `*.example.com` and IP addresses; empty for the
  ///   host names in the certificate
  public record NamedIdentity(Supplier<ServingIdentity> identity, List<String> names) {
    public NamedIdentity {
      names = names.stream().map(name -> name.toLowerCase(Locale.ROOT)).toList();
    }
  }

  /// @param standard the certificate for clients that ask for no name, or for an unknown one
  /// @param named the certificates for other names, the preferred one first
  /// @param own the certificate from the server's own CA, for names that `standard` lacks
  public ServingCertificates(
      Supplier<ServingIdentity> standard,
      List<NamedIdentity> named,
      Supplier<ServingIdentity> own) {
    this.standard = standard;
    this.named = List.copyOf(named);
    this.own = own;
  }

  /// Returns a key manager that always presents one certificate.
  public static ServingCertificates of(ServingIdentity identity) {
    return new ServingCertificates(() -> identity, List.of(), () -> identity);
  }

  /// Records the address that the client of a new engine has connected to, which selects the
  /// certificate if the client requests no name.
  public static void setLocalAddress(SSLEngine engine, InetAddress address) {
    // Until the handshake ends, the engine has a session of its own that no other engine shares.
    engine.getSession().putValue(LOCAL_ADDRESS, address);
  }

  private ServingIdentity chooseByAddress(InetAddress local) {
    return named.stream()
        .filter(entry -> entry.names().stream().anyMatch(name -> isLiteralOf(local, name)))
        .findFirst()
        .map(NamedIdentity::identity)
        .orElse(standard)
        .get();
  }

  private static boolean isLiteralOf(InetAddress address, String name) {
    try {
      return InetAddress.ofLiteral(name).equals(address);
    } catch (IllegalArgumentException hostName) {
      return false;
    }
  }

  /// Returns the certificate for a name, as kube-apiserver chooses it: names in the configuration
  /// come before those in certificates, and exact names before wildcards.
  ServingIdentity choose(Optional<String> requestedName) {
    if (requestedName.isEmpty()) {
      return standard.get();
    }
    String name = requestedName.get().toLowerCase(Locale.ROOT);
    String wildcard = "*" + name.substring(Math.max(0, name.indexOf('.')));
    return findNamed(name)
        .or(() -> findNamed(wildcard))
        .orElseGet(
            () -> {
              Set<String> wanted = Set.of(name, wildcard);
              boolean preferOwn = !hasName(standard, wanted) && hasName(own, wanted);
              return (preferOwn ? own : standard).get();
            });
  }

  private static boolean hasName(Supplier<ServingIdentity> identity, Set<String> names) {
    return CertificateNames.hosts(identity.get().certificate()).stream().anyMatch(names::contains);
  }

  private Optional<ServingIdentity> findNamed(String name) {
    return named.stream()
        .filter(entry -> entry.names().contains(name))
        .findFirst()
        .or(
            () ->
                named.stream()
                    .filter(entry -> entry.names().isEmpty())
                    .filter(entry -> hasName(entry.identity(), Set.of(name)))
                    .findFirst())
        .map(entry -> entry.identity().get());
  }

  /// @return the alias; null if the certificate's key is of another type, which makes the engine
  ///   ask for the next type
  private @Nullable String alias(String keyType, ServingIdentity identity) {
    if (!identity.certificate().getPublicKey().getAlgorithm().equals(keyType)) {
      return null;
    }
    String alias =
        identity.certificate().getSerialNumber().toString(16)
            + "-"
            + Integer.toHexString(identity.certificate().hashCode());
    chosen.put(alias, identity);
    return alias;
  }

  private static Optional<String> requestedName(@Nullable SSLSession session) {
    if (session instanceof ExtendedSSLSession extended) {
      for (SNIServerName name : extended.getRequestedServerNames()) {
        if (name instanceof SNIHostName host) {
          return Optional.of(host.getAsciiName());
        }
      }
    }
    return Optional.empty();
  }

  @Override
  public @Nullable String chooseEngineServerAlias(
      String keyType, Principal @Nullable [] issuers, SSLEngine engine) {
    Optional<String> name = requestedName(engine.getHandshakeSession());
    return name.isEmpty()
            && engine.getSession().getValue(LOCAL_ADDRESS) instanceof InetAddress local
        ? alias(keyType, chooseByAddress(local))
        : alias(keyType, choose(name));
  }

  @Override
  public @Nullable String chooseServerAlias(
      String keyType, Principal @Nullable [] issuers, Socket socket) {
    SSLSession session = socket instanceof SSLSocket tls ? tls.getHandshakeSession() : null;
    return alias(keyType, choose(requestedName(session)));
  }

  @Override
  public X509Certificate @Nullable [] getCertificateChain(String alias) {
    ServingIdentity identity = chosen.get(alias);
    return identity == null ? null : identity.chain().toArray(X509Certificate[]::new);
  }

  @Override
  public @Nullable PrivateKey getPrivateKey(String alias) {
    ServingIdentity identity = chosen.get(alias);
    return identity == null ? null : identity.key();
  }

  @Override
  public String @Nullable [] getServerAliases(String keyType, Principal @Nullable [] issuers) {
    return null;
  }

  @Override
  public String @Nullable [] getClientAliases(String keyType, Principal @Nullable [] issuers) {
    return null;
  }

  @Override
  public @Nullable String chooseClientAlias(
      String[] keyTypes, Principal @Nullable [] issuers, Socket socket) {
    return null;
  }
}
