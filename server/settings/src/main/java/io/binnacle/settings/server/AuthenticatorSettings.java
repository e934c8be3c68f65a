package io.binnacle.settings.server;

import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Selects the authenticators that the configuration enables. Most flags of kube-apiserver for
/// authentication enable one authenticator, and set a key in its section.
public final class AuthenticatorSettings {
  private static final String ANONYMOUS = "anonymous";
  private static final String OIDC = "oidc";

  /// The order in which authenticators are called, unless the configuration names another: that of
  /// kube-apiserver.
  private static final List<String> ORDER =
      List.of(
          "request-header",
          "client-certificate",
          "password-file",
          "token-file",
          "service-account",
          "bootstrap-token",
          OIDC,
          "token-webhook",
          ANONYMOUS);

  private static final Set<String> ENABLED_BY_DEFAULT =
      Set.of("client-certificate", "service-account");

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

    /// Returns the value for the section.
    Value value(Configuration configuration) throws ConfigurationException {
      return setting == Setting.OIDC_REQUIRED_CLAIM
          ? claims(configuration)
          : configuration.sectionValue(setting);
    }

    /// Returns the members that a flag lists as `CLAIM=VALUE`.
    private ObjectValue claims(Configuration configuration) throws ConfigurationException {
      ObjectValue claims = ObjectValue.empty();
      for (String claim : configuration.list(Setting.OIDC_REQUIRED_CLAIM)) {
        int end = claim.indexOf('=');
        if (end <= 0) {
          throw configuration.error(setting, "\"" + claim + "\" is not CLAIM=VALUE");
        }
        claims = claims.with(claim.substring(0, end), Value.of(claim.substring(end + 1)));
      }
      return claims;
    }
  }

  private static final List<Flag> FLAGS =
      List.of(
          Flag.enabling(Setting.TOKEN_AUTH_FILE, "token-file", "file"),
          Flag.enabling(Setting.BASIC_AUTH_FILE, "password-file", "file"),
          Flag.enabling(Setting.AUTHENTICATION_CONFIG, OIDC, "config-file"),
          Flag.enabling(Setting.OIDC_ISSUER_URL, OIDC, "issuer-url"),
          Flag.enabling(Setting.OIDC_CLIENT_ID, OIDC, "client-id"),
          Flag.enabling(Setting.OIDC_CA_FILE, OIDC, "ca-file"),
          Flag.enabling(Setting.OIDC_USERNAME_CLAIM, OIDC, "username-claim"),
          Flag.enabling(Setting.OIDC_USERNAME_PREFIX, OIDC, "username-prefix"),
          Flag.enabling(Setting.OIDC_GROUPS_CLAIM, OIDC, "groups-claim"),
          Flag.enabling(Setting.OIDC_GROUPS_PREFIX, OIDC, "groups-prefix"),
          Flag.enabling(Setting.OIDC_SIGNING_ALGS, OIDC, "signing-algs"),
          Flag.enabling(Setting.OIDC_REQUIRED_CLAIM, OIDC, "required-claims"),
          Flag.enabling(
              Setting.AUTHENTICATION_TOKEN_WEBHOOK_CONFIG_FILE, "token-webhook", "config-file"),
          Flag.detail(Setting.AUTHENTICATION_TOKEN_WEBHOOK_VERSION, "token-webhook", "version"),
          Flag.detail(Setting.AUTHENTICATION_TOKEN_WEBHOOK_CACHE_TTL, "token-webhook", "cache-ttl"),
          Flag.enabling(Setting.REQUESTHEADER_CLIENT_CA_FILE, "request-header", "client-ca-file"),
          Flag.detail(Setting.REQUESTHEADER_ALLOWED_NAMES, "request-header", "allowed-names"),
          Flag.detail(Setting.REQUESTHEADER_USERNAME_HEADERS, "request-header", "username-headers"),
          Flag.detail(Setting.REQUESTHEADER_UID_HEADERS, "request-header", "uid-headers"),
          Flag.detail(Setting.REQUESTHEADER_GROUP_HEADERS, "request-header", "group-headers"),
          Flag.detail(
              Setting.REQUESTHEADER_EXTRA_HEADERS_PREFIX, "request-header", "extra-headers-prefix"),
          Flag.detail(Setting.SERVICE_ACCOUNT_LOOKUP, "service-account", "lookup"),
          Flag.detail(Setting.AUTHENTICATION_CONFIG, ANONYMOUS, "config-file"));

  private AuthenticatorSettings() {}

  /// Returns the enabled authenticators in the order in which they are called. The configuration
  /// may name them; those that only flags enable come after them, and before `anonymous`.
  ///
  /// @throws ConfigurationException naming a flag that contradicts another or lacks one
  static List<ExtensionChoice> of(Configuration configuration) throws ConfigurationException {
    checkOidc(configuration);
    List<String> named = configuration.list(Setting.AUTHENTICATORS);
    if (named.contains(ANONYMOUS) && !configuration.isTrue(Setting.ANONYMOUS_AUTH)) {
      throw configuration.error(
          Setting.ANONYMOUS_AUTH,
          "cannot be false while "
              + configuration.sourceOf(Setting.AUTHENTICATORS)
              + " includes anonymous");
    }
    List<String> names = new ArrayList<>(named);
    for (String name : ORDER) {
      if (!names.contains(name)
          && (isEnabledByFlag(configuration, name)
              || (named.isEmpty() && ENABLED_BY_DEFAULT.contains(name)))) {
        boolean anonymousIsLast = !names.isEmpty() && names.getLast().equals(ANONYMOUS);
        names.add(anonymousIsLast ? names.size() - 1 : names.size(), name);
      }
    }
    List<ExtensionChoice> choices = new ArrayList<>();
    for (String name : names) {
      choices.add(choice(configuration, name));
    }
    return choices;
  }

  private static boolean isEnabledByFlag(Configuration configuration, String name) {
    return switch (name) {
      // A configuration file may have its own settings for anonymous requests.
      case ANONYMOUS ->
          !overrulesAnonymous(configuration)
              && (configuration.isTrue(Setting.ANONYMOUS_AUTH)
                  || configuration.isSet(Setting.AUTHENTICATION_CONFIG));
      case "client-certificate" -> configuration.isSet(Setting.CLIENT_CA_FILE);
      case "service-account" ->
          configuration.isSet(Setting.SERVICE_ACCOUNT_SIGNING_KEY_FILE)
              || configuration.isSet(Setting.SERVICE_ACCOUNT_KEY_FILE);
      case "bootstrap-token" -> configuration.isTrue(Setting.ENABLE_BOOTSTRAP_TOKEN_AUTH);
      default ->
          FLAGS.stream()
              .filter(flag -> flag.enables() && flag.authenticator().equals(name))
              .anyMatch(flag -> configuration.isSet(flag.setting()));
    };
  }

  /// Whether anonymous requests are refused although `--anonymous-auth` is true, as kube-apiserver
  /// does with `AlwaysAllow`: anybody could do everything. Who wants that names the authenticator,
  /// or configures it in the AuthenticationConfiguration.
  public static boolean overrulesAnonymous(Configuration configuration) {
    return configuration.isTrue(Setting.ANONYMOUS_AUTH)
        && AuthorizerSettings.allowsAlways(configuration)
        && !configuration.list(Setting.AUTHENTICATORS).contains(ANONYMOUS)
        && YamlSettingFile.contentOf(configuration, Setting.AUTHENTICATION_CONFIG)
            .flatMap(content -> content.object(ANONYMOUS))
            .isEmpty();
  }

  private static void checkOidc(Configuration configuration) throws ConfigurationException {
    Optional<Setting<?>> first =
        FLAGS.stream()
            .filter(flag -> flag.authenticator().equals(OIDC))
            .<Setting<?>>map(Flag::setting)
            .filter(setting -> setting != Setting.AUTHENTICATION_CONFIG)
            .filter(configuration::isSet)
            .findFirst();
    if (first.isEmpty()) {
      return;
    }
    String source = configuration.sourceOf(first.get());
    if (configuration.isSet(Setting.AUTHENTICATION_CONFIG)) {
      throw new ConfigurationException(
          source,
          "cannot be set together with " + configuration.sourceOf(Setting.AUTHENTICATION_CONFIG));
    }
    if (!configuration.isSet(Setting.OIDC_ISSUER_URL)
        || !configuration.isSet(Setting.OIDC_CLIENT_ID)) {
      throw new ConfigurationException(
          source,
          "needs "
              + Setting.OIDC_ISSUER_URL.flag()
              + " and "
              + Setting.OIDC_CLIENT_ID.flag()
              + " together");
    }
  }

  private static ExtensionChoice choice(Configuration configuration, String name)
      throws ConfigurationException {
    ExtensionChoice choice =
        EnabledExtensions.choice(
            configuration, ExtensionPoint.AUTHENTICATION, name, Setting.AUTHENTICATORS);
    ObjectValue section = choice.section();
    String source = choice.chosenBy();
    for (Flag flag : FLAGS) {
      if (flag.authenticator().equals(name) && configuration.isSet(flag.setting())) {
        section = section.with(flag.key(), flag.value(configuration));
        source = flag.enables() ? configuration.sourceOf(flag.setting()) : source;
      }
    }
    // `true` is explicit only as a command-line flag: a file made by `config print` has the default
    // too.
    boolean isAnonymousExplicit =
        configuration.isSet(Setting.ANONYMOUS_AUTH)
            && (!configuration.isTrue(Setting.ANONYMOUS_AUTH)
                || configuration.isFlag(Setting.ANONYMOUS_AUTH));
    if (name.equals(ANONYMOUS)
        && isAnonymousExplicit
        && configuration.isSet(Setting.AUTHENTICATION_CONFIG)) {
      section = section.with("enabled", Value.of(configuration.isTrue(Setting.ANONYMOUS_AUTH)));
    }
    return new ExtensionChoice(choice.name(), section, choice.path(), source);
  }
}
