package io.binnacle.settings;

import static io.binnacle.settings.Setting.flag;
import static io.binnacle.settings.SettingType.DURATION_FROM_ZERO;
import static io.binnacle.settings.SettingType.FILE;
import static io.binnacle.settings.SettingType.NAMES;
import static io.binnacle.settings.SettingType.OFF;
import static io.binnacle.settings.SettingType.ON;
import static io.binnacle.settings.SettingType.list;
import static io.binnacle.settings.SettingType.repeated;
import static io.binnacle.settings.SettingType.text;

import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Selects the authenticators. Most flags of kube-apiserver for authentication enable one
/// authenticator, and set a key in its section.
public final class AuthenticatorSettings {
  private static final String ANONYMOUS = "anonymous";
  private static final String CLIENT_CERTIFICATE = "client-certificate";
  private static final String OIDC = "oidc";

  /// The order in which authenticators are called, unless the configuration names another: that of
  /// kube-apiserver.
  private static final List<String> ORDER =
      List.of(
          "request-header",
          CLIENT_CERTIFICATE,
          "password-file",
          "token-file",
          "service-account",
          "bootstrap-token",
          OIDC,
          "token-webhook",
          ANONYMOUS);

  private static final List<String> ENABLED_BY_DEFAULT =
      List.of(CLIENT_CERTIFICATE, "service-account");

  /// A flag that stands for a key in the section of an authenticator.
  ///
  /// @param enables whether the flag alone enables the authenticator
  private record Flag(Setting<?> setting, String authenticator, String key, boolean enables) {
    static Flag enabling(Setting<?> setting, String authenticator, String key) {
      return new Flag(setting, authenticator, key, /* enables= */ true);
    }

    static Flag detail(Setting<?> setting, String authenticator, String key) {
      return new Flag(setting, authenticator, key, /* enables= */ false);
    }
  }

