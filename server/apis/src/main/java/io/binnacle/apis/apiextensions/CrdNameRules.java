package io.binnacle.apis.apiextensions;

import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.JoinedFormats;

/// Validates the names in a CustomResourceDefinition, as `ValidateCustomResourceDefinitionNames` of
/// Kubernetes does.
final class CrdNameRules {
  private CrdNameRules() {}

  static void check(ValidatedField names) {
    names.field("plural").checkIfNotEmpty(JoinedFormats::dns1035Label);
    names.field("singular").checkIfNotEmpty(JoinedFormats::dns1035Label);
    names.field("kind").checkIfNotEmpty(JoinedFormats::kind);
    names.field("listKind").checkIfNotEmpty(JoinedFormats::kind);
    names.field("shortNames").items().forEach(name -> name.check(JoinedFormats::dns1035Label));
    ValidatedField list = names.field("listKind");
    if (!list.isEmpty() && names.field("kind").is(list.text())) {
      list.reportInvalid("kind and listKind may not be the same");
    }
    names.field("categories").items().forEach(name -> name.check(JoinedFormats::dns1035Label));
  }
}
