package io.binnacle.encryption;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.encryption.EncryptionProvider.KeyService;
import io.binnacle.files.ConfigurationFiles;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// An `EncryptionConfiguration`, by which kube-apiserver says how objects are encrypted. Immutable.
///
/// @param rules in their order; the first that has a resource applies
public record EncryptionConfiguration(List<Rule> rules) {
  private static final String KIND = "EncryptionConfiguration";

  /// How the objects of some resources are encrypted.
  ///
  /// @param resources such as `secrets`, `deployments.apps`, `*.apps`, `*.` or `*.*`
  /// @param providers the first encrypts, all decrypt
  public record Rule(List<String> resources, List<EncryptionProvider> providers) {
    public Rule {
      resources = List.copyOf(resources);
      providers = List.copyOf(providers);
    }
  }

  public EncryptionConfiguration {
    rules = List.copyOf(rules);
  }

  /// Returns the configuration by which the key provider of a plugin encrypts Secrets.
  ///
  /// @param earlier the configuration whose providers still decrypt them; empty if Secrets were not
  ///   encrypted
  public static EncryptionConfiguration ofSecrets(
      String keyProvider, Optional<EncryptionConfiguration> earlier) {
    List<EncryptionProvider> first =
        new ArrayList<>(List.of(new KeyService(keyProvider, "", KeyService.USUAL_TIMEOUT)));
    if (earlier.isEmpty()) {
      first.add(new EncryptionProvider.Identity());
    }
    List<Rule> rules = new ArrayList<>(List.of(new Rule(List.of("secrets"), first)));
    earlier.ifPresent(configuration -> rules.addAll(configuration.rules()));
    return new EncryptionConfiguration(rules);
  }

  /// Whether a rule has the key provider of a plugin.
  public boolean usesKeyProvider(String name) {
    return rules.stream()
        .flatMap(rule -> rule.providers().stream())
        .anyMatch(provider -> provider instanceof KeyService kms && kms.isKeyProvider(name));
  }

  /// Reads a configuration, with kube-apiserver's defaults and checks.
  ///
  /// @param keyProvider the name of a plugin's key provider, which a `kms` provider of that name
  ///   and without an endpoint stands for
  /// @throws SpiException with kube-apiserver's messages
  public static EncryptionConfiguration of(ObjectValue file, Optional<String> keyProvider)
      throws SpiException {
    ConfigurationFiles.requireKind(file, KIND, Set.of("v1"));
    List<String> unknown = new ArrayList<>();
    List<FieldError> errors = new ArrayList<>();
    ConfigurationFiles.addUnknown(unknown, "", file, Set.of("apiVersion", "kind", "resources"));
    ProviderReader providers = new ProviderReader(unknown, errors, keyProvider);
    List<Rule> rules = new ArrayList<>();
    List<Value> items = items(file, "resources");
    if (items.isEmpty()) {
      errors.add(FieldError.required("resources", "at least one resources is required"));
    }
    for (int i = 0; i < items.size(); i++) {
      String path = "resources[" + i + "]";
      ObjectValue item = object(items.get(i), path);
      ConfigurationFiles.addUnknown(unknown, path + ".", item, Set.of("resources", "providers"));
      List<String> resources = texts(item, path);
      errors.addAll(ResourceNameRules.check(resources, path + ".resources"));
      rules.add(new Rule(resources, providers.read(items(item, "providers"), path + ".providers")));
    }
    if (!unknown.isEmpty()) {
      throw SpiException.misconfigured("strict decoding error: " + String.join(", ", unknown));
    }
    if (!errors.isEmpty()) {
      throw SpiException.misconfigured(FieldError.aggregate(errors));
    }
    return new EncryptionConfiguration(rules);
  }

  static List<Value> items(ObjectValue object, String name) throws SpiException {
    return switch (object.get(name).orElse(NullValue.NULL)) {
      case ListValue list -> list.items();
      case NullValue _ -> List.of();
      default -> throw SpiException.misconfigured(name + " must be a list");
    };
  }

  static ObjectValue object(Value value, String path) throws SpiException {
    return switch (value) {
      case ObjectValue object -> object;
      case NullValue _ -> ObjectValue.empty();
      default -> throw SpiException.misconfigured(path + " must be a map");
    };
  }

  private static List<String> texts(ObjectValue rule, String path) throws SpiException {
    List<String> texts = new ArrayList<>();
    for (Value value : items(rule, "resources")) {
      if (!(value instanceof TextValue(String text))) {
        throw SpiException.misconfigured(path + ".resources must be strings");
      }
      texts.add(text);
    }
    return texts;
  }
}
