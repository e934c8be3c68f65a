package io.binnacle.encryption;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Tells which resources a configuration encrypts, and for which it has keys. Resources are named
/// as in the configuration, such as `secrets` or `*.apps`. Immutable.
public final class EncryptionRules {
  private final Map<ResourceName, List<EncryptionProvider>> providers;

  EncryptionRules(Map<ResourceName, List<EncryptionProvider>> providers) {
    this.providers = Map.copyOf(providers);
  }

  /// Returns the resources whose new values are encrypted, sorted.
  public List<String> encrypted() {
    return providers.entrySet().stream()
        .filter(rule -> isKey(rule.getValue().getFirst()))
        .map(rule -> rule.getKey().toString())
        .sorted()
        .toList();
  }

  /// Returns those of the resources for which there is no provider with a key.
  public List<String> withoutKeys(List<String> resources) {
    return resources.stream()
        .filter(name -> providersOf(name).stream().noneMatch(EncryptionRules::isKey))
        .toList();
  }

  private List<EncryptionProvider> providersOf(String resource) {
    return ResourceName.parse(resource).rules().stream()
        .flatMap(rule -> Stream.ofNullable(providers.get(rule)))
        .findFirst()
        .orElse(List.of());
  }

  private static boolean isKey(EncryptionProvider provider) {
    return !(provider instanceof EncryptionProvider.Identity);
  }
}
