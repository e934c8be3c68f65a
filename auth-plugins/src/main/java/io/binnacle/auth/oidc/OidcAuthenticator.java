package io.binnacle.auth.oidc;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.apimachinery.metrics.ConfigurationMetrics;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.auth.Jwt;
import io.binnacle.spi.Checkable;
import io.binnacle.spi.Lifecycle;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.authentication.AuthenticationResult;
import io.binnacle.spi.authentication.Authenticator;
import io.binnacle.spi.authentication.Credentials;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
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
public final class OidcAuthenticator implements Authenticator, Lifecycle, Checkable {
  private static final int MAX_ISSUERS = 64;
  private static final String INVALID = "invalid authentication configuration: ";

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

  public OidcAuthenticator(OidcConfiguration configuration, PluginContext context) {
    this.configuration = configuration;
    this.context = context;
    this.configurationMetrics =
        new ConfigurationMetrics(
            context.kubernetesMeters(), context.clock(), "authentication", context.serverId());
  }

  @Override
  public void check() throws SpiException {
    load();
  }

  @Override
  public void start() throws SpiException {
    if (configuration.files().isEmpty()) {
      Loaded configured = load();
      loaded = () -> configured;
    } else {
      loaded = context.watchFiles(configuration.files(), this::loadAndCount);
    }
    loaded.get().byIssuer().values().forEach(each -> each.verifier().provider().startDiscovery());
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
      FieldError error =
          FieldError.forbidden("anonymous", "changed from initial configuration file");
      throw SpiException.misconfigured(INVALID + error);
    }
    for (JwtAuthenticator authenticator : changed.byIssuer().values()) {
      authenticator.verifier().provider().keys(); // Fails if the issuer is unreachable.
    }
    return changed;
  }

  private Loaded load() throws SpiException {
    ObjectValue content = configuration.read(context);
    List<FieldError> errors = new ArrayList<>();
    ValidatedField file = ValidatedField.root(content, errors);
    ValidatedField jwt = file.field("jwt");
    if (jwt.size() > MAX_ISSUERS) {
      jwt.reportTooMany(MAX_ISSUERS);
      throwIfAny(errors);
    }
    JwtAuthenticatorCompiler compiler =
        new JwtAuthenticatorCompiler(context, context.tokenTrust().issuers());
    List<ClaimRules> rules = new ArrayList<>();
    Set<String> urls = new HashSet<>();
    Set<String> discoveryUrls = new HashSet<>();
    for (ValidatedField entry : jwt.items()) {
      rules.add(compiler.compile(entry));
      entry.field("issuer", "url").requireUnique(urls);
      if (!entry.field("issuer", "discoveryURL").isEmpty()) {
        entry.field("issuer", "discoveryURL").requireUnique(discoveryUrls);
      }
    }
    checkAnonymous(file.field("anonymous"));
    throwIfAny(errors);
    Map<String, JwtAuthenticator> byIssuer = new HashMap<>();
    for (int i = 0; i < rules.size(); i++) {
      ValidatedField issuer = jwt.items().get(i).field("issuer");
      String url = issuer.field("url").text();
      byIssuer.put(
          url,
          JwtAuthenticator.of(
              issuer, rules.get(i), configuration.algorithms(), context, issuerMetrics(url)));
    }
    return new Loaded(HashTables.copyOf(byIssuer), content.object("anonymous"));
  }

  private IssuerMetrics issuerMetrics(String issuer) {
    return metricsByIssuer.computeIfAbsent(issuer, url -> new IssuerMetrics(context, url));
  }

  private static void checkAnonymous(ValidatedField anonymous) {
    ValidatedField conditions = anonymous.field("conditions");
    if (!anonymous.field("enabled").isTrue() && !conditions.isEmpty()) {
      conditions.reportInvalid(
          "enabled should be set to true when conditions are defined",
          conditions.items().stream()
              .map(condition -> "{\"Path\":\"" + condition.field("path").text() + "\"}")
              .collect(Collectors.joining(",", "[", "]")));
    }
  }

  private void throwIfAny(List<FieldError> errors) throws SpiException {
    if (!errors.isEmpty()) {
      throw SpiException.misconfigured(
          configuration.messagePrefix() + INVALID + FieldError.aggregate(errors));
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
