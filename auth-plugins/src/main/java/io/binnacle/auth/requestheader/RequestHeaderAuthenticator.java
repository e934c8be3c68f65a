package io.binnacle.auth.requestheader;

import io.binnacle.spi.Checkable;
import io.binnacle.spi.Lifecycle;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.authentication.AuthenticationResult;
import io.binnacle.spi.authentication.Authenticator;
import io.binnacle.spi.authentication.ClientCertificateVerifier;
import io.binnacle.spi.authentication.Credentials;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.x509.DistinguishedName;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Authenticates the user whom a front proxy names in request headers. Ignores these headers from
/// clients without a certificate of the front proxies' CA. Thread-safe.
public final class RequestHeaderAuthenticator implements Authenticator, Lifecycle, Checkable {
  private static final Logger LOG = LoggerFactory.getLogger(RequestHeaderAuthenticator.class);

  /// @param clientCaFile the CA bundle for front proxy certificates
  /// @param allowedNames the common names allowed in front proxy certificates; empty allows any
  /// @param usernameHeaders the headers that contain the username; the first one present is used
  /// @param uidHeaders the headers that contain the user's UID; the first one present is used
  /// @param groupHeaders the headers that contain the user's groups; all are used
  /// @param extraHeadersPrefix the prefixes of headers that contain extra user attributes
  public record Configuration(
      Path clientCaFile,
      List<String> allowedNames,
      List<String> usernameHeaders,
      List<String> uidHeaders,
      List<String> groupHeaders,
      List<String> extraHeadersPrefix) {
    public Configuration {
      if (usernameHeaders.isEmpty()) {
        throw new IllegalArgumentException(
            "username-headers is required, for example X-Remote-User"
                + " (--requestheader-username-headers)");
      }
    }
  }

  private final Configuration configuration;
  private final PluginContext context;
  private final List<String> usernameHeaders;
  private final List<String> uidHeaders;
  private final List<String> groupHeaders;
  private final List<String> extraPrefixes;
  private volatile ClientCertificateVerifier proxies =
      presented -> {
        throw new IllegalStateException("the authenticator has not been started");
      };

  public RequestHeaderAuthenticator(Configuration configuration, PluginContext context) {
    this.configuration = configuration;
    this.context = context;
    this.usernameHeaders = lowerCase(configuration.usernameHeaders());
    this.uidHeaders = lowerCase(configuration.uidHeaders());
    this.groupHeaders = lowerCase(configuration.groupHeaders());
    this.extraPrefixes = lowerCase(configuration.extraHeadersPrefix());
  }

  private static List<String> lowerCase(List<String> names) {
    return names.stream().map(name -> name.strip().toLowerCase(Locale.ROOT)).toList();
  }

  @Override
  public void check() throws SpiException {
    context.clientCertificateVerifier(configuration.clientCaFile());
  }

  @Override
  public void start() throws SpiException {
    proxies = context.clientCertificateVerifier(configuration.clientCaFile());
    if (configuration.allowedNames().isEmpty()) {
      LOG.atWarn()
          .addKeyValue("authority", configuration.clientCaFile())
          .log(
              "any client with a certificate from the front proxy CA can act as any user; list the"
                  + " allowed proxies in --requestheader-allowed-names");
    }
  }

  @Override
  public Set<String> credentialHeaders() {
    Set<String> names = new HashSet<>(usernameHeaders);
    names.addAll(uidHeaders);
    names.addAll(groupHeaders);
    extraPrefixes.forEach(prefix -> names.add(prefix + "*"));
    return names;
  }

  @Override
  public AuthenticationResult authenticate(Credentials credentials) {
    Optional<String> name = firstValue(credentials, usernameHeaders);
    if (name.isEmpty() || credentials.presentedChain().isEmpty()) {
      return AuthenticationResult.noOpinion();
    }
    X509Certificate certificate = credentials.presentedChain().getFirst();
    try {
      proxies.verify(credentials.presentedChain());
    } catch (SpiException e) {
      LOG.atWarn()
          .addKeyValue("peer", credentials.peer().getHostAddress())
          .addKeyValue("reason", e.getMessage())
          .log("ignoring the user identity headers because the client is not a front proxy");
      return AuthenticationResult.noOpinion();
    }
    String proxy = DistinguishedName.subjectOf(certificate).commonName();
    if (!configuration.allowedNames().isEmpty() && !configuration.allowedNames().contains(proxy)) {
      return new AuthenticationResult.Rejected(
          "x509: subject with cn=" + proxy + " is not in the allowed list");
    }
    List<String> groups =
        groupHeaders.stream()
            .flatMap(header -> values(credentials, header).stream())
            .filter(group -> !group.isEmpty())
            .toList();
    return new AuthenticationResult.Authenticated(
        new UserInfo(
            name.get(),
            firstValue(credentials, uidHeaders).orElse(""),
            groups,
            extra(credentials)));
  }

  private static List<String> values(Credentials credentials, String header) {
    return credentials.headers().getOrDefault(header, List.of());
  }

  /// Returns the value of the first of these headers that has one.
  private static Optional<String> firstValue(Credentials credentials, List<String> headers) {
    return headers.stream()
        .flatMap(header -> values(credentials, header).stream().limit(1))
        .filter(value -> !value.isEmpty())
        .findFirst();
  }

  private Map<String, List<String>> extra(Credentials credentials) {
    Map<String, List<String>> extra = new TreeMap<>();
    for (String prefix : extraPrefixes) {
      credentials
          .headers()
          .forEach(
              (header, values) -> {
                if (header.startsWith(prefix)) {
                  extra
                      .computeIfAbsent(
                          unescape(header.substring(prefix.length())), _ -> new ArrayList<>())
                      .addAll(values);
                }
              });
    }
    return extra;
  }

  /// Keys have characters that names of headers cannot have, such as slashes, escaped as in URLs.
  private static String unescape(String key) {
    try {
      return URLDecoder.decode(key.replace("+", "%2B"), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException notEscaped) {
      return key;
    }
  }
}
