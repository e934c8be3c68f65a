package io.binnacle.settings;

import static io.binnacle.settings.Setting.common;
import static io.binnacle.settings.Setting.flag;
import static io.binnacle.settings.SettingType.DURATION_FROM_ZERO;
import static io.binnacle.settings.SettingType.FILE;
import static io.binnacle.settings.SettingType.list;
import static io.binnacle.settings.SettingType.text;

import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.server.options.authorization.AuthorizationConfiguration;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The settings of authorizers, by the flags of kube-apiserver: a list of modes with flags for some
/// of them, or a file.
public final class AuthorizerSettings {
  private static final String ABAC = "abac";
  private static final String ALWAYS_ALLOW = "always-allow";
  private static final String NODE = "node";
  private static final List<String> DEFAULTS = List.of(NODE, "rbac");
  static final String NODE_RESTRICTION = "node-restriction";

  public final Setting<List<String>> mode =
      common(Topic.AUTHORIZATION, "authorization-mode", list("MODES").orElse("Node,RBAC"))
          .help(
              "Authorizers, which run in order. Choose from Node, RBAC, ABAC, Webhook, AlwaysAllow,"
                  + " AlwaysDeny and those of plugins. * stands for the defaults, and -NAME removes one.");
  public final Setting<Path> configFile =
      flag(Topic.AUTHORIZATION, "authorization-config", FILE)
          .help("AuthorizationConfiguration file, as an alternative to --authorization-mode.");
  private final Setting<Path> policyFile =
      flag(Topic.AUTHORIZATION, "authorization-policy-file", FILE)
          .help("Policy file for the ABAC mode, with one policy per line.");
  public final Setting<Path> webhookConfigFile =
      flag(Topic.AUTHORIZATION, "authorization-webhook-config-file", FILE)
          .help("Kubeconfig with the address and credentials for the Webhook mode.");
  private final Setting<String> webhookVersion =
      flag(Topic.AUTHORIZATION, "authorization-webhook-version", text("VERSION"))
          .help(
              "SubjectAccessReview version to send to the webhook: v1 or v1beta1. Defaults to"
                  + " v1beta1.");
  private final Setting<Duration> webhookAuthorizedTtl =
      flag(Topic.AUTHORIZATION, "authorization-webhook-cache-authorized-ttl", DURATION_FROM_ZERO)
          .help("How long to cache \"authorized\" responses; 0s disables caching. Defaults to 5m.");
  private final Setting<Duration> webhookUnauthorizedTtl =
      flag(Topic.AUTHORIZATION, "authorization-webhook-cache-unauthorized-ttl", DURATION_FROM_ZERO)
          .help(
              "How long to cache \"unauthorized\" responses; 0s disables caching. Defaults to"
                  + " 30s.");

  private final PluginFlags abac = new PluginFlags(ABAC, Map.of(policyFile, "policy-file"));
  private final PluginFlags webhook =
      new PluginFlags(
          "webhook",
          Map.of(
              webhookConfigFile, "kubeconfig",
              webhookVersion, "version",
              webhookAuthorizedTtl, "authorized-ttl",
              webhookUnauthorizedTtl, "unauthorized-ttl"));

  AuthorizerSettings() {}

  /// Returns the authorizers in their order. If there is a file for them, returns only the settings
  /// that the file cannot contain.
  public List<ExtensionChoice> choices(Configuration configuration) {
    List<ExtensionChoice> choices = new ArrayList<>();
    if (configuration.isSet(configFile)) {
      if (configuration.isSet(policyFile)) {
        choices.add(choice(configuration, ABAC, configFile));
      }
      return choices;
    }
    for (String name : modes(configuration)) {
      choices.add(choice(configuration, name, mode));
    }
    return choices;
  }

  private List<String> modes(Configuration configuration) {
    return new NameList(configuration.pluginNames(mode)).select(DEFAULTS);
  }

  private ExtensionChoice choice(Configuration configuration, String name, Setting<?> chosenBy) {
    ExtensionChoice choice = configuration.choice(ExtensionPoint.AUTHORIZATION, name, chosenBy);
    return webhook.configure(configuration, abac.configure(configuration, choice));
  }

  /// Returns the file that configures the authorizers, if there is one.
  ///
  /// @throws ConfigurationException naming two settings that contradict each other
  public Optional<Path> file(Configuration configuration) throws ConfigurationException {
    Optional<Path> file = configuration.path(configFile);
    if (file.isPresent()) {
      List<Setting<?>> others = new ArrayList<>(List.of(mode));
      others.addAll(webhook.keys().keySet());
      for (Setting<?> other : others) {
        if (configuration.isSet(other)) {
          throw configuration.error(
              configFile,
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

  private void checkModes(Configuration configuration) throws ConfigurationException {
    List<String> modes = modes(configuration);
    NameList list = new NameList(configuration.pluginNames(mode));
    list.requireKnownRemovals(configuration, mode, DEFAULTS);
    if (modes.isEmpty() && !list.items().isEmpty()) {
      throw configuration.error(mode, "leaves no authorizer");
    }
    Set<String> seen = new HashSet<>();
    for (String name : modes) {
      if (!seen.add(name)) {
        throw configuration.error(mode, "has mode \"" + name + "\" more than once");
      }
    }
    requireMode(configuration, seen, abac, "ABAC");
    requireMode(configuration, seen, webhook, "Webhook");
  }

  private static void requireMode(
      Configuration configuration, Set<String> modes, PluginFlags flags, String name)
      throws ConfigurationException {
    if (!modes.contains(flags.extension())) {
      configuration.rejectChanged(
          List.copyOf(flags.keys().keySet()),
          "cannot be specified without mode " + name + " in --authorization-mode");
    }
  }

  /// Whether the authorizer for nodes is on, which needs the admission plugin NodeRestriction.
  public boolean usesNodeAuthorizer(Configuration configuration) {
    if (configuration.path(configFile).isEmpty()) {
      return modes(configuration).contains(NODE);
    }
    Optional<ObjectValue> file = YamlSettingFile.contentOf(configuration, configFile);
    try {
      return file.isPresent()
          && AuthorizationConfiguration.of(file.get()).authorizers().stream()
              .anyMatch(authorizer -> authorizer.plugin().equals(NODE));
    } catch (SpiException e) {
      // The server reports it when it reads the file.
      return false;
    }
  }

  /// Whether `AlwaysAllow` is among the modes.
  boolean allowsAlways(Configuration configuration) {
    return modes(configuration).contains(ALWAYS_ALLOW);
  }
}
