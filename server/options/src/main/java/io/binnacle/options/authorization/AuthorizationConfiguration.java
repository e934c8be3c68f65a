package io.binnacle.options.authorization;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.files.ConfigurationFiles;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// An `AuthorizationConfiguration`, by which kube-apiserver configures its authorizers. Immutable.
///
/// @param authorizers in the order in which they are asked
public record AuthorizationConfiguration(List<Entry> authorizers) {
  private static final Set<String> VERSIONS = Set.of("v1", "v1beta1", "v1alpha1");
  private static final String KIND = "AuthorizationConfiguration";
  private static final String WEBHOOK = "Webhook";

  /// The names of the authorizers' plugins by their types.
  private static final Map<String, String> PLUGINS =
      new TreeMap<>(
          Map.of(
              "ABAC",
              "abac",
              "AlwaysAllow",
              "always-allow",
              "AlwaysDeny",
              "always-deny",
              "Node",
              "node",
              "RBAC",
              "rbac",
              WEBHOOK,
              "webhook"));

  /// An authorizer.
  ///
  /// @param type one of kube-apiserver's types, such as `RBAC`
  /// @param name its name in metrics
  /// @param webhook the settings of a webhook; empty for other types
  public record Entry(String type, String name, Optional<AuthorizationWebhookSettings> webhook) {
    /// The name of the plugin that offers such authorizers.
    public String plugin() {
      return PLUGINS.getOrDefault(type, "");
    }
  }

  public AuthorizationConfiguration {
    authorizers = List.copyOf(authorizers);
  }

  /// Returns the type of a built-in plugin's authorizers; for other plugins, their name.
  public static String typeOf(String plugin) {
    return PLUGINS.entrySet().stream()
        .filter(entry -> entry.getValue().equals(plugin))
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse(plugin);
  }

  /// Reads a configuration, with kube-apiserver's defaults and checks.
  ///
  /// @throws SpiException with kube-apiserver's messages
  public static AuthorizationConfiguration of(ObjectValue file) throws SpiException {
    ConfigurationFiles.requireKind(file, KIND, VERSIONS);
    List<String> unknown = new ArrayList<>();
    ConfigurationFiles.addUnknown(unknown, "", file, Set.of("apiVersion", "kind", "authorizers"));
    List<FieldError> errors = new ArrayList<>();
    List<Entry> entries = new ArrayList<>();
    List<Value> items = items(file, "authorizers");
    if (items.isEmpty()) {
      errors.add(
          FieldError.required("authorizers", "at least one authorization mode must be defined"));
    }
    Set<String> types = new HashSet<>();
    Set<String> names = new HashSet<>();
    for (int i = 0; i < items.size(); i++) {
      String path = "authorizers[" + i + "]";
      ObjectValue item = items.get(i) instanceof ObjectValue object ? object : ObjectValue.empty();
      ConfigurationFiles.addUnknown(unknown, path + ".", item, Set.of("type", "name", "webhook"));
      readEntry(path, item, types, names, unknown, errors).ifPresent(entries::add);
    }
    if (!unknown.isEmpty()) {
      throw SpiException.misconfigured("strict decoding error: " + String.join(", ", unknown));
    }
    if (!errors.isEmpty()) {
      throw SpiException.misconfigured(FieldError.aggregate(errors));
    }
    checkNames(entries);
    return new AuthorizationConfiguration(entries);
  }

  private static List<Value> items(ObjectValue object, String name) throws SpiException {
    Value value = object.get(name).orElse(NullValue.NULL);
    return switch (value) {
      case ListValue list -> list.items();
      case NullValue _ -> List.of();
      default -> throw SpiException.misconfigured(name + " must be a list");
    };
  }

  private static Optional<Entry> readEntry(
      String path,
      ObjectValue item,
      Set<String> types,
      Set<String> names,
      List<String> unknown,
      List<FieldError> errors) {
    String type = item.text("type").orElse("");
    String name = item.text("name").orElse("");
    if (type.isEmpty()) {
      errors.add(FieldError.required(path + ".type", ""));
      return Optional.empty();
    }
    if (!PLUGINS.containsKey(type)) {
      errors.add(
          FieldError.notSupported(
              path + ".type", FieldError.quote(type), List.copyOf(PLUGINS.keySet())));
      return Optional.empty();
    }
    if (!types.add(type) && !type.equals(WEBHOOK)) {
      errors.add(FieldError.duplicate(path + ".type", FieldError.quote(type)));
      return Optional.empty();
    }
    List<String> nameErrors = NameRules.dnsSubdomain(name);
    if (name.isEmpty()) {
      errors.add(FieldError.required(path + ".name", ""));
    } else if (!names.add(name)) {
      errors.add(FieldError.duplicate(path + ".name", FieldError.quote(name)));
    } else if (!nameErrors.isEmpty()) {
      errors.add(
          FieldError.invalid(
              path + ".name",
              FieldError.quote(name),
              "authorizer name is invalid: " + String.join(", ", nameErrors)));
    }
    Optional<ObjectValue> webhook = item.object("webhook");
    if (!type.equals(WEBHOOK)) {
      if (webhook.isPresent()) {
        errors.add(
            FieldError.invalid(
                path + ".webhook", "\"non-null\"", "may only be specified when type=Webhook"));
      }
      return Optional.of(new Entry(type, name, Optional.empty()));
    }
    if (webhook.isEmpty()) {
      errors.add(FieldError.required(path + ".webhook", "required when type=Webhook"));
      return Optional.empty();
    }
    return AuthorizationWebhookSettings.read(path, webhook.get(), unknown, errors)
        .map(settings -> new Entry(type, name, Optional.of(settings)));
  }

  /// Only webhooks have names of their own.
  private static void checkNames(List<Entry> entries) throws SpiException {
    for (Entry entry : entries) {
      String expected = entry.type().toLowerCase(Locale.ROOT);
      if (!entry.type().equals(WEBHOOK) && !entry.name().equals(expected)) {
        throw SpiException.misconfigured(
            "expected name "
                + expected
                + " for authorizer "
                + entry.type()
                + " instead of "
                + entry.name());
      }
    }
  }
}