  public final Setting<List<String>> authenticators =
      flag(Topic.AUTHENTICATION, "authenticators", NAMES)
          .help(
              "Authenticators to try, in order: * (client-certificate and service-account), NAME or"
                  + " -NAME. Defaults to *. Other authentication flags add their own authenticators.");
  public final Setting<Path> tokenAuthFile =
      flag(Topic.AUTHENTICATION, "token-auth-file", FILE)
          .help("File of static tokens. Each line is token,user,uid,\"group1,group2\".");
  public final Setting<Path> clientCaFile =
      flag(Topic.AUTHENTICATION, "client-ca-file", FILE)
          .help("CA bundle for client certificates, trusted in addition to the cluster CA.");
  public final Setting<Boolean> anonymousAuth =
      flag(Topic.AUTHENTICATION, "anonymous-auth", ON)
          .help("Accept requests without credentials as the user system:anonymous.");
  private final Setting<Path> basicAuthFile =
      flag(Topic.AUTHENTICATION, "basic-auth-file", FILE)
          .help("File of static passwords. Each line is password,user,uid,\"group1,group2\".");
  public final Setting<Boolean> bootstrapTokenAuth =
      flag(Topic.AUTHENTICATION, "enable-bootstrap-token-auth", OFF)
          .help("Accept bootstrap tokens, which are Secrets in kube-system.");
  public final Setting<Path> configFile =
      flag(Topic.AUTHENTICATION, "authentication-config", FILE)
          .help(
              "AuthenticationConfiguration file for JWT issuers and anonymous access. Cannot be"
                  + " combined with the OIDC flags.");
  private final Setting<String> oidcIssuerUrl =
      flag(Topic.OIDC, "oidc-issuer-url", text("URL"))
          .help("HTTPS URL of the OpenID Connect (OIDC) provider. Requires --oidc-client-id.");
  private final Setting<String> oidcClientId =
      flag(Topic.OIDC, "oidc-client-id", text("ID"))
          .help("Client ID that tokens must have as their audience.");
  public final Setting<Path> oidcCaFile =
      flag(Topic.OIDC, "oidc-ca-file", FILE)
          .help("CA bundle for the provider's certificate. Defaults to Java's trusted CAs.");
  private final Setting<String> oidcUsernameClaim =
      flag(Topic.OIDC, "oidc-username-claim", text("CLAIM"))
          .help("Claim to use as the username. Defaults to \"sub\".");
  private final Setting<String> oidcUsernamePrefix =
      flag(Topic.OIDC, "oidc-username-prefix", text("PREFIX"))
          .help(
              "Prefix for usernames; \"-\" disables it. Defaults to the issuer URL followed by"
                  + " \"#\", or to no prefix if the username claim is \"email\".");
  private final Setting<String> oidcGroupsClaim =
      flag(Topic.OIDC, "oidc-groups-claim", text("CLAIM"))
          .help("Claim to use as the user's groups.");
  private final Setting<String> oidcGroupsPrefix =
      flag(Topic.OIDC, "oidc-groups-prefix", text("PREFIX")).help("Prefix for group names.");
  private final Setting<List<String>> oidcSigningAlgs =
      flag(Topic.OIDC, "oidc-signing-algs", NAMES)
          .help("Accepted signing algorithms. Defaults to RS256.");
  private final Setting<List<String>> oidcRequiredClaim =
      flag(Topic.OIDC, "oidc-required-claim", repeated("CLAIM=VALUE"))
          .help("Claim and value that tokens must contain.");
  public final Setting<Path> webhookConfigFile =
      flag(Topic.AUTHENTICATION, "authentication-token-webhook-config-file", FILE)
          .help("Kubeconfig of the token authentication webhook.");
  private final Setting<String> webhookVersion =
      flag(
              Topic.AUTHENTICATION,
              "authentication-token-webhook-version",
              text("VERSION").orElse("v1beta1"))
          .help("TokenReview version to send to the webhook: v1 or v1beta1.");
  private final Setting<Duration> webhookCacheTtl =
      flag(
              Topic.AUTHENTICATION,
              "authentication-token-webhook-cache-ttl",
              DURATION_FROM_ZERO.orElse("2m"))
          .help("How long to cache the webhook's responses; 0 disables the cache.");
  public final Setting<Path> proxyClientCaFile =
      flag(Topic.AUTHENTICATION, "requestheader-client-ca-file", FILE)
          .help("CA bundle for front proxies, which pass the user's identity in request headers.");
  private final Setting<List<String>> proxyAllowedNames =
      flag(Topic.AUTHENTICATION, "requestheader-allowed-names", NAMES)
          .help("Common names allowed in front proxy certificates. If unset, any name is allowed.");
  private final Setting<List<String>> proxyUsernameHeaders =
      flag(Topic.AUTHENTICATION, "requestheader-username-headers", NAMES)
          .help("Headers that contain the username, such as X-Remote-User.");
  private final Setting<List<String>> proxyUidHeaders =
      flag(Topic.AUTHENTICATION, "requestheader-uid-headers", NAMES)
          .help("Headers that contain the user's UID, such as X-Remote-Uid.");
  private final Setting<List<String>> proxyGroupHeaders =
      flag(Topic.AUTHENTICATION, "requestheader-group-headers", NAMES)
          .help("Headers that contain the user's groups, such as X-Remote-Group.");
  private final Setting<List<String>> proxyExtraHeadersPrefix =
      flag(Topic.AUTHENTICATION, "requestheader-extra-headers-prefix", list("PREFIXES"))
          .help("Prefixes of headers that contain extra user attributes, such as X-Remote-Extra-.");

  AuthenticatorSettings() {}

