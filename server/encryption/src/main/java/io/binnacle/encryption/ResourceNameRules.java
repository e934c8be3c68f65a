package io.binnacle.encryption;

import io.binnacle.apimachinery.validation.ValidatedField;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/// Checks the names of resources in a rule of an `EncryptionConfiguration`, with kube-apiserver's
/// messages.
final class ResourceNameRules {
  /// What kube-apiserver stores and does not serve.
  private static final Set<String> WITHOUT_API =
      Set.of("apiserveripinfo", "serviceipallocations", "servicenodeportallocations");

  private ResourceNameRules() {}

  static void check(ValidatedField resources) {
    resources.requireNonEmpty("at least one " + resources.path() + " is required");
    List<ResourceName> names = resources.texts().stream().map(ResourceName::parse).toList();
    if (new HashSet<>(names).size() < names.size()) {
      resources.reportInvalid("the same resource cannot be specified multiple times");
    }
    if (overlap(names)) {
      resources.reportInvalid(
          "using overlapping resources such as 'secrets' and '*.' in the same resource list is"
              + " not allowed as they will be masked");
    }
    resources.items().forEach(item -> problem(item.text()).ifPresent(item::reportInvalid));
  }

  private static boolean overlap(List<ResourceName> names) {
    return names.stream().anyMatch(one -> names.stream().anyMatch(other -> masks(one, other)));
  }

  private static boolean masks(ResourceName one, ResourceName other) {
    return !one.equals(other) && (one.equals(ResourceName.ALL) || one.equals(other.wholeGroup()));
  }

  private static Optional<String> problem(String resource) {
    if (!resource.toLowerCase(Locale.ROOT).equals(resource)) {
      return Optional.of("resource name should not contain capital letters");
    }
    if (resource.equals("*")) {
      return Optional.of(
          "use '*.' to encrypt all the resources from core API group or *.* to encrypt all"
              + " resources");
    }
    if (WITHOUT_API.contains(resource)) {
      return Optional.of("resources which do not have REST API/s cannot be encrypted");
    }
    ResourceName name = ResourceName.parse(resource);
    return switch (name.group()) {
      case "events.k8s.io" ->
          Optional.of(
              "'*.events.k8s.io' objects are stored using the 'events' API group in etcd. Use"
                  + " 'events' instead in the config file");
      case "extensions" ->
          Optional.of("'extensions' group has been removed and cannot be used for encryption");
      case "*" ->
          name.isWholeGroup()
              ? Optional.empty()
              : Optional.of("encrypting the same resource across groups is not supported");
      default -> Optional.empty();
    };
  }
}
