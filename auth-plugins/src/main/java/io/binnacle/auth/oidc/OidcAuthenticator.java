package io.binnacle.auth.oidc;

import io.binnacle.apimachinery.metrics.ConfigurationMetrics;
import io.binnacle.auth.Jwt;
import io.binnacle.spi.Checkable;
import io.binnacle.spi.Lifecycle;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.authentication.AuthenticationResult;
import io.binnacle.spi.authentication.Authenticator;
import io.binnacle.spi.authentication.Credentials;
import io.binnacle.spi.authentication.TokenTrust;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Authenticates users by the tokens of all configured issuers. Thread-safe.
final class OidcAuthenticator implements Authenticator, Lifecycle, Checkable {
  private static final int MAX_ISSUERS = 64;

  private final OidcConfiguration configuration;
  private final PluginContext context;
  private final ConfigurationMetrics configurationMetrics;
  private final Map<String, IssuerMetrics> metricsByIssuer = new ConcurrentHashMap<>();
  private volatile Supplier<Loaded> loaded = () -> Loaded.NONE;

  /// The configuration that was loaded at the start; empty before.
  private volatile Optional<Loaded> initial = Optional.empty();

  /// A loaded configuration.
  ///
  /// @param byIssuer the authenticators by the URLs of their issuers
  private record Loaded(Map<String, JwtAuthenticator> byIssuer, Optional<ObjectValue> anonymous) {
    static final Loaded NONE = new Loaded(Map.of(), Optional.empty());
  }

  OidcAuthenticator(OidcConfiguration configuration, PluginContext context) {
    this.configuration = configuration;
    this.context = context;
    this.configurationMetrics =
        new ConfigurationMetrics(
            context.kubernetesMeters(), context.clock(), "authentication", context.serverId());
  }

  @Override
  public void check() throws SpiException {
    var _ = load();
  }

  @Override
  public void start() throws SpiException {
    if (configuration.files().isEmpty()) {
      Loaded configured = load();
      loaded = () -> configured;
    } else {
      loaded = context.watchFiles(configuration.files(), this::loadAndCount);
    }
  }

  private Loaded loadAndCount() throws SpiException {
    if (initial.isEmpty()) {
      Loaded first = load();
      initial = Optional.of(first);
      recordConfiguration();
      return first;
    }
    try {
      Loaded changed = reload(initial.get());
      recordConfiguration();
      configurationMetrics.countReload(/* success= */ true);
      return changed;
    } catch (SpiException e) {
      configurationMetrics.countReload(/* success= */ false);
      throw e;
    }
  }

  private void recordConfiguration() throws SpiException {
    configuration.content().ifPresent(configurationMetrics::setConfiguration);
  }

  /// Loads a changed file. Unlike at the start, all providers must be reachable, so that a wrong
  /// configuration does not replace a working one.
  private Loaded reload(Loaded first) throws SpiException {
    Loaded changed = load();
    if (!changed.anonymous().equals(first.anonymous())) {
      FieldErrors errors = new FieldErrors();
      errors.forbidden("anonymous", "changed from initial configuration file");
      errors.throwIfAny();
    }
    for (JwtAuthenticator authenticator : changed.byIssuer().values()) {
      var _ = authenticator.verifier().provider().keys();
    }
    return changed;
  }

  private Loaded load() throws SpiException {
    AuthenticationConfiguration parsed = configuration.read(context);
    List<AuthenticationConfiguration.JwtConfiguration> jwt = parsed.jwt();
    FieldErrors errors = new FieldErrors();
    if (jwt.size() > MAX_ISSUERS) {
      errors.tooMany("jwt", jwt.size(), MAX_ISSUERS);
      throwIfAny(errors);
    }
    JwtAuthenticatorCompiler compiler =
        new JwtAuthenticatorCompiler(
            context, context.tokenTrust().map(TokenTrust::issuers).orElse(List.of()), errors);
    Map<String, ClaimRules> rules = new HashMap<>();
    Set<String> discoveryUrls = new HashSet<>();
    for (int i = 0; i < jwt.size(); i++) {
      AuthenticationConfiguration.Issuer issuer = jwt.get(i).issuer();
      String path = "jwt[" + i + "]";
      if (rules.put(issuer.url(), compiler.compile(jwt.get(i), path)) != null) {
        errors.duplicate(path + ".issuer.url", issuer.url());
      }
      if (!issuer.discoveryUrl().isEmpty() && !discoveryUrls.add(issuer.discoveryUrl())) {
        errors.duplicate(path + ".issuer.discoveryURL", issuer.discoveryUrl());
      }
    }
    parsed
        .anonymous()
        .filter(anonymous -> !anonymous.flag("enabled"))
        .filter(anonymous -> !anonymous.items("conditions").isEmpty())
        .ifPresent(
            anonymous ->
                errors.invalidJson(
                    "anonymous.conditions",
                    anonymous.items("conditions").stream()
                        .map(OidcAuthenticator::conditionText)
                        .collect(Collectors.joining(",", "[", "]")),
                    "enabled should be set to true when conditions are defined"));
    throwIfAny(errors);
    Map<String, JwtAuthenticator> byIssuer = new HashMap<>();
    for (AuthenticationConfiguration.JwtConfiguration entry : jwt) {
      String url = entry.issuer().url();
      ClaimRules compiled = rules.get(url);
      if (compiled != null) {
        byIssuer.put(
            url,
            JwtAuthenticator.of(
                entry, compiled, configuration.algorithms(), context, issuerMetrics(url)));
      }
    }
    return new Loaded(Map.copyOf(byIssuer), parsed.anonymous());
  }

  private IssuerMetrics issuerMetrics(String issuer) {
    return metricsByIssuer.computeIfAbsent(issuer, url -> new IssuerMetrics(context, url));
  }

  /// Returns a condition as kube-apiserver shows it.
  private static String conditionText(Value condition) {
    String path = condition instanceof ObjectValue found ? found.text("path").orElse("") : "";
    return "{\"Path\":\"" + path + "\"}";
  }

  private void throwIfAny(FieldErrors errors) throws SpiException {
    try {
      errors.throwIfAny();
    } catch (SpiException e) {
      throw SpiException.misconfigured(configuration.messagePrefix() + e.getMessage());
    }
  }

  @Override
  public AuthenticationResult authenticate(Credentials credentials) throws SpiException {
    Map<String, JwtAuthenticator> byIssuer = loaded.get().byIssuer();
    if (credentials.bearerToken().isEmpty() || byIssuer.isEmpty()) {
      return AuthenticationResult.noOpinion();
    }
    Optional<Jwt> token = Jwt.parse(credentials.bearerToken().get());
    Optional<JwtAuthenticator> authenticator =
        token.map(IdTokenVerifier::untrustedIssuer).map(byIssuer::get);
    return authenticator.isEmpty()
        ? AuthenticationResult.noOpinion()
        : authenticator.get().authenticate(token.orElseThrow());
  }
}