  /// A method, because one of the settings is declared after this group.
  private List<Flag> flags() {
    return List.of(
        Flag.enabling(tokenAuthFile, "token-file", "file"),
        Flag.enabling(basicAuthFile, "password-file", "file"),
        Flag.enabling(configFile, OIDC, "config-file"),
        Flag.enabling(oidcIssuerUrl, OIDC, "issuer-url"),
        Flag.enabling(oidcClientId, OIDC, "client-id"),
        Flag.enabling(oidcCaFile, OIDC, "ca-file"),
        Flag.enabling(oidcUsernameClaim, OIDC, "username-claim"),
        Flag.enabling(oidcUsernamePrefix, OIDC, "username-prefix"),
        Flag.enabling(oidcGroupsClaim, OIDC, "groups-claim"),
        Flag.enabling(oidcGroupsPrefix, OIDC, "groups-prefix"),
        Flag.enabling(oidcSigningAlgs, OIDC, "signing-algs"),
        Flag.enabling(oidcRequiredClaim, OIDC, "required-claims"),
        Flag.enabling(webhookConfigFile, "token-webhook", "config-file"),
        Flag.detail(webhookVersion, "token-webhook", "version"),
        Flag.detail(webhookCacheTtl, "token-webhook", "cache-ttl"),
        Flag.enabling(proxyClientCaFile, "request-header", "client-ca-file"),
        Flag.detail(proxyAllowedNames, "request-header", "allowed-names"),
        Flag.detail(proxyUsernameHeaders, "request-header", "username-headers"),
        Flag.detail(proxyUidHeaders, "request-header", "uid-headers"),
        Flag.detail(proxyGroupHeaders, "request-header", "group-headers"),
        Flag.detail(proxyExtraHeadersPrefix, "request-header", "extra-headers-prefix"),
        Flag.detail(Setting.SERVICE_ACCOUNTS.lookup, "service-account", "lookup"),
        Flag.detail(configFile, ANONYMOUS, "config-file"));
  }

  /// Returns the enabled authenticators in the order in which they are called. The configuration
  /// may name them; those that only flags enable come after them, and before `anonymous`.
  ///
  /// @throws ConfigurationException naming a flag that contradicts another or lacks one
  public List<ExtensionChoice> read(Configuration configuration) throws ConfigurationException {
    checkOidc(configuration);
    NameList list = new NameList(configuration.list(authenticators));
    list.requireKnownRemovals(configuration, authenticators, ORDER);
    List<String> named = list.select(ENABLED_BY_DEFAULT);
    if (named.contains(ANONYMOUS) && !configuration.isTrue(anonymousAuth)) {
      throw configuration.error(
          anonymousAuth,
          "cannot be false while "
              + configuration.sourceOf(authenticators)
              + " includes anonymous");
    }
    List<String> names = new ArrayList<>(named);
    for (String name : ORDER) {
      boolean isEnabledByFlag = isEnabledByFlag(configuration, name);
      if (list.removed().contains(name)) {
        if (isEnabledByFlag && !name.equals(ANONYMOUS)) {
          throw configuration.error(
              authenticators,
              "removes " + name + ", which another flag enables; remove one of them");
        }
      } else if (!names.contains(name)
          && (isEnabledByFlag || (list.items().isEmpty() && ENABLED_BY_DEFAULT.contains(name)))) {
        boolean anonymousIsLast = !names.isEmpty() && names.getLast().equals(ANONYMOUS);
        names.add(anonymousIsLast ? names.size() - 1 : names.size(), name);
      }
    }
    if (!names.contains(CLIENT_CERTIFICATE) && !list.removed().contains(CLIENT_CERTIFICATE)) {
      throw configuration.error(
          authenticators,
          "lacks client-certificate, so admin.kubeconfig and Binnacle's commands would stop working; add \"*\" to keep the defaults, or -client-certificate if you intend that");
    }
    List<ExtensionChoice> choices = new ArrayList<>();
    for (String name : names) {
      choices.add(choice(configuration, name));
    }
    return choices;
  }

  private boolean isEnabledByFlag(Configuration configuration, String name) {
    return switch (name) {
      // A configuration file may have its own settings for anonymous requests.
      case ANONYMOUS ->
          !overrulesAnonymous(configuration)
              && (configuration.isTrue(anonymousAuth) || configuration.isSet(configFile));
      case CLIENT_CERTIFICATE -> configuration.isSet(clientCaFile);
      case "service-account" ->
          configuration.isSet(Setting.SERVICE_ACCOUNTS.signingKeyFile)
              || configuration.isSet(Setting.SERVICE_ACCOUNTS.keyFile);
      case "bootstrap-token" -> configuration.isTrue(bootstrapTokenAuth);
      default -> firstEnablingFlag(configuration, name, List.of()).isPresent();
    };
  }

