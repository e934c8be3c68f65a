package io.binnacle.encryption;

import static io.binnacle.apimachinery.validation.FieldType.Scalar.ANY;
import static io.binnacle.apimachinery.validation.FieldType.Scalar.STRING_LIST;

import io.binnacle.apimachinery.validation.FieldType;
import io.binnacle.apimachinery.validation.FieldType.ListOf;
import io.binnacle.apimachinery.validation.FieldType.Struct;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.encryption.EncryptionProvider.KeyService;
import io.binnacle.files.ConfigurationFiles;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// An `EncryptionConfiguration`, by which kube-apiserver says how objects are encrypted. Immutable.
///
/// @param rules in their order; the first that has a resource applies
public record EncryptionConfiguration(List<Rule> rules) {
  private static final String KIND = "EncryptionConfiguration";
  private static final FieldType RULE =
      Struct.of(STRING_LIST, "resources").and(new ListOf(ProviderReader.PROVIDER), "providers");
  private static final FieldType FIELDS =
      Struct.of(ANY, "apiVersion", "kind").and(new ListOf(RULE), "resources");

  /// How the objects of some resources are encrypted.
  ///
  /// @param resources such as `secrets`, `deployments.apps`, `*.apps`, `*.` or `*.*`
  /// @param providers the first encrypts, all decrypt
  public record Rule(List<String> resources, List<EncryptionProvider> providers) {
    public Rule {
      resources = List.copyOf(resources);
      providers = List.copyOf(providers);
    }

    private boolean hasSecrets() {
      return resources.stream()
          .map(ResourceName::parse)
          .anyMatch(ResourceName.parse("secrets").rules()::contains);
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

  /// Returns this configuration with the keys of the file that the server has generated. They go on
  /// decrypting Secrets, and encrypt them unless a rule here has Secrets.
  public EncryptionConfiguration withGeneratedKeys(EncryptionConfiguration generated) {
    List<EncryptionProvider> providers =
        generated.rules.stream()
            .filter(Rule::hasSecrets)
            .flatMap(rule -> rule.providers().stream())
            .toList();
    List<Rule> merged = new ArrayList<>(rules);
    for (int i = 0; i < merged.size(); i++) {
      Rule rule = merged.get(i);
      if (rule.hasSecrets()) {
        Stream<EncryptionProvider> keys =
            providers.stream()
                .filter(provider -> !(provider instanceof EncryptionProvider.Identity));
        merged.set(
            i, new Rule(rule.resources(), Stream.concat(rule.providers().stream(), keys).toList()));
        return new EncryptionConfiguration(merged);
      }
    }
    if (!providers.isEmpty()) {
      merged.add(new Rule(List.of("secrets"), providers));
    }
    return new EncryptionConfiguration(merged);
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
    // The header from before Kubernetes 1.13, which Talos still writes.
    if (!file.hasTextAt("v1", "apiVersion") || !file.hasTextAt("EncryptionConfig", "kind")) {
      ConfigurationFiles.requireKind(file, KIND, Set.of("v1"));
    }
    return ConfigurationFiles.decode(
        file, FIELDS, root -> read(root.field("resources"), new ProviderReader(keyProvider)));
  }

  private static EncryptionConfiguration read(ValidatedField list, ProviderReader providers)
      throws SpiException {
    list.requireNonEmpty("at least one resources is required");
    List<Rule> rules = new ArrayList<>();
    for (ValidatedField rule : list.items()) {
      ValidatedField resources = rule.field("resources");
      ResourceNameRules.check(resources);
      rules.add(new Rule(resources.texts(), providers.read(rule.field("providers"))));
    }
    return new EncryptionConfiguration(rules);
  }
}
