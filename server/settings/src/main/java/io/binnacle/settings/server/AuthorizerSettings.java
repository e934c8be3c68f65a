package io.binnacle.settings.server;

import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.options.NodeAuthorizationOptions;
import io.binnacle.options.authorization.AuthorizationConfiguration;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The settings of authorizers, by the flags of kube-apiserver: a list of modes with flags for some
/// of them, or a file.
final class AuthorizerSettings {
  private static final String ABAC = "abac";
  private static final String ALWAYS_ALLOW = "always-allow";
  private static final String NODE = "node";
  static final String NODE_RESTRICTION = "node-restriction";
  private static final String WEBHOOK = "webhook";

  /// The flags of a webhook, with the keys of the plugin's section.
  private static final Map<Setting<?>, String> WEBHOOK_KEYS =
      Map.of(
          Setting.AUTHORIZATION_WEBHOOK_CONFIG_FILE, "kubeconfig",
          Setting.AUTHORIZATION_WEBHOOK_VERSION, "version",
          Setting.AUTHORIZATION_WEBHOOK_CACHE_AUTHORIZED_TTL, "authorized-ttl",
          Setting.AUTHORIZATION_WEBHOOK_CACHE_UNAUTHORIZED_TTL, "unauthorized-ttl");

  private AuthorizerSettings() {}

  /// Returns the authorizers in their order. If there is a file for them, returns only the settings
  /// that the file cannot contain.
  static List<ExtensionChoice> choices(Configuration configuration) {
    List<ExtensionChoice> choices = new ArrayList<>();
    if (configuration.isSet(Setting.AUTHORIZATION_CONFIG)) {
      if (configuration.isSet(Setting.AUTHORIZATION_POLICY_FILE)) {
        choices.add(choice(configuration, ABAC, Setting.AUTHORIZATION_CONFIG));
      }
      return choices;
    }
    for (String name : EnabledExtensions.names(configuration, Setting.AUTHORIZATION_MODE)) {
      choices.add(choice(configuration, name, Setting.AUTHORIZATION_MODE));
    }
    return choices;
  }

  private static ExtensionChoice choice(
      Configuration configuration, String name, Setting<?> chosenBy) {
    ExtensionChoice choice =
        EnabledExtensions.choice(configuration, ExtensionPoint.AUTHORIZATION, name, chosenBy);
    ObjectValue section = choice.section();
    if (name.equals(ABAC)) {
      section = with(configuration, section, Setting.AUTHORIZATION_POLICY_FILE, "policy-file");
    }
    if (name.equals(WEBHOOK)) {
      for (Map.Entry<Setting<?>, String> key : WEBHOOK_KEYS.entrySet()) {
        section = with(configuration, section, key.getKey(), key.getValue());
      }
    }
    return new ExtensionChoice(name, section, choice.path(), choice.chosenBy());
  }

  private static ObjectValue with(
      Configuration configuration, ObjectValue section, Setting<?> setting, String key) {
    return configuration.isSet(setting)
        ? section.with(key, configuration.sectionValue(setting))
        : section;
  }

  /// Returns the file that configures the authorizers, if there is one.
  ///
  /// @throws ConfigurationException naming two settings that contradict each other
  static Optional<Path> file(Configuration configuration) throws ConfigurationException {
    Optional<Path> file = configuration.path(Setting.AUTHORIZATION_CONFIG);
    if (file.isPresent()) {
      List<Setting<?>> others = new ArrayList<>(List.of(Setting.AUTHORIZATION_MODE));
      others.addAll(WEBHOOK_KEYS.keySet());
      for (Setting<?> other : others) {
        if (configuration.isSet(other)) {
          throw configuration.error(
              Setting.AUTHORIZATION_CONFIG,
              "can not be specified when "
                  + configuration.sourceOf(other)
                  + " is set: the file defines all authorizers");
        }
      }
      return file;
    }
    checkModes(configuration);
    return Optional.empty();
  }

  private static void checkModes(Configuration configuration) throws ConfigurationException {
    List<String> modes = EnabledExtensions.names(configuration, Setting.AUTHORIZATION_MODE);
    Set<String> seen = new HashSet<>();
    for (String mode : modes) {
      if (!seen.add(mode)) {
        throw configuration.error(
            Setting.AUTHORIZATION_MODE, "has mode \"" + mode + "\" more than once");
      }
    }
    requireMode(configuration, seen, Setting.AUTHORIZATION_POLICY_FILE, ABAC, "ABAC");
    for (Setting<?> setting : WEBHOOK_KEYS.keySet()) {
      requireMode(configuration, seen, setting, WEBHOOK, "Webhook");
    }
  }

  private static void requireMode(
      Configuration configuration, Set<String> modes, Setting<?> setting, String name, String mode)
      throws ConfigurationException {
    if (configuration.isSet(setting) && !modes.contains(name)) {
      throw configuration.error(
          setting, "cannot be specified without mode " + mode + " in --authorization-mode");
    }
  }

  /// Whether the authorizer for nodes is on, which needs the admission plugin NodeRestriction.
  static boolean usesNodeAuthorizer(Configuration configuration) {
    if (configuration.path(Setting.AUTHORIZATION_CONFIG).isEmpty()) {
      return EnabledExtensions.names(configuration, Setting.AUTHORIZATION_MODE).contains(NODE);
    }
    Optional<ObjectValue> file =
        YamlSettingFile.contentOf(configuration, Setting.AUTHORIZATION_CONFIG);
    try {
      return file.isPresent()
          && AuthorizationConfiguration.of(file.get()).authorizers().stream()
              .anyMatch(authorizer -> authorizer.plugin().equals(NODE));
    } catch (SpiException e) {
      // The server reports it when it reads the file.
      return false;
    }
  }

  /// Returns what depends on the cluster's default, which applies only if the configuration does
  /// not specify the authorizers. A cluster that is created without the Node authorizer does not
  /// get that default, so that members that join do not differ from the first one.
  static NodeAuthorizationOptions nodeAuthorization(Configuration configuration, boolean isMember) {
    Setting<?> mode = Setting.AUTHORIZATION_MODE;
    if (configuration.isSet(mode)
        || configuration.isSet(Setting.AUTHORIZATION_CONFIG)
        || configuration.isTrue(Setting.REAL_NODES)) {
      return new NodeAuthorizationOptions(
          isMember && usesNodeAuthorizer(configuration), Optional.empty(), List.of());
    }
    return new NodeAuthorizationOptions(
        isMember,
        Optional.of(choice(configuration, NODE, mode)),
        EnabledExtensions.unlessSpecified(configuration, NODE_RESTRICTION, mode));
  }

  /// Whether `AlwaysAllow` is among the modes.
  static boolean allowsAlways(Configuration configuration) {
    return EnabledExtensions.names(configuration, Setting.AUTHORIZATION_MODE)
        .contains(ALWAYS_ALLOW);
  }
}