  private Optional<Setting<?>> firstEnablingFlag(
      Configuration configuration, String authenticator, List<Setting<?>> ignored) {
    for (Flag flag : flags()) {
      if (flag.enables()
          && flag.authenticator().equals(authenticator)
          && configuration.isSet(flag.setting())
          && !ignored.contains(flag.setting())) {
        return Optional.of(flag.setting());
      }
    }
    return Optional.empty();
  }

  /// Whether anonymous requests are refused although `--anonymous-auth` is true, as kube-apiserver
  /// does with `AlwaysAllow`: anybody could do everything. Who wants that names the authenticator,
  /// or configures it in the AuthenticationConfiguration.
  public boolean overrulesAnonymous(Configuration configuration) {
    return configuration.isTrue(anonymousAuth)
        && Setting.AUTHORIZATION.allowsAlways(configuration)
        && !configuration.list(authenticators).contains(ANONYMOUS)
        && YamlSettingFile.contentOf(configuration, configFile)
            .flatMap(content -> content.object(ANONYMOUS))
            .isEmpty();
  }

  private void checkOidc(Configuration configuration) throws ConfigurationException {
    Optional<Setting<?>> first = firstEnablingFlag(configuration, OIDC, List.of(configFile));
    if (first.isEmpty()) {
      return;
    }
    String source = configuration.sourceOf(first.get());
    if (configuration.isSet(configFile)) {
      throw new ConfigurationException(
          source, "cannot be set together with " + configuration.sourceOf(configFile));
    }
    if (!configuration.isSet(oidcIssuerUrl) || !configuration.isSet(oidcClientId)) {
      throw new ConfigurationException(
          source, "needs " + oidcIssuerUrl.flag() + " and " + oidcClientId.flag() + " together");
    }
  }

  private ExtensionChoice choice(Configuration configuration, String name)
      throws ConfigurationException {
    ExtensionChoice choice =
        configuration.choice(ExtensionPoint.AUTHENTICATION, name, authenticators);
    ObjectValue section = choice.section();
    String source = choice.chosenBy();
    for (Flag flag : flags()) {
      if (flag.authenticator().equals(name) && configuration.isSet(flag.setting())) {
        Value value =
            flag.setting() == oidcRequiredClaim
                ? requiredClaims(configuration)
                : configuration.sectionValue(flag.setting());
        section = section.with(flag.key(), value);
        source = flag.enables() ? configuration.sourceOf(flag.setting()) : source;
      }
    }
    // `true` is explicit only as a command-line flag: a file made by `config print` has the default
    // too.
    boolean isAnonymousExplicit =
        configuration.isSet(anonymousAuth)
            && (!configuration.isTrue(anonymousAuth) || configuration.isFlag(anonymousAuth));
    if (name.equals(ANONYMOUS) && isAnonymousExplicit && configuration.isSet(configFile)) {
      section = section.with("enabled", Value.of(configuration.isTrue(anonymousAuth)));
    }
    return new ExtensionChoice(choice.name(), section, choice.path(), source);
  }

  /// Returns the members that the flag lists as `CLAIM=VALUE`.
  private ObjectValue requiredClaims(Configuration configuration) throws ConfigurationException {
    ObjectValue claims = ObjectValue.empty();
    for (String claim : configuration.list(oidcRequiredClaim)) {
      int end = claim.indexOf('=');
      if (end <= 0) {
        throw configuration.error(oidcRequiredClaim, "\"" + claim + "\" is not CLAIM=VALUE");
      }
      claims = claims.with(claim.substring(0, end), Value.of(claim.substring(end + 1)));
    }
    return claims;
  }
}
